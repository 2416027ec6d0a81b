// Package walkthrough reads and edits the text of a figure's script, and packs it into links. web/figure runs it.
//
// The text is the whole document. Parse only says what each line is and which section it is in, so String returns
// every line that an edit has not touched, comments and mistakes included:
//
//	title When the leader dies    the start, which is everything before the first heading
//	put image v1
//
//	# Ask for a guess first.      a comment directly above a heading belongs to that section
//	step Crash the leader         step 1
//	crash n1
//	say {leader} takes over.
//
// Reading order: line.go, condition.go, document.go, section.go, edit.go, typing.go, slider.go, link.go,
// defaults.go.
package walkthrough

import (
	"slices"
	"strings"
)

// Document is a script, divided into sections.
type Document struct {
	Sections []*Section // the start, and then the steps, buttons and checks
}

// Parse divides any text. It drops only blank lines at the top, and the indentation that all lines share.
func Parse(text string) *Document {
	current := &Section{}
	d := &Document{Sections: []*Section{current}}
	for _, l := range classify(text) {
		if !l.Kind.isHeading() {
			current.Lines = append(current.Lines, l)
			continue
		}

		end := current.aboveComments(len(current.Lines))
		next := &Section{Comments: slices.Clone(current.Lines[end:]), Heading: l}
		current.Lines = current.Lines[:end]
		d.Sections = append(d.Sections, next)
		current = next
	}
	return d
}

// Start returns the lines before the first heading.
func (d *Document) Start() *Section { return d.Sections[0] }

// Steps returns the start, followed by the steps and buttons. A step's number is its index.
func (d *Document) Steps() []*Section {
	return slices.DeleteFunc(slices.Clone(d.Sections), func(s *Section) bool { return s.Heading.Kind == Check })
}

// Lines returns all lines in order.
func (d *Document) Lines() (lines []Line) {
	for i, s := range d.Sections {
		lines = append(lines, s.Comments...)
		if i > 0 {
			lines = append(lines, s.Heading)
		}
		lines = append(lines, s.Lines...)
	}
	return lines
}

func (d *Document) String() string { return join(d.Lines()) }

// FromFigure returns the walkthrough that is equivalent to a figure's attributes.
func FromFigure(title, view, controls, script string) string {
	d := Parse(script)
	for _, l := range []Line{newLine(Title, title), newLine(View, view), newLine(Controls, controls)} {
		if l.Value() != "" {
			d.Start().Set(l.Kind, l.Value())
		}
	}
	return d.String()
}

// WithPlayback adds the equivalent of a figure's autoplay and speed attributes to a walkthrough.
func WithPlayback(script string, autoplay bool, speed string) string {
	d := Parse(script)
	start := d.Start()
	if given := start.Value(Controls); autoplay && !strings.Contains(given, "autoplay") {
		start.Set(Controls, given+" autoplay")
	}
	if speed != "" {
		start.Set(Speed, speed)
	}
	return d.String()
}
