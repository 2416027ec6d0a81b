// Package action defines what a button, a menu item or a gesture asks for. An action is a value that the wrapper
// carries out: the simulator page, or a figure in a document.
package action

import "github.com/etcdscope/etcdscope/web/wire"

// Action is one of the types in this package.
type Action interface{ isAction() }

// Run runs console input: one command or a whole script. It is echoed in the console.
type Run struct {
	Script string
	Play   bool // start playing afterward, unless the user is stepping or in a lesson
	Output bool // its output is the point, so the wrapper shows all of it
	Quiet  bool // only the checks that fail are reported
}

// Open opens one of the wrapper's forms.
type Open struct {
	Form Form
	Key  string // fills in the form's key, if it has one
}

// Form is a form that a wrapper offers.
type Form uint8

// The forms.
const (
	Put Form = iota
	Get
	Delete
	Watch
	Transaction
	Lease
	Compact
	Partition
	Load
	Members
	Messages
)

// Explain opens the "Why?" card for a selection.
type Explain struct{ Selection wire.Selection }

// Visit pauses at an instant of the run and explains a selection there.
type Visit struct {
	At        int64 // µs
	Selection wire.Selection
}

// Trace limits the Sequence view to what led to a record of the journal. The zero value shows everything again.
type Trace struct{ Record uint64 }

// Show shows a view or a detail table, by its ID.
type Show struct{ ID string }

// Adjust changes a setting of the view that is shown. Each view numbers its own settings.
type Adjust struct {
	Setting int64
	Number  int64
	Text    string
}

// Menu opens a menu next to the control that carries it.
type Menu struct {
	Title string
	Items []Control
	// Momentary is set for a view's control whose items only apply at this moment. The run pauses for the choice. If
	// time moves anyway, the menu follows the control that has its title, and closes when there is none.
	Momentary bool
}

// Control is a labeled action: a button or a menu item.
type Control struct {
	Label    string
	Action   Action
	Primary  bool    // it is the most likely next step
	Disabled bool    // it does not apply now, but keeps its place
	Key      ViewKey // its keyboard shortcut, if any
	Pinned   bool    // even a phone shows it as a button
}

// ViewKey is a letter that presses the current view's control with that Key, if there is one.
type ViewKey string

func (ViewKey) isAction() {}
func (Run) isAction()     {}
func (Open) isAction()    {}
func (Explain) isAction() {}
func (Visit) isAction()   {}
func (Trace) isAction()   {}
func (Show) isAction()    {}
func (Adjust) isAction()  {}
func (Menu) isAction()    {}
