package wire

import "github.com/etcdscope/etcdscope/core/mark"

// Action is one thing that the user did.
type Action struct {
	Kind   ActionKind
	Text   string
	N      int64
	Marks  mark.Class
	Moment *Moment
	Lesson *Lesson
	Saved  bool // Open: the link is a run that this browser saved, so an exact replay is not announced

	Setting int64      // Adjust: which one
	Typed   bool       // Do: somebody is at the console, and can be asked for more input
	Quiet   bool       // Do: a script reports only the checks that fail
	Then    Then       // Do
	Still   bool       // Open, Example: the run does not play by itself. Click, ReplayBeat: there is no animation
	On      bool       // Lead
	Verb    LessonVerb // InLesson
	Format  Format     // Export
	AtOnce  bool       // Do: the answer does not wait for slow motion
}

// ActionKind says what the user did.
//
// A button that only gives a command needs no new kind. It is an action.Control in a view, or a name in
// figurescript.BuiltIn with a case in web/figure/controls.go.
//
// For any other control, add a kind at the end of the list, and a name in KindNames. Carry it out in Act in
// web/internal/playback/player/player.go. Then draw it in each wrapper that should offer it: web/figure/html.go and
// static/figure/input.js for figures, and web/internal/ui/lessons/page.go for lessons and walkthroughs. Scrub is an
// example.
type ActionKind uint8

// The kinds, with the fields of Action that they use. New ones go at the end.
const (
	Do        ActionKind = iota // Text: a command or console input, such as "crash n2" or "help put"
	Undo                        // takes back the last command, in a new branch
	Play                        //
	Pause                       //
	Speed                       // N: simulated µs per second of wall time, FlatOut or Adaptive
	Seek                        // N: the instant, in µs
	Step                        // N: 1 for an event forward, -1 for one back
	Jump                        // N: 1 or -1, to the next or previous mark of the class Marks
	Live                        // to the end of this branch
	Select                      // Text: what to explain, as Selection writes it
	Panel                       // Text: the ID of a view ("cluster") or of a detail table ("checks")
	Fresh                       // Text: the settings of a new run, such as "members=3 seed=7"
	Open                        // Text: a link's fragment, with or without "#"
	Share                       // the Reply has the link of this moment
	Goto                        // N: a branch, from 0
	Complete                    // Text: console input so far; the Reply has completions
	Paste                       // Text: the new contents of a file; N: the ID of its Edit
	Trace                       // N: limits the diagram to what led to this record; 0 shows everything
	Around                      // N: the instant that the diagram shows until time moves, in µs
	ReadAt                      // N: the revision at which the keys are read; 0 is the newest
	KeysFrom                    // Text: the first key to list
	Listed                      // Text: which events to list, as in Events.Filter
	GuideFrom                   // N: the step at which the tour starts, from 0; -1 ends it
	DoneSteps                   // Text: the tour's steps that were done on an earlier visit, such as "0 2"
	Lead                        // On: whether others follow this run. If so, replies have a Moment
	Learn                       // Lesson: starts or resumes it
	InLesson                    // Verb
	Learned                     // Text: the lessons that were completed on an earlier visit, such as "S4 D3"
	Follow                      // Moment: where the run is that this one follows; nil stops following
	Plan                        // Text: a plan to simulate, as core/plan writes it; empty continues the last one
	Refresh                     // only asks for a Frame
	Changes                     // the Reply has the commands that a comparison can leave out
	Compare                     // Text: a change as core/compare reads it, or CompareSizes
	Adjust                      // Setting, N and Text: changes a setting of the view
	Language                    // Text: the PO file to translate with; empty for English

	FindEvents    // Text: what listed events must contain
	EarlierEvents // lists older events too
	Export        // Format, from the instant N on; the Reply has the File
	SaveOutput    // N: a Line's Excerpt; the Reply has all of it as a File
	CompareFrom   // continues the comparison, and shows it from the instant N on; -1 is where the runs diverge
	EndCompare    // frees the comparison's memory

	Back   // returns to before the last step of a figure or a lesson
	Scrub  // N: shows a moment of that step, from 0 to ScrubEnd
	Choose // Text: the name of a slider or a choice; N: its position

	Press   // Text: the ID of a figure's button. In the simulator, N: the number of a walkthrough's button
	Request // Text: put, get or del, with what is in a figure's fields
	Spot    // Text: the ID of something to click in a figure's picture
	Drag    // N: the stop at which its handle is held
	Drop    // N: and at which it is released
	Reset   // starts a figure over

	Example // N: how many members; starts the example that the page opens with
	Skip    // goes to the end of what is being shown in slow motion
	Solve   // works on finding the open lesson's right option; the Reply has Solved

	Click      // N: 1 for a clicker's Next, which plays one beat; -1 for its Back
	ReplayBeat // N: the Seq of a Beat
	Present    // On: whether a lecturer is presenting. Commands then wait for the clicker, and can be taken back
	Return     // takes back what Story.WhatIf names, and all that has followed
)

