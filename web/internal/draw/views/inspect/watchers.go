package inspect

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Watcher is a client's place in the history. Identical watchers are one Watcher with a count.
type Watcher struct {
	ID      string
	Client  string
	Name    string // "watcher c2", "scheduler"
	Subject string // what it watches
	Key     string // one that it watches, unless that is every key or a very long one
	Count   int
	Link    Link
	Blocked bool    // the network blocks its connection, even if it could make another
	Member  string  // that serves it, if it watches etcd itself
	Err     string  // why it was canceled
	Since   int64   // the first revision that it asked for
	Before  int64   // where it was before it listed again at Since; 0: it has not
	Seen    int64   // it has every event up to this revision
	Missing int     // events after Seen, counted up to CountedMost
	Missed  []int64 // the revisions of the first of them
	Gone    bool    // the events after Seen are no longer available
	Ahead   bool    // etcd has gone back to a revision before Seen
	Stale   bool    // it follows a cache whose history etcd no longer has
	Events  []Event // the newest ones that it has received, oldest first
	Menu    Commands
	Select  wire.Selection
}

// Event is a change that a watch reports.
type Event struct {
	Revision   int64
	Type       string // as the API names it: "PUT", "MODIFIED"
	Key, Value string
}

// Link is the state of a watcher's connection.
type Link uint8

// The states of a link.
const (
	Online Link = iota
	Slow
	Paused
	Offline
	Reconnecting
	Canceled
)

// With returns the worse of a client's link and that of one of its programs.
func (l Link) With(own console.Link) Link {
	return max(l, [...]Link{console.LinkOK: Online, console.LinkSlow: Slow, console.LinkCut: Offline}[own])
}

// Commands are the scripts that act on a watcher. Those that do not apply are empty.
type Commands struct{ Disconnect, Reconnect, SlowDown, SpeedUp, Resume, Stop string }

// CountedMost is how many missing events are counted.
const CountedMost = 1000

// eventsMost is how many received events a Watcher lists.
const eventsMost = 24

// Watchers returns the watches that clients have on etcd itself, including those that etcd has canceled.
func Watchers(w *world.World, store *mvcc.Store) (list []Watcher) {
	for _, c := range w.Clients() {
		all := c.Watches()
		for i := range all {
			x := &all[i]
			superseded := i+1 < len(all) // a canceled watch stays in sight until its client starts another
			if !x.Hidden() && (!x.Ended || x.Err != "" && !superseded) {
				list = append(list, watcherOf(w, c, x, store))
			}
		}
	}
	return list
}

func watcherOf(w *world.World, c *client.Client, x *client.Watch, store *mvcc.Store) Watcher {
	const maxKeyBytes = 200
	name, id, state := c.Host.String(), text.Decimal(x.ID), readings.Watch(w, c, x)
	v := Watcher{ID: name + "." + id, Client: name, Count: max(x.Watchers, 1), Subject: subject(x),
		Select: state.Select, Seen: x.Next - 1, Member: state.Member}
	v.Name = tr.N(v.Count, "watcher %[2]s", "%[1]s watchers on %[2]s", tr.Grouped(int64(v.Count)), name)
	v.Link, v.Menu = Connection(w, c.Host, x.Endpoint, readings.Members(w))
	v.Blocked = IsBlocked(w, c.Host, x.Endpoint, readings.Members(w))
	if key := x.Request.Key; key > mvcc.FromKey && len(key) < maxKeyBytes {
		v.Key = key
	}
	if !x.Purpose.External {
		v.Menu.Stop = "unwatch " + id + " --client " + name
	}
	switch {
	case state.State == wire.WatchEnded:
		v.Link, v.Menu, v.Err = Canceled, Commands{}, x.Err
		if again := lostWatches(w); again != nil {
			v.Menu.Reconnect = strings.Join(again, "\n")
		}
	case v.Link == Online && !x.Created && state.Resumes > 0:
		v.Link = Reconnecting
	}

	if x.Next == 0 {
		v.Seen = store.Revision()
		if x.Request.Start > 0 {
			v.Seen = min(x.Request.Start-1, v.Seen)
		}
	}
	v.Ahead = readings.AheadOfEtcd(w, v.Seen)
	v.Events = received(c, x.ID)
	v.Since = x.Request.Start
	if v.Since == 0 {
		v.Since = v.Seen + 1
		if len(v.Events) > 0 {
			v.Since = v.Events[0].Revision
		}
	}

	// A watch whose stream is still open gets the events that are already on their way, whatever is compacted.
	v.Gone = x.Err == api.ErrCompacted || !x.Ended && !x.Created && v.Seen+1 < store.CompactRevision()
	v.countChanges(store, func(c *mvcc.Change) bool { return readings.IsOwed(x, c) })
	complete := v.Seen >= store.CompactRevision() && store.Revision()-v.Seen < CountedMost // the count is exact
	if v.Missing == 0 && !v.Gone && (v.Link <= Slow || v.Link == Canceled && complete) {
		v.Seen = max(v.Seen, store.Revision())
	}
	return v
}

// CountMissing finds the changes after Seen whose keys match, looking at no more than CountedMost changes.
func (v *Watcher) CountMissing(store *mvcc.Store, matches func(key string) bool) {
	v.countChanges(store, func(c *mvcc.Change) bool { return matches(c.KV.Key) })
}

