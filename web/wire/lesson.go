package wire

// Lesson is a lesson that a person wants to take, with what they did in it before.
type Lesson struct {
	ID     string
	Logic  string // the text of lessons/ID.txt
	Prose  string // that of lessons/en/ID.txt, or in another language
	Run    string // the link of the run as they left it; "": they begin
	Step   LessonStep
	Chosen int    // the option, from 0; -1: none yet
	Hints  int    // that they have seen
	Page   int    // of a directed lesson
	Seed   uint64 // of a drill that is not resumed

	Repaired *Effort // of a drill that is resumed in its debrief; nil: the user gave up
}

// LessonStep is a step of a lesson.
type LessonStep uint8

// The steps.
const (
	Predict LessonStep = iota // how things stand, and a question about what comes
	Act                       // the person finds out; the run pauses where there is something to see
	Explain                   // what the run said of each answer, and why
	Vary                      // what to change then
)

func (s LessonStep) String() string { return word(s, "predict", "do", "explain", "vary") }

// Learning is what a Frame has of the lesson that is taken.
type Learning struct {
	Lesson Taken
	Card   *LessonCard // nil: none is taken
}

// Taken is the lesson that is taken, as far as the page acts on it.
type Taken struct {
	ID      string // "": none is
	Step    LessonStep
	Chosen  int
	Hints   int
	Stops   int
	Locked  bool   // nothing happens to the run before an answer is chosen
	Done    bool   // its goal is reached
	Golf    bool   // it is a level of golf
	Shown   bool   // the solution of a level of golf plays: the run is not kept as the person's
	Faults  int    // with which the person has reached the goal of a level of golf; else 0
	Learned string // the lessons whose goals were reached: "S4 D3"

	Restricted bool // a level of golf allows only some commands
	OnCall     bool // a drill hides its fault
	Checked    int  // how many checks of a drill have a result

	// Of a directed lesson.
	View  string // the view and its options; "": the lesson is not directed
	Page  int
	Point string // the IDs of the shapes that the page is about, separated by commas
	Since int64  // when the last step began, in µs
}

// LessonCard is the lesson that is taken, as far as the person has come.
type LessonCard struct {
	ID, Title         string
	Step              LessonStep
	Observe, Question string
	Options           []LessonOption
	Committed         bool // the answer can no longer be changed
	Act               string
	Stops             []string // what is seen at each that was reached
	StopsAll          int
	Hints             []string // that were asked for
	HintsAll          int
	Commands          []string // what of the texts' code can be typed as it stands
	Goal              []Condition
	Done              bool // the goal is reached
	Explain, Source   string
	Real              string // what to use or look at on a real cluster
	Vary              string
	Change            string    // with which the run is worth comparing; "": none
	Golf              *Golf     // nil: it is no level of golf
	Directed          *Directed // nil: it is not directed
	Drill             *Drill    // nil: it is not a drill
	Controls          []Control

	Rewritten bool // the lesson now starts differently, so the run that the user left was not resumed
}

// Control is a slider or a choice of a figure or a lesson.
type Control struct {
	Name, Label string
	Slider      bool
	Options     []string
	Chosen      int
}

// Condition is a part of a goal, as a script writes it.
type Condition struct {
	Text string
	Met  bool // at the moment that is shown
}

// Golf is how a level of golf is played.
type Golf struct {
	Faults, Best int
	Forbidden    string // a verb that was used and is not allowed; "": none
}

// Solved is how far the search for the open lesson's right option has come.
type Solved struct {
	Done  bool // if not, another Solve continues it
	Right int  // the option, from 0; -1 if the lesson's solution does not prove exactly one
}

// LessonOption is an answer that a person may choose.
type LessonOption struct {
	Text   string
	Chosen bool
	Held   bool // the run has shown what it claims
}
