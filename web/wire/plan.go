package wire

// Planned is what a plan of a Kubernetes cluster comes to. The answer to a Plan comes in parts: the page asks on until
// all is done.
type Planned struct {
	Text    string      // the plan, as Plan takes it
	Fields  []PlanField // of its form, when it begins
	Refused Refusal     // a figure that cannot be
	Percent int         // of the simulation; at 100 there is all that follows

	Verdict string
	Rows    []PlanRow
	Growth  PlanChart
	Advice  []string
	CSV     string
}

// PlanField is a figure that the form asks for. One with a heading begins a group.
type PlanField struct{ Heading, Key, Label, Note, Value string }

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
}
