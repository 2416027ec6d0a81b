package shell

import (
	"math/bits"

	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/wire"
)

// schedule decides which parts of the page are painted when. While the run plays, they take turns in the animation
// frames between two frames from the engine, and each paints whichever frame is newest by then.
type schedule struct {
	env   *ui.Env
	parts [partCount]func(*wire.Frame)
	ready func() // is called when every part has been painted once

	due       uint               // the parts that show an older frame, one bit each
	blank     uint               // the parts that have never been painted
	turn      int                // the part other than the stage that was painted last
	stageLast bool               // the stage was painted last
	took      [partCount]float64 // how long each part has recently taken at worst, in ms
}

const (
	partStage  = iota // lays out the view
	partMoment        // shows that
	partSpots         // lays invisible buttons over it
	partTable
	partEvents
	partOverlays
	partHeader
	partTimeline
	partCount

	afterDrawing = 1<<partMoment | 1<<partSpots // become due when the view has been laid out
	allParts     = (1<<partCount - 1) &^ afterDrawing
)

// budget is how long the parts may take together in one animation frame, in ms. A slower part is painted alone.
const budget = 2

// paintAll paints everything that is due, starting with the stage, which other parts read.
func (s *schedule) paintAll() {
	for s.stageLast = false; s.due != 0; {
		s.paint(s.next())
	}
}

// paintSome paints as much of what is due as fits in an animation frame, and at least one part.
func (s *schedule) paintSome() {
	for start, first := dom.Now(), true; s.due != 0; first = false {
		part := s.next()
		if !first && dom.Now()-start+s.took[part] > budget {
			return
		}
		s.paint(part)
	}
}

// paintStage lays out the view and shows it, without waiting for an animation frame.
func (s *schedule) paintStage() {
	for s.paint(partStage); s.due&afterDrawing != 0; {
		s.paint(s.next())
	}
}

// next alternates between the stage and the other parts.
func (s *schedule) next() int {
	if rest := s.due & afterDrawing; rest != 0 {
		return bits.TrailingZeros(rest)
	}
	others := s.due &^ (1 << partStage)
	stageDue := s.due != others
	if others == 0 || !s.stageLast && stageDue {
		return partStage
	}
	part := (s.turn + 1) % partCount
	for others>>part&1 == 0 {
		part = (part + 1) % partCount
	}
	return part
}

func (s *schedule) paint(part int) {
	const decay = 0.95 // of the worst time, with each painting
	s.due &^= 1 << part
	s.stageLast = part <= partSpots
	if !s.stageLast {
		s.turn = part
	}

	start := dom.Now()
	s.parts[part](s.env.Frame)
	s.took[part] = max(dom.Now()-start, decay*s.took[part]) // A table or the events don't change in every frame.
	if s.blank != 0 {
		s.blank &^= 1 << part
		if s.blank == 0 {
			s.ready()
		}
	}
}
