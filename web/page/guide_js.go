package page

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/web/wire"
)

// beginners is what the page has for those who learn.
type beginners struct {
	guide  guide
	course course
}

// guide shows on the page what a person who is guided has to use, and keeps which steps they have done.
type guide struct {
	*instance
	use  string
	done string
}

// What the browser keeps of the first minute, and what it keeps when its tab was closed.
const (
	doneName    = "done"
	startName   = "start"
	startClosed = "closed"
)

// restore returns what the engine has to know from the start, and closes the start if it was closed.
func (g *guide) restore(p *panels) (acts []wire.Action) {
	if g.done = g.remembered(doneName); g.done != "" {
		acts = one(wire.DoneSteps, g.done, 0)
	}
	if g.remembered(startName) == startClosed {
		p.hideStart()
		acts = append(acts, wire.Action{Kind: wire.Panel, Text: p.chosen})
	}
	return acts
}

func (g *guide) paint(f *wire.Frame) {
	use := f.Caption.Guide.Use
	if use == "play" && f.Playback.Playing {
		use = ""
	}
	if use != g.use {
		g.use = use
		g.mark("use", use)
	}
	if done := strings.Trim(fmt.Sprint(f.Caption.Guide.Done), "[]"); done != g.done {
		g.done = done
		g.remember(doneName, done)
	}
}