// KindNames are the names by which JavaScript and markup refer to kinds.
var KindNames = map[ActionKind]string{Do: "do", Undo: "undo", Play: "play", Pause: "pause", Speed: "rate", Seek: "seek",
	Step: "step", Jump: "jump", Live: "live", Panel: "panel", Open: "open", Share: "share", Goto: "goto",
	ReadAt: "look rev", KeysFrom: "look from", Listed: "list", GuideFrom: "guide", InLesson: "lesson", Refresh: "ask",
	EarlierEvents: "earlier", Export: "export", SaveOutput: "export output", CompareFrom: "align", Back: "back",
	Scrub: "scrub", Choose: "choose", Press: "press", Request: "request", Spot: "spot", Drag: "drag", Drop: "drop",
	Reset: "reset", Example: "example", Skip: "skip", Click: "click", ReplayBeat: "beat", Return: "return"}

// KindNamed returns the kind with one of KindNames, or else Refresh.
func KindNamed(name string) ActionKind {
	for kind, known := range KindNames {
		if known == name {
			return kind
		}
	}
	return Refresh
}

// Then says how much time passes after a Do while the run is paused.
type Then uint8

// The choices. None passes while the user is stepping, or in a lesson. On the full page (see Tick.Page), none passes
// for a fault or a repair either, except with UntilSettled.
const (
	Stay          Then = iota // none
	UntilAnswered             // until the command has its answer
	UntilSettled              // also until the cluster has reacted to a fault
	KeepPlaying               // the run plays on
)

// LessonVerb is something that the user does in a lesson.
type LessonVerb uint8

// The verbs.
const (
	LessonAnswer   LessonVerb = iota + 1 // N: the option, from 1
	LessonNext                           // in a drill, checks the repair
	LessonBack                           //
	LessonHint                           //
	LessonRestart                        //
	LessonLeave                          //
	LessonSolution                       // in a drill, gives up
	LessonReplay                         // shows the last step again
	LessonLogs                           // of a drill
	LessonMetrics                        // likewise
	LessonSkip                           // ends the animation of a step, and does nothing if it has ended
	LessonReset                          // takes back all moves of a challenge
)

func (v LessonVerb) String() string {
	return word(v, "", "choose", "on", "back", "hint", "again", "leave", "show", "replay", "logs", "metrics",
		"skip", "reset")
}

// VerbNamed reverses LessonVerb.String. It returns 0 for an unknown name.
func VerbNamed(name string) LessonVerb {
	v := LessonReset
	for v > 0 && v.String() != name {
		v--
	}
	return v
}

// Format is what a run can be exported as.
type Format string

// The formats. The last two are for figures.
const (
	AsTrace   Format = "trace"
	AsMermaid Format = "mermaid"
	AsScript  Format = "script"
	AsSVG     Format = "svg"
	AsState   Format = "state"
)

// CompareSizes is the Text of a Compare that asks for clusters of 1, 3, 5 and 7 members.
const CompareSizes = "sizes"

// ScrubEnd is the position of a scrubber at the end of a step.
const ScrubEnd = 200

// Speeds that are not a rate.
const (
	FlatOut  = 0  // as fast as possible
	Adaptive = -1 // slow enough to follow what the user has caused
)
