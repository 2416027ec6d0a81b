package wire

// Drill is the state of a drill. The results of its checks are in the card's Goal.
type Drill struct {
	Cause    int // the right option, from 0, for a teacher's poll
	Checking bool
	Repair   []string // the commands of its solution
	Moves    []DrillMove

	Seed      uint64 // names the variation
	Opening   bool   // its start, or the run that the user left, is still being computed
	Percent   int    // of the opening or of the checks
	Rewritten bool   // the run that the user left started differently, so it was not resumed
	Effort    Effort // so far, or until the drill ended

	Endpoints string // ETCDCTL_ENDPOINTS in the user's shell, if it is exported

	Lost        []string // the keys that lacked an acknowledged write when the checks last ran
	LostForGood bool     // no repair can bring them all back
	Unread      bool     // the check for them failed although no write was found missing

	Alert string // one that still fires although the checks have passed
	Moved bool   // it is the alert for leader changes, and the checks moved the leader
}

// Effort is what it took to repair a cluster.
type Effort struct {
	Seconds  int // on the cluster's clock
	Commands int
}

// DrillMove is a command of the fault or of the person.
type DrillMove struct {
	At      int64 // µs
	Command string
	Yours   bool
}
