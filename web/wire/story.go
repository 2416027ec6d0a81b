package wire

// Story is what has happened since the last command, in a few beats, and how things stand now.
type Story struct {
	Title   string
	Beats   []Beat
	Omitted int // how many beats are left out after the first, to keep the list short

	Outcome string // the most important sentence of the verdict
	Advice  string // what that means, or what to try; may be empty
	Verdict Result

	Presenting bool
	Stale      bool   // the run has moved on since the current beat, so the Outcome describes the picture better
	WhatIf     string // the lecturer's command that a Return would take back, if any
}

// Beat is what a teacher would say in one sentence.
type Beat struct {
	Seq    uint64 // of its first record
	Record uint64 // that explains it
	After  int64  // µs since the command, or -1 for something that goes on in the background
	Text   string
	Detail string // may be empty
	Tone   Tone
	State  StepState // beats that end in the same turn are Current together
}

// Result is the answer to the user's experiment.
type Result struct {
	Headline Finding   // whether the cluster can write; empty if all is well and the findings say more
	Findings []Finding // what became of writes, leases, locks and watches, most important first
	Repair   string    // what would repair everything that is wrong; may be empty
}

// Finding is one statement of a Result.
type Finding struct {
	Text   string
	Detail string // may be empty
	Tone   Tone
	Record uint64 // that explains it, or 0
}
