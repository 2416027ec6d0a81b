package raftview

import (
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
)

// Broken is a guarantee that the checker has seen violated.
type Broken struct {
	Title, Guarantee, Evidence string
	Index                      uint64 // the entry in question, or 0
}

func broken(w *world.World) *Broken {
	violation := w.Broken()
	if violation == nil {
		return nil
	}
	title, guarantee, evidence := raftcard.Broken(w)
	return &Broken{Title: title.String(), Guarantee: guarantee.String(), Evidence: evidence.String(),
		Index: violation.Index}
}
