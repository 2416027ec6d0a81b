package wire

// Compared is runs side by side, or how far they are.
type Compared struct {
	Refused string // why the change cannot be made; then nothing else is set
	Percent int    // below 100 nothing else is set
	Sides   []ComparedSide
	Figures []ComparedFigure
	Note    string // over which time

	Diagrams []Diagram // of the first side and the last, over the same time
	Parts    int64     // when these two first differ, µs; -1: never
	Moments  []Choice  // that the diagrams can begin at; the values are µs
	At, Next int64     // where they begin, and where the next ones would; Next 0: there is no more
}

// ComparedSide is one of the runs.
type ComparedSide struct {
	Name, Link string
	First      string // what happens first in it that does not in the other; "": nothing
}

// ComparedFigure is a figure of each side, and whether it is better than that of the first.
type ComparedFigure struct {
	Name   string
	Values []Pill
}

// Choice is something that can be chosen from a list.
type Choice struct{ Value, Text string }
