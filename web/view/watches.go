package view

import (
	"fmt"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	watchesMost       = 40
	notificationsMost = 8
)

// Watches shows what the clients watch, the newest of each client first, and what their watches printed.
func Watches(run *run.Run, _ Lens) *wire.Watches {
	w, v := run.World(), &wire.Watches{}
	waiting := queued(w)
	for i := range w.Clients() {
		c := w.Clients()[i]
		list := c.Watches()
		for k := len(list) - 1; k >= 0; k-- {
			if len(v.Rows) == watchesMost {
				v.More += k + 1
				break
			}
			row := watchOf(w, c, &list[k])
			row.Queued, row.Events = waiting[list[k].Stream], eventsReceived(c, list[k].ID)
			v.Rows = append(v.Rows, row)
		}
		received := c.Received()
		for k := max(received.First(), received.Len()-notificationsMost); k < received.Len(); k++ {
			v.Notifications = append(v.Notifications, notification(received.Ref(k)))
		}
	}
	sort.SliceStable(v.Notifications, func(i, j int) bool { return v.Notifications[i].At > v.Notifications[j].At })
	v.Notifications = v.Notifications[:min(len(v.Notifications), notificationsMost)]
	return v
}

// queued counts the responses that wait in each stream.
func queued(w *world.World) map[watch.StreamID]int {
	all := map[watch.StreamID]int{}
	for _, m := range w.Members() {
		if m.Up() {
			for _, s := range m.Hub().Streams() {
				all[s.ID] = s.Queued
			}
		}
	}
	return all
}

// eventsReceived counts the events that a watch has received, as far as the client remembers.
func eventsReceived(c *client.Client, id int64) (n int) {
	received := c.Received()
	for i := received.First(); i < received.Len(); i++ {
		if r := received.Ref(i); r.Watch == id {
			n += len(r.Message.Events)
		}
	}
	return n
}

func watchName(h sim.Host, id int64) string { return fmt.Sprintf("%v watch %d", h, id) }

// watchByID finds a watch of a client; nil: there is none.
func watchByID(c *client.Client, id int64) *client.Watch {
	list := c.Watches()
	for i := range list {
		if list[i].ID == id {
			return &list[i]
		}
	}
	return nil
}

func selectWatch(h sim.Host, id int64) wire.Selection {
	return wire.Selection{Of: wire.SelectWatch, Host: h, Number: id}
}

// endpoint names a member that a call or a stream went to, if it went to any yet.
func endpoint(h sim.Host) string {
	if h == 0 {
		return "…"
	}
	return h.String()
}

var watchStateTones = map[wire.WatchState]wire.Tone{wire.WatchSynced: wire.Good, wire.WatchVictim: wire.Bad,
	wire.WatchCompacted: wire.Bad, wire.WatchResuming: wire.Bad}

func watchOf(w *world.World, c *client.Client, x *client.Watch) wire.Watch {
	v := readings.Watch(w, c, x)
	v.Name, v.Member, v.Range = watchName(c.Host, x.ID), endpoint(x.Endpoint), readings.Range(x.Request.Key, x.Request.End)
	if x.Watchers > 1 {
		v.Range = fmt.Sprintf("%s × %d", v.Range, x.Watchers)
	}
	if v.Tone = watchStateTones[v.State]; x.Ended && x.Err != "" {
		v.Tone = wire.Bad
	}
	return v
}

// notification is a message as etcdctl prints it.
func notification(r *client.Received) wire.Notification {
	m := r.Message
	a := ctl.WatchAnswer{Header: api.Header{Revision: m.Revision}, CompactRevision: m.CompactRevision,
		Canceled: m.Canceled, Reason: m.Reason}
	for i, c := range m.Events {
		e := ctl.Event{Deleted: c.Deleted, KV: c.KV}
		e.KV.Key, e.KV.Value = readings.Legible(e.KV.Key), readings.Excerpt(e.KV.Value)
		if m.Prev != nil && m.Prev[i].Version > 0 {
			prev := m.Prev[i]
			prev.Key, prev.Value = e.KV.Key, readings.Excerpt(prev.Value)
			e.Prev = &prev
		}
		if a.Events = append(a.Events, e); i == notificationsMost {
			break
		}
	}
	out, err, _ := ctl.PrintWatch(a, ctl.Options{})
	return wire.Notification{At: int64(r.At), Watch: watchName(r.Client, r.Watch), Text: strings.TrimRight(out+err, "\n"),
		Select: selectWatch(r.Client, r.Watch)}
}

func whyWatch(w *world.World, sel wire.Selection) *wire.Why {
	if sel.Host.Number() > len(w.Clients()) {
		return nil
	}
	c := w.Clients()[sel.Host.Number()-1]
	x := watchByID(c, sel.Number)
	if x == nil {
		return nil
	}
	v := watchOf(w, c, x)
	card := &wire.Why{Title: tr.T("%s on %s: %s", v.Name, v.Range, v.State.Text()), At: -1}
	addText(card, why.Watch(c.Host, x, &v))
	switch v.State {
	case wire.WatchSynced:
		cite(card, rule.WatchOrdered, rule.WatchAtomic, rule.WatchReliable)
	case wire.WatchUnsynced:
		cite(card, rule.WatchResumable, rule.WatchReliable)
	case wire.WatchVictim:
		cite(card, rule.WatchSlowReceiver)
	case wire.WatchCompacted:
		cite(card, rule.WatchCompaction)
	case wire.WatchEnded:
		if x.Err == api.ErrCompacted {
			cite(card, rule.WatchCompaction)
		}
	default:
		cite(card, rule.WatchResumable)
	}
	addFact(card, tr.T("member"), v.Member)
	addFact(card, tr.T("next revision"), fmt.Sprint(v.Next))
	addFact(card, tr.T("events received"), fmt.Sprint(eventsReceived(c, x.ID)))
	if v.State != wire.WatchEnded {
		addFact(card, tr.T("revisions behind"), fmt.Sprint(v.Behind))
		addFact(card, tr.T("responses queued"), fmt.Sprint(queued(w)[x.Stream]))
	}
	if v.State != wire.WatchEnded && !x.Purpose.External {
		card.Actions = []wire.Button{{Label: tr.T("Cancel the watch"),
			Command: fmt.Sprintf("unwatch %d --client %v", x.ID, c.Host)}}
	}
	if x.Resumes > 0 {
		addFact(card, tr.T("reconnects"), fmt.Sprint(x.Resumes))
	}
	addFact(card, tr.T("opened at"), tr.Clock(x.Since))
	return card
}
