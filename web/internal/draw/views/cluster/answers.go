package cluster

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// answer is a put, and what its client knows about it.
type answer struct {
	put     string
	sent    sim.Time
	outcome client.Outcome
}

const answersShown = 3

// latestAnswers returns the last few, in the order in which the puts were sent.
func latestAnswers(w *world.World) (list []answer) {
	add := func(op *client.Operation) {
		if put, is := op.Request.Call.(api.Put); is {
			list = append(list, answer{"put " + readings.Key(put.Key) + "=" + readings.Value(put.Value), op.Call,
				op.Reported()})
		}
	}
	history := w.Observer().History()
	for i := history.Len() - 1; i >= history.First() && len(list) < answersShown; i-- {
		add(history.Ref(i))
	}
	for _, c := range w.Clients() {
		for _, op := range c.Open() {
			add(&op)
		}
	}
	order.Stable(list, func(a, b answer) int { return cmp.Compare(a.sent, b.sent) })
	return list[max(len(list)-answersShown, 0):]
}

// latestHashes returns each member's answer to hashkv, if that was the last command.
func latestHashes(w *world.World) map[string]string {
	hashes, history := map[string]string{}, w.Observer().History()
	for i := history.Len() - 1; i >= history.First() && history.Ref(i).Response != nil; i-- {
		op := history.Ref(i)
		reply, is := op.Response.Body.(api.HashKVReply)
		if !is || hashes[op.Endpoint.String()] != "" {
			break
		}
		hashes[op.Endpoint.String()] = strconv.FormatUint(uint64(reply.Hash), 10)
	}
	return hashes
}

// drawAnswers returns where the list ends once it is full.
func (m *Model) drawAnswers(c *picture.Canvas, box scene.Rect) float64 {
	const pitch, column = 22, 132
	c.Begin("answers")
	c.Write(box.X, box.Y+12, tr.T("What the clients saw"), picture.Note)
	for i, a := range m.answers {
		words, ink := tr.T("failed"), picture.Bad
		switch a.outcome {
		case client.Waiting:
			words, ink = tr.T("no answer yet"), picture.Slow
		case client.Acknowledged:
			words, ink = tr.T("OK"), picture.Good
		case client.Indeterminate:
			words = tr.T("error: outcome unknown")
		default:
		}
		y := box.Y + 12 + float64(i+1)*pitch
		c.BeginAt("answer "+strconv.Itoa(i), box.X, y)
		c.WriteIn(box.X, y, column-6, a.put, picture.Code)
		c.WriteIn(box.X+column, y, box.W-column, words, picture.Strong.In(ink))
		c.Text += " " + a.put + ": " + words + "."
	}
	return box.Y + 16 + answersShown*pitch
}
