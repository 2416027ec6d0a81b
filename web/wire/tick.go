package wire

import "github.com/etcdscope/etcdscope/core/mark"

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
	Latest   bool // in the first tick: the first run uses the latest etcd. An embed leaves it unset, and keeps 3.6
}

// ActionKind says what the person did. Only Do, Undo, Fresh and Open can change the run; all others move the lens.
type ActionKind uint8

// The kinds, with the fields of Action that they use.
const (
	Do    ActionKind = iota // Text: a command or console input ("crash n2", "help put"); N=1: typed in the console
	Undo                    // takes the last command of this branch back (in a new branch)
	Play                    //
	Pause                   //
	Speed                   // N: simulated µs per second of wall time, FlatOut or Adaptive
	Seek                    // N: the moment, µs
	Step                    // N: +1 one event forward, -1 back
	Jump                    // N: ±1 to the next or previous mark of the class Marks
	Live                    // to the end of this branch
	// Text: what to explain: "n1", "c1", "m17", "e1234" (a record), "l2.7" (log of n2, entry 7), "k/pods/a" (a key), "v7
	// /pods/a" (its version of revision 7),
	Select
	// "w1.2" (watch 2 of c1), "t694d" (a lease), "" nothing
	Panel    // Text: the ID of a view ("cluster", "disk") or of a detail table ("log", "checks")
	Fresh    // Text: "members=3 clients=2 preset=article seed=7": a new run
	Open     // Text: a link's fragment, with or without "#"; N=1: it is not to play by itself
	Share    // the Reply carries the link of this moment, or with a Text a File of that format ("trace"), from N µs on
	Goto     // N: go to this branch, 0-based
	Complete // Text: console input so far; the Reply carries completions
	Paste    // Text: what stands in the file that the last console line wants
	Trace    // the diagram: only what led to record N; 0: everything
	Around   // the diagram: what happened around the instant N, µs, until time moves
	ReadAt   // the keys: as a read at revision N shows them; 0: the newest
	KeysFrom // the keys: from the key Text on
	// the events: Text says which (Events.Filter), or with N=1 what they must contain, or with N=2 asks for older ones
	Listed
	GuideFrom // N: leads through the first minute from this step on, 0-based; -1: no more
	DoneSteps // Text: the steps of the first minute that were done in another session: "0 2"
	Lead      // N=1: others follow this run; the Reply carries the whole Moment, later ones what has changed. N=0: no more
	Learn     // Lesson: takes it, or goes on with it
	// Text: what is done in the lesson: "choose" option N (from 1), "on" or "back" a step, "hint", "again", "leave", or
	// "show" its solution
	InLesson
	Learned // Text: the lessons whose goals were reached in another session: "S4 D3"
	Follow  // Moment: where the run is that this one follows, the first one whole; nil: it goes its own way again
	Plan    // Text: a plan to be simulated, as core/plan writes it; "": goes on with the one that is
	Refresh // nothing but a Frame
	Changes // the Reply has the commands that a comparison can leave out
	// Text: a change as core/compare reads it, or CompareSizes: begins a comparison. "": goes on with it, and in the end
	// shows it from N µs on; -1: from where the runs part
	Compare
	Adjust   // Setting, N and Text: changes a setting of the view that is shown
	Language // Text: the PO file to translate with; "": English
)

// ThenPlay is the N of a Do after which the run plays, unless the user is stepping or in a lesson.
const ThenPlay = 2

// PlayOut is the N of a typed Do that also plays until the cluster has reacted to a fault.
const PlayOut = 3

// NoPlayOut is the N of a typed Do that lets no time pass.
const NoPlayOut = 4

// What can be asked for instead of a change.
const (
	CompareSizes = "sizes" // the article's clusters of 1, 3, 5 and 7 members
	CompareEnd   = "end"   // nothing any more: the runs give their memory back
)

// Speeds that are no rate.
const (
	FlatOut  = 0  // as fast as it goes
	Adaptive = -1 // so that what the person caused can be seen
)

// Action is one thing that the person did.
type Action struct {
	Kind   ActionKind
	Text   string
	N      int64
	Marks  mark.Class
	Moment *Moment
	Lesson *Lesson
	Saved  bool // Open: the link is a run that this browser saved, so an exact replay is not announced

	Setting int64 // Adjust: which one
}

// Reply answers a Tick.
type Reply struct {
	Version     int
	Seq         uint64
	Frame       *Frame    // nil: nothing to redraw
	Catalog     *Catalog  // the first time
	Lines       []Line    // new console lines
	Link        string    // answer to Share: "#v=1&…"
	File        File      // likewise, if it asked for one
	Moment      *Moment   // for those who follow the run; nil: as the last one said
	Kept        *Kept     // the run as it is to be kept; nil: as the last one said
	Refused     Refusal   // why a Fresh has begun no run, if a setting is the reason
	Completions []string  // answer to Complete
	Paste       string    // a line of the console wants the text of this file: the answer is a Paste
	Planned     *Planned  // answer to Plan
	Changes     []Choice  // answer to Changes
	Compared    *Compared // answer to Compare
	Notices     []Notice  // if the Tick asked for them, what has happened since the last one
	Awaiting    bool      // a command from the console has not played out yet
	Running     bool      // a command from the console has not ended yet, whether or not the run is playing
	Fatal       string    // the engine cannot go on: why, and what to do
}

// File is to be saved by the person.
type File struct {
	Ending string // of its name: ".jsonl"
	Text   string // "": there is no file
}

// Refusal is a setting with a value that it cannot have, and what is wanted instead: "from 64KiB to 8GiB".
type Refusal struct{ Setting, Want string }

// Kept is a run as the page keeps it, so that it is never lost.
type Kept struct {
	Link     string // that leads to this moment of this branch; without a hash of the state
	New      bool   // another run than that of the Kept before
	Commands int    // that it holds
	Branch   int    // of the run, from 0
}

// Line is a line of the console.
type Line struct {
	Kind LineKind
	Text string

	Login string // of a typed line: the member whose machine the console was logged in to, if any

	Excerpt int    // if Text is cut short: the N of the Share action "output" that returns all of it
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
