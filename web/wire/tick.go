package wire

// Tick asks the engine to go on and to carry out what the person did.
type Tick struct {
	Version int
	Seq     uint64 // echoed by the Reply
	Elapsed int64  // µs of wall time since the last Tick, 0 for the first
	Full    bool   // send a Frame even if nothing changed, whole, and the Catalog
	Actions []Action
	Notices bool  // the document around the page wants to know what happens
	Memory  int64 // with Full: the bytes that a run may take on this device, unless it says otherwise; 0: the default

	NoTables bool // the page shows neither a detail table nor the events, so frames leave them out
	Page     bool // in the first tick: the host is the full page, which opens on the example and has sliders

	PasswordKey [2]uint64 // in the first tick: the browser's secret, from which stand-ins for passwords are derived

	Feed *Feed
}

// Reply answers a Tick.
type Reply struct {
	Version     int
	Seq         uint64
	Frame       *Frame    // nil: nothing to redraw
	Catalog     *Catalog  // the first time
	Lines       []Line    // new console lines
	Link        string    // answer to Share: "#v=1&…"
	File        File      // answer to Export and SaveOutput
	Moment      *Moment   // for those who follow the run; nil: as the last one said
	Kept        *Kept     // the run as it is to be kept; nil: as the last one said
	Refused     Refusal   // why a Fresh has begun no run, if a setting is the reason
	Completions []string  // answer to Complete
	Paste       string    // always empty, since commands read simulated files
	Planned     *Planned  // answer to Plan
	Changes     []Choice  // answer to Changes
	Compared    *Compared // answer to Compare
	Solved      *Solved   // answer to Solve
	Notices     []Notice  // if the Tick asked for them, what has happened since the last one
	Awaiting    bool      // a command from the console has not played out yet
	Running     bool      // a command from the console has not ended yet, whether or not the run is playing
	Fatal       string    // the engine cannot go on: why, and what to do
	Leaves      int       // a Click has gone past the end (1) or the beginning (-1) of the open lesson

	WantsPassword bool // the next line of the console answers a password prompt

	Edit  *Edit  // to open in the editor
	Saved *Saved // answer to Paste

	Fed  *Fed   // answer to the Tick's Feed
	Send string // a script for the running cluster
}

// File is to be saved by the person.
type File struct {
	Ending string // of its name: ".jsonl"
	Text   string // "": there is no file
}

// Edit is a file that a line of the console opens in the editor.
type Edit struct {
	ID                  int64
	Machine, Path, Text string
	Vi                  bool // it was opened as vi or vim
}

// Saved says how saving an edited file went.
type Saved struct {
	Problem string // "" if it was saved
}

// Refusal is a setting with a value that it cannot have, and what is wanted instead: "from 64KiB to 8GiB".
type Refusal struct{ Setting, Want string }

// Kept is a run as the page keeps it, so that it is never lost.
type Kept struct {
	Link     string // that leads to this moment of this branch; without a hash of the state
	New      bool   // another run than that of the Kept before
	Commands int    // that it holds
	Branch   int    // of the run, from 0
	HasStart bool   // it starts from the user's own logs, which are worth saving even without a command
}

// Line is a line of the console.
type Line struct {
	Kind LineKind
	Text string

	Login string // of a typed line: the member whose machine the console was logged in to, if any

	Excerpt int    // if Text is cut short: the N of the SaveOutput action that returns all of it
	Bytes   int    // then the length of all of it
	Whole   string // and all of it, if an embedding page is waiting for it
}

// LineKind says whose words a line is.
type LineKind uint8

// The kinds: what was typed or what a gesture said, an answer, one that wants room to be read, an error, a note of the
// simulator.
const (
	LineTyped LineKind = iota
	LineOut
	LinePage
	LineErr
	LineNote
	LineCaution // a note on how the simulator differs from etcd, where the output alone would mislead
)

func (k LineKind) String() string { return word(k, "in", "out", "text", "err", "info", "caution") }
