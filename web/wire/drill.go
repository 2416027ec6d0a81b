package wire

// Drill is the state of a drill. The results of its checks are in the card's Goal.
type Drill struct {
	Checking bool
	Repair   []string // the commands of its solution
	Moves    []DrillMove
}

// DrillMove is a command of the fault or of the person.
type DrillMove struct {
	At      int64 // µs
	Command string
	Yours   bool
}
