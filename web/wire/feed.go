package wire

// Feed is a piece of a recording, from a file or from a cluster that is running.
type Feed struct {
	Text   string
	First  bool   // it begins another recording
	Name   string // of the file; "" for a running cluster
	Closed bool   // nothing more will come
	Behind bool   // a running cluster has more text waiting
}

// Source is where a run comes from.
type Source uint8

// The sources.
const (
	OwnRun      Source = iota
	Recording          // of real programs
	LiveCluster        // it is running now, and gets the user's commands
)

// Fed answers a Feed.
type Fed struct {
	Began   bool   // the recording has just replaced the run
	More    bool   // the engine wants the next piece
	Notice  string // for the user, if anything
	IsError bool
}
