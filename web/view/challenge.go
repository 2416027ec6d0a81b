package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/wire"
)

func (t *Taken) challengeCard(v *wire.LessonCard, get fact.Lookup, filled func(string) string) {
	c, p, d, a := t.File().Challenge, t.Prose, v.Directed, t.Attempt
	v.Act, v.Hints, v.HintsAll = filled(p.Challenge), p.Hints[:t.Hints], len(p.Hints)
	if t.Played <= len(t.File().Steps) { // It is still being set up.
		return
	}

	if c.Slider != nil {
		v.Controls = []wire.Control{Control(*c.Slider, p.Label)}
		v.Controls[0].Chosen = t.Position
	}
	for _, offer := range c.Offers {
		command, _ := fact.FillIn(offer.Command, get) // A command is the same in every language.
		if name, is := strings.CutPrefix(command, "crash "); is && filled("{"+name+".up}") == "false" {
			command = "restart " + name
		}
		d.Offers = append(d.Offers, wire.Offer{Shape: offer.Shape, Transcript: cmdtext.Describe(command)})
	}

	d.Challenge.Moves = t.Tried
	if t.Playing {
		return
	}
	d.Commands = d.Recent
	d.Challenge.Solved, d.Challenge.Failed, d.Challenge.Shown = a.Solved, a.Failed, t.Revealed
	if a.Solved {
		d.Challenge.Note, d.Offers = filled(p.Solved), nil
	} else if a.Note > 0 {
		d.Challenge.Note = filled(p.Notes[a.Note-1])
		if a.Failed {
			d.Offers = nil
		}
	}
}
