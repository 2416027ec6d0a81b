package world

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
)

// Witness is shown a world after each turn, with the command that the turn has carried out, if any, and its records.
// It must not change the world, or keep the slice.
type Witness func(w *World, given script.Command, records []journal.Record)

// ShowTo shows every turn from now on to a witness, however little of its journal the world keeps. That has no effect
// on the run, and clones do not inherit it.
func (w *World) ShowTo(witness Witness) { w.audience = &audience{witness: witness} }

type audience struct {
	witness Witness
	records []journal.Record // of the turn that is under way
}

func (w *World) endTurn(given script.Command) {
	if a := w.audience; a != nil {
		a.witness(w, given, a.records)
		a.records = a.records[:0]
	}
}
