package wire

// Lesson is a lesson that a person wants to take, with what they did in it before.
type Lesson struct {
	ID     string
	Logic  string // the text of lessons/ID.txt
	Prose  string // that of lessons/en/ID.txt, or in another language
	Run    string // the link of the run as they left it; "": they begin
	Step   LessonStep
	Chosen int // the option, from 0; -1: none yet
	Hints  int // that they have seen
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

// Taken is the lesson that is taken, as far as the page has to know it whatever the panel.
type Taken struct {
	ID      string // "": none is
	Step    LessonStep
	Chosen  int
	Hints   int
	Locked  bool   // nothing happens to the run before an answer is chosen
	Done    bool   // its goal is reached
	Golf    bool   // it is a level of golf
	Shown   bool   // the solution of a level of golf plays: the run is not kept as the person's
	Faults  int    // with which the person has reached the goal of a level of golf; else 0
	Learned string // the lessons whose goals were reached: "S4 D3"
}

// Lessons are what there is to learn.
type Lessons struct {
	Tracks []Track
	Next   LessonLine  // the first that was not done, behind the one that is taken; ID "": there is none
	Card   *LessonCard // the lesson that is taken; nil: none is
}

// Track is lessons that belong together.
type Track struct {
	Title   string
	Lessons []LessonLine
}

// LessonLine is a lesson in the list of all.
type LessonLine struct {
	ID, Title string
	Minutes   int
	Deeper    bool // not one of the track's core
	Done      bool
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
	Done              bool // the goal is reached
	Explain, Source   string
	Vary              string
	Golf              *Golf // nil: it is no level of golf
}

// Golf is how a level of golf is played.
type Golf struct {
	Faults, Best int
	Forbidden    string // a verb that was used and is not allowed; "": none
}

// LessonOption is an answer that a person may choose.
type LessonOption struct {
	Text   string
	Chosen bool
	Held   bool // the run has shown what it claims
}