func (v *Watcher) countChanges(store *mvcc.Store, matches func(*mvcc.Change) bool) {
	looked := 0
	v.Missing, v.Missed = 0, nil
	for c := range store.Changes(v.Seen + 1) {
		if matches(&c) {
			v.Missing++
			if v.Missing <= eventsMost {
				v.Missed = append(v.Missed, c.Revision.Main)
			}
		}
		looked++
		if looked == CountedMost {
			break
		}
	}
}

func subject(x *client.Watch) string {
	switch key, end := x.Request.Key, x.Request.End; {
	case end == "":
		return tr.T("key “%s”", readings.Key(key))
	case end == mvcc.FromKey && key <= mvcc.FromKey:
		return tr.T("all keys")
	case end == mvcc.PrefixEnd(key):
		return readings.Key(key) + "*"
	}
	return readings.Key(x.Request.Key) + " …"
}

// received returns the newest events that a client has received for a watch.
func received(c *client.Client, id int64) (events []Event) {
	const maxSearched = 20 * eventsMost // messages
	all := c.Received()
	for i := all.Len() - 1; i >= max(all.First(), all.Len()-maxSearched) && len(events) < eventsMost; i-- {
		r := all.Ref(i)
		for k := len(r.Message.Events) - 1; r.Watch == id && k >= 0 && len(events) < eventsMost; k-- {
			change := r.Message.Events[k]
			e := Event{Revision: change.Revision.Main, Type: "DELETE", Key: readings.Key(change.KV.Key)}
			if !change.Deleted {
				e.Type, e.Value = "PUT", readings.Value(change.KV.Value)
			}
			events = append(events, e)
		}
	}
	slices.Reverse(events)
	return events
}

// offlineFor is long enough for both ends to give up a dead connection. After a shorter cut, TCP delivers what was sent
// in the meantime, and nothing is missed.
const offlineFor = "run 30s"

// Connection returns the state of a client's link to a peer, and the scripts that change it. Peers are all the hosts
// that it could connect to instead.
func Connection(w *world.World, h, peer sim.Host, peers []sim.Host) (link Link, menu Commands) {
	reachable := false
	for _, p := range peers {
		pair := h.String() + " - " + p.String()
		if Linked(w, h, p) {
			reachable = true
			menu.Disconnect += "cut " + pair + "\n"
		} else if w.Network().CutAlone(h, p) || w.Network().CutAlone(p, h) {
			menu.Reconnect += "mend " + pair + "\n"
		}
	}
	switch {
	case w.Paused(h):
		return Paused, Commands{Resume: "resume " + h.String()}
	case !reachable && menu.Reconnect == "":
		return Offline, Commands{Reconnect: "heal"}
	case !reachable:
		return Offline, Commands{Reconnect: menu.Reconnect + offlineFor}
	}
	menu.Disconnect, menu.Reconnect = menu.Disconnect+offlineFor, ""
	if peer == 0 {
		return Online, menu
	}
	way := "latency " + peer.String() + " > " + h.String()
	if w.Network().Takes(peer, h) > 0 {
		link, menu.SpeedUp = Slow, way+" default"
	} else {
		menu.SlowDown = way + " 2s"
	}
	return link, menu
}

// Actions returns the watcher's menu.
func (v *Watcher) Actions() action.Menu {
	menu := action.Menu{Title: v.Name}
	for _, item := range [][2]string{
		{tr.T("Disconnect"), v.Menu.Disconnect}, {tr.T("Reconnect"), v.Menu.Reconnect},
		{tr.T("Slow down its network"), v.Menu.SlowDown}, {tr.T("Restore its network"), v.Menu.SpeedUp},
		{tr.T("Resume"), v.Menu.Resume}, {tr.T("Stop watching"), v.Menu.Stop},
	} {
		if item[1] != "" {
			menu.Items = append(menu.Items, action.Control{Label: item[0], Action: Play(item[1])})
		}
	}
	menu.Items = append(menu.Items, action.Control{Label: tr.T("Explain"), Action: action.Explain{Selection: v.Select}})
	return menu
}

// LinkText names the state of the watcher's connection.
func (v *Watcher) LinkText() string {
	if v.Link <= Slow && v.Blocked {
		return tr.T("link cut")
	}
	if v.Link == Online && v.Member != "" {
		return tr.T("connected to %s", v.Member)
	}
	return [...]string{Online: tr.T("connected"), Slow: tr.T("slow network"), Paused: tr.T("paused"),
		Offline: tr.T("disconnected"), Reconnecting: tr.T("reconnecting"), Canceled: tr.T("watch canceled")}[v.Link]
}

// Status says in a few words how far behind the watcher is.
func (v *Watcher) Status() string {
	switch {
	case v.Gone:
		return tr.T("missed history")
	case v.Link == Canceled && v.Missing > 0 && v.Missing < CountedMost:
		return tr.N(v.Missing, "canceled; missed %d event", "canceled; missed %d events", v.Missing)
	case v.Missing >= CountedMost:
		return tr.T("%s+ events behind", tr.Grouped(CountedMost))
	case v.Missing > 0:
		return tr.N(v.Missing, "%d event behind", "%d events behind", v.Missing)
	case v.Link > Slow:
		return v.LinkText()
	case v.Ahead:
		return tr.T("ahead of etcd")
	case v.Stale:
		return tr.T("stale cache")
	}
	return tr.T("up to date")
}

// AddWatcher returns the command that watches every key from the second client, so that c1 stays free for writes.
func AddWatcher(f *wire.Frame) string {
	return `watch "" --prefix --client ` + f.Clients[min(len(f.Clients)-1, 1)].Name
}
