package lesson

import "strings"

// Meter is a number from the run that a lesson keeps in sight.
type Meter struct {
	Label string
	Value string // quotes facts, as in "{c1.took} ms"
}

// metersMost is how many fit side by side on a phone.
const metersMost = 3

func (p *parser) meters(s part) {
	for i, line := range strings.Split(s.text, "\n") {
		label, value, _ := strings.Cut(line, ":")
		switch {
		case isBlank(line):
		case !strings.Contains(value, "{"):
			p.fail(s.line+i, "Expected a line such as: %s", "Last write: {c1.took} ms")
		case len(p.file.Meters) == metersMost:
			p.fail(s.line+i, "A lesson can have at most %d meters.", metersMost)
		default:
			p.file.Meters = append(p.file.Meters, Meter{strings.TrimSpace(label), strings.TrimSpace(value)})
		}
	}
}
