package wire

// Moment is where a run is that others follow: its tape as what changes in the one before, and the instant that is
// shown.
type Moment struct {
	N      uint64    // counts them
	Run    string    // the run's configuration as a link without commands; "": as before
	Keep   int       // how many commands of the tape before still hold
	New    []Command // what follows them
	Now    int64     // µs: the instant that is shown; all commands up to it are known
	Rate   int64     // simulated µs a second of wall time until the next Moment; 0: time stands
	Select string    // what is pointed at, as Action Select has it; "": nothing. In a walkthrough, its slide
	Panel  string    // that is open
}

// Command is one of a tape.
type Command struct {
	At   int64  // µs
	Text string // as in a link
}
