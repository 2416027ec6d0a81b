package action

// Pane brings a part of a drill's workspace to the front.
type Pane string

// The panes. A wide page shows the alert and the commands beside whichever of the others is chosen.
const (
	AlertPane    Pane = "alert"
	CommandsPane Pane = "commands"
	ConsolePane  Pane = "console"
	LogsPane     Pane = "logs"
	MetricsPane  Pane = "metrics"
)

// Aim chooses the member that a drill's list of commands is about.
type Aim struct{ Member string }

// Draft puts a line in the console's prompt without running it, and selects the blank that the user has to fill in.
type Draft struct{ Line, Blank string }

func (Pane) isAction()  {}
func (Aim) isAction()   {}
func (Draft) isAction() {}
