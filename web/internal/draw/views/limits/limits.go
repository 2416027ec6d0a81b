// Package limits is a diagram of the size limits that a write has to pass, in the order in which it meets them.
package limits

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the limits diagram.
var View = viewdef.View{ID: "limits", Diagram: true, Pace: viewdef.Brisk, New: func() viewdef.Model { return &Model{} }}

// Model is the last command, which has a --size, and how far it came.
type Model struct {
	size   int64
	gates  []gate
	passed int // of the gates; -1 if the command is still running, or has failed for another reason
}

type gate struct {
	name      string
	limit     int64
	complaint string // the telling part of its error
}

const mebibyte = 1 << 20

var sized = regexp.MustCompile(`^(put|kubectl create configmap) .*--size[ =](\d{1,9})(Ki|Mi)?`)

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	*m = Model{}
	done := w.Commanded()
	if len(done) == 0 {
		return
	}
	match := sized.FindStringSubmatch(done[len(done)-1].Command.String())
	if match == nil {
		return
	}
	m.size, _ = strconv.ParseInt(match[2], 10, 64) // It is a few digits.
	m.size <<= map[string]int{"Ki": 10, "Mi": 20}[match[3]]
	if match[1] != "put" {
		m.gates = []gate{{tr.T("API server, any request"), 3 * mebibyte, "Request entity too large"},
			{tr.T("API server, a ConfigMap's data"), mebibyte, "may not be more than 1048576 bytes"}}
	}
	m.gates = append(m.gates,
		gate{tr.T("etcd's client library"), 2 * mebibyte, "trying to send message larger than max"},
		gate{"etcd", int64(cmp.Or(w.Members()[0].Config().MaxRequestBytes, 1.5*mebibyte)),
			"etcdserver: request is too large"})
	output, _ := w.Console().Output(sim.Client(1))
	m.passed = slices.IndexFunc(m.gates, func(g gate) bool { return strings.Contains(output, g.complaint) })
	if exit, _ := w.Console().Exit(sim.Client(1)); exit == "0" {
		m.passed = len(m.gates)
	}
}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	if m.gates == nil {
		c.Explain(tr.T("Write a key or create a ConfigMap with --size to see how far it gets."))
		return
	}
	axis, y := picture.Axis{High: m.gates[0].limit * 7 / 6, Start: c.Area.X, End: c.Area.X + c.Area.W}, c.Area.Y
	for i, g := range m.gates {
		color, outcome, style, size := picture.Good, tr.T("fits"), picture.Small.In(picture.Good), m.size
		switch {
		case m.passed < 0:
			outcome, size = "", 0
		case i == m.passed:
			color, outcome, style = picture.Bad, g.complaint, picture.Tick.In(picture.Bad)
		case i > m.passed:
			outcome, style, size = tr.T("never gets here"), picture.Small, 0
		case i+1 == len(m.gates):
			outcome = tr.T("fits, and is stored")
		}
		end := axis.At(g.limit)
		c.BeginAt("gate "+strconv.Itoa(i), axis.Start, y)
		c.WriteIn(axis.Start, y+8, c.Area.W,
			tr.T("%d. %s: up to %s MiB", i+1, g.name, tr.Fraction(g.limit*100/mebibyte, 100)), picture.Strong)
		c.Box(scene.Rect{X: axis.Start, Y: y + 22, W: end - axis.Start, H: 30}, 5,
			picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1})
		bar := scene.Rect{X: axis.Start, Y: y + 27, W: axis.At(size) - axis.Start, H: 20}
		if i == m.passed { // With its headers, a request that is as large as the limit exceeds it.
			bar.W = max(bar.W, end-axis.Start+6)
		}
		c.Box(bar, 4, picture.Paint{Fill: color})
		c.Line(end, y+19, end, y+55, picture.Paint{Stroke: picture.Ink, Width: 3})
		c.WriteIn(axis.Start, y+65, c.Area.W, outcome, style)
		y += 86
	}
	c.Say(m.outcome().Plain())
	c.Text = c.Caption.Text
	c.Reach(y - 14)
}

func (m *Model) outcome() say.Sentence {
	switch m.passed {
	case -1:
		return topic.WriteUnfinished()
	case len(m.gates):
		return topic.WriteFits()
	}
	return topic.WriteTooLarge(uint8(m.passed+1), m.gates[m.passed].complaint)
}
