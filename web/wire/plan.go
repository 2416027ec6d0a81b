package wire

// Planned is what a plan of a Kubernetes cluster comes to. The answer to a Plan comes in parts: the page asks on until
// all is done.
type Planned struct {
	Text    string      // the plan, as Plan takes it
	Size    string      // the preset that it starts from
	Fields  []PlanField // of its form, when it begins
	Refused Refusal     // a figure that cannot be
	Percent int         // of the simulation; at 100 there is all that follows

	Recommended PlanRecommendation // this and Growth are also in the first part
	Verdict     string
	IsFragile   bool // the cluster survives no failure
	Rows        []PlanRow
	Growth      PlanChart
	Advice      []string
	CSV         string
}

// PlanField is a figure that the form asks for. One with a heading begins a group.
type PlanField struct {
	Heading, Key, Label, Note, Value string
	Automatic                        bool // it follows the size of the cluster, and Value is what that gives
}

// PlanRecommendation is the cluster that a plan's workload needs.
type PlanRecommendation struct {
	For      string // the workload, in a few words
	Choices  []PlanChoice
	Commands []PlanCommand
	Warnings []string
	Text     string // the plan with these machines and this maintenance; "": it has them already
}

// PlanChoice is a recommended value, with its reason.
type PlanChoice struct{ What, Value, Why string }

// PlanCommand is a line to copy, and where it goes.
type PlanCommand struct{ For, Text string }

// PlanRow is a result.
type PlanRow struct {
	What, Value, Limit string
	Used               int  // percent of the limit; -1: there is none
	First, Tight       bool // its limit is the nearest of all; it is near
	Beyond, Known      string
}

// PlanChart is the database over time.
type PlanChart struct {
	File, InUse, Quota string    // SVG paths in a box of 1000 by 100; no quota if it is far above
	Sizes, Times       [3]string // at the axes: from the top, from the left
	Summary            string    // what the chart shows, in a sentence
}
