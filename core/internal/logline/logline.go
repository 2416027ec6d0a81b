// Package logline formats the lines that simulated programs log, keeping their wording out of the hash of a run.
package logline

import "fmt"

// Line is a line of a log. People read Text, and the journal's hash takes Code.
type Line struct {
	Text string
	Code uint64
}

// String returns the text, so that one Line can be an argument of another.
func (l Line) String() string { return l.Text }

// New formats a line. id identifies the message in digests: choose any number for a new message, and keep it when you
// reword the message. The code is id plus the lengths of the arguments, or their codes if they are Lines.
func New(id uint64, format string, args ...any) Line {
	line := Line{Text: fmt.Sprintf(format, args...), Code: id}
	for _, arg := range args {
		if part, ok := arg.(Line); ok {
			line.Code += part.Code
		} else {
			line.Code += uint64(len(fmt.Sprint(arg)))
		}
	}
	return line
}
