// Package picture is what a view draws on and what it returns: shapes, a text alternative, and the things to click.
// It needs no browser, so the page, a static SVG and a PNG all show the same picture.
package picture

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Picture is a view, laid out for one size. All positions are in drawing units.
type Picture struct {
	// Size is at least the size that was asked for, divided by Scale. If it is taller, the wrapper scrolls.
	Size  scene.Size
	Scale float64 // CSS pixels per unit, 1 or more

	// Shapes keep their IDs from frame to frame. The wrapper animates those of the class "glide": it moves one whose At
	// has changed, and fades in one that is new.
	Shapes []scene.Shape
	Text   string // says what the picture shows, for screen readers and as the title of a saved file

	Caption  Caption          // the zero value leaves the caption to the frame
	Controls []action.Control // the view's few buttons, the most important first
	More     []action.Control // further actions, for a menu
	Spots    []Spot
	Handle   *Handle
	Scroll   *Scroll
	Sliders  []Slider
	Mentions []Mention

	// Network is the layout of the members, clients and messages if the picture has them. It has the same origin and
	// units as the picture. The wrapper gives them their menus and reads partition lines with it.
	Network *scene.Layout
	// RestingHeight is the height of the stage that Network was laid out for, if the view keeps it while that changes.
	RestingHeight float64
	// SelectMessage is set by a view that shows a message's details itself. A press on a message then makes this
	// adjustment, with the message's ID as its number, instead of opening a menu.
	SelectMessage *action.Adjust
	// FreePlay lets the user draw a partition line across the network at any time, as a picture with sliders does.
	FreePlay bool

	// FooterLimit is set if a step had to leave out some of what is below its view. Package stepview defines it.
	FooterLimit int

	inset   float64    // the space above a figure that is centered in its room
	tightIn scene.Size // the room for which it needed its tight layout, if it did
}

// Keyed returns the action of the control that has a keyboard shortcut, or nil if none applies now.
func (p *Picture) Keyed(key action.ViewKey) action.Action {
	for _, control := range slices.Concat(p.Controls, p.More) {
		if control.Key == key && !control.Disabled {
			return control.Action
		}
	}
	return nil
}

// Caption is a sentence about the view's subject, and a second one that says what follows or what to try.
type Caption struct {
	Text, Next string
	Bad        bool // Text reports a failure
}

// Spot is an area that can be clicked. The wrapper covers it with a button, which gives it focus and a name.
type Spot struct {
	ID     string
	Box    scene.Rect
	Round  bool
	Label  string
	Action action.Action

	Machine string // the machine that it stands for, if any; keys such as X act on that
}

// Handle is something that can be dragged sideways, or moved with the arrow keys, from stop to stop.
type Handle struct {
	Box     scene.Rect
	Label   string
	Stops   []Stop        // from left to right
	Current int           // the stop where it is drawn
	Cancel  action.Action // undoes any preview
}

// Stop is a place where a Handle can be released.
type Stop struct {
	X       float64
	Label   string
	Preview action.Action // when the handle arrives here
	Release action.Action // when it is released here, or Enter is pressed; nil cancels
}

// Scroll lets the wheel, a vertical swipe and the up and down keys move through something that is longer than the
// picture. A nil action means that there is nothing more in that direction.
type Scroll struct{ Up, Down action.Action }

// Slider is a setting of the run. The view leaves its box empty, and the wrapper puts a range input there.
type Slider struct {
	Box          scene.Rect
	Label, Value string
	Stops        []action.Control
	Current      int // the stop that is nearest to the value
}

// Mention is a name or a value that is both in a lesson's text and in its picture.
type Mention struct {
	Text            string
	Fill, Edge, Ink Color
	Boxes           []scene.Rect // everywhere that it is drawn
}
