package watches

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

func invite(c *picture.Canvas) {
	c.Invitation(c.Area, tr.T("A watch is a stream of changes"),
		tr.T("Instead of polling, a client opens a watch and etcd sends it every change in order. "+
			"This is how Kubernetes components find out what to do."),
		action.Control{Label: tr.T("Start a watch and write some keys"), Action: inspect.Elected(c.Frame,
			inspect.AddWatcher(c.Frame), "run 1s", "put release v1", "run until done", "put size S", "run until done",
			"put release v2")})
	c.Say(topic.NoWatchers())
	c.Hint(tr.T("Try the example, or add a watcher."))
}

// each visits all watchers. The cache is nil for those that watch etcd itself.
func (m *Model) each(visit func(*inspect.Watcher, *Cache)) {
	for i := range m.Direct {
		visit(&m.Direct[i], nil)
	}
	for i := range m.Caches {
		for k := range m.Caches[i].Watchers {
			visit(&m.Caches[i].Watchers[k], &m.Caches[i])
		}
	}
}

func (m *Model) offer(c *picture.Canvas) {
	f := c.Frame
	host := f.Clients[min(len(f.Clients)-1, 1)].Name
	write := action.Control{Label: tr.T("Write keys"), Primary: len(m.Direct) > 0, Action: inspect.Elected(f,
		"etcdctl put release v3; etcdctl put size XL; etcdctl put release v4")}
	if len(m.Direct) > 0 && m.Direct[0].Key != "" { // Other keys would not reach this watcher.
		var lines []string
		for i := range int64(3) {
			lines = append(lines,
				script.Call{Call: api.Put{Key: m.Direct[0].Key, Value: fmt.Sprint("v", m.Revision+1+i)}}.String(), "run 100ms")
		}
		write.Action = inspect.Elected(f, lines...)
	}
	reconnect := action.Control{Label: tr.T("Reconnect"), Action: inspect.Play(), Disabled: true}
	add := action.Control{Label: tr.T("Add watcher"), Action: inspect.Play(inspect.AddWatcher(f))}
	third := action.Control{Label: tr.T("Compact"), Action: inspect.Compact(m.Revision),
		Disabled: m.Revision <= max(m.Compacted, 1)}
	c.More = []action.Control{{Label: tr.T("Add 1,000 watchers"),
		Action: inspect.Play(inspect.AddWatcher(f) + " --watchers 1000")}}
	if len(m.Caches) == 0 {
		c.More = append(c.More, action.Control{Label: tr.T("Add a Kubernetes API server with 1,000 informers"),
			Action: inspect.Elected(f, "apiserver add", inspect.AwaitServer, "informer add pods --count 1000 --client "+host,
				"kubectl run web --image=nginx")})
	} else {
		cache := &m.Caches[0]
		c.More = append(c.More, third, add, write)
		c.More[len(c.More)-1].Primary = false
		// One change a second is slow enough that the cache does not grow beyond its initial 100 events.
		updates := func(seconds int) action.Action {
			return inspect.Play(fmt.Sprintf("requests add update %s 1/s\nrun %ds\nrequests remove", cache.Resource, seconds))
		}
		write = action.Control{Label: tr.T("Update %s", cache.Resource), Primary: true,
			Action: action.Menu{Items: []action.Control{
				{Label: tr.T("For 5 seconds"), Action: updates(5)},
				{Label: tr.T("For 3 minutes, more than the cache keeps"), Action: updates(180)}}}}
		add = action.Control{Label: tr.T("Add informers"),
			Action: inspect.Play("informer add " + cache.Resource + " --count 1000 --client " + host)}
		third = action.Control{Label: tr.T("Restart API server"),
			Action: inspect.Play("crash "+cache.Server, "run 2s", "restart "+cache.Server)}
		if cache.State == Down {
			third.Action = inspect.Play("restart " + cache.Server)
		}
	}
	for i := range m.Direct { // the next step toward missing history stands out
		switch w := &m.Direct[i]; {
		case len(m.Caches) > 0 || w.Menu.Reconnect == "":
		case w.Gone, w.Link == inspect.Canceled:
			write.Primary, reconnect.Primary = false, true
		case w.Missing > 0:
			write.Primary, third.Primary = false, true
		}
	}
	m.each(func(w *inspect.Watcher, _ *Cache) {
		if w.Menu.Reconnect != "" {
			reconnect.Action, reconnect.Disabled = inspect.Play(w.Menu.Reconnect), false
		}
	})
	c.Controls = []action.Control{write, add, third, reconnect}
	zoom := action.Control{Label: tr.T("Zoom out to the whole history"), Action: action.Adjust{Number: 1}}
	if m.Whole {
		zoom = action.Control{Label: tr.T("Zoom in on recent revisions"), Action: action.Adjust{}}
	}
	c.More = append(c.More, zoom)
}

// describe sets the text alternative, and a caption about the watcher that is worst off.
func (m *Model) describe(c *picture.Canvas) {
	parts := []string{tr.T("etcd has the history from revision %d to %d.", max(m.Compacted, 1), m.Revision)}
	if m.Stopped {
		parts[0] = topic.NotRunning().String()
	}
	var worst *inspect.Watcher
	var itsCache *Cache
	m.each(func(w *inspect.Watcher, cache *Cache) {
		parts = append(parts, w.Name+": "+w.Status()+".")
		if worst == nil || m.plightOf(w, cache) > m.plightOf(worst, itsCache) {
			worst, itsCache = w, cache
		}
	})
	c.Text = strings.Join(parts, " ")

	if worst == nil {
		c.Say(topic.NoWatchers())
		c.Hint(tr.T("Add informers to see the cache serve them."))
		return
	}
	m.explain(c, worst, itsCache)
}

// plight is how badly off a watcher is. The later ones are worse.
type plight uint8

const (
	upToDate plight = iota
	relisted
	starved // its cache is behind
	unserved
	behind
	paused
	disconnected
	disconnectedAndBehind
	canceled
	gone
	ahead
	stale
)

func (m *Model) plightOf(w *inspect.Watcher, cache *Cache) plight {
	switch {
	case w.Stale:
		return stale
	case w.Ahead && w.Link != inspect.Canceled && !m.Stopped:
		return ahead
	case w.Gone:
		return gone
	case w.Link == inspect.Canceled:
		return canceled
	case w.Link == inspect.Offline && w.Missing > 0:
		return disconnectedAndBehind
	case w.Link == inspect.Offline:
		return disconnected
	case w.Link == inspect.Paused:
		return paused
	case w.Missing > 0:
		return behind
	case w.Link == inspect.Reconnecting:
		return unserved
	case cache != nil && cache.Lags:
		return starved
	case w.Before > 0 && w.Before < w.Since:
		return relisted
	}
	return upToDate
}

func (m *Model) feed(cache *Cache) topic.Feed {
	if cache == nil {
		return topic.Feed{Member: m.Store.Member}
	}
	return topic.Feed{Member: m.Store.Member, Server: inspect.HostNamed(cache.Server), Resource: cache.Kind}
}

func (m *Model) explain(c *picture.Canvas, w *inspect.Watcher, cache *Cache) {
	watcher := topic.Watcher{Client: inspect.HostNamed(w.Client), Feed: m.feed(cache), Seen: w.Seen}
	switch m.plightOf(w, cache) {
	case stale:
		c.Say(topic.StaleCache(watcher.Feed.Server))
	case ahead:
		c.Say(watcher.Ahead(m.Store.Revision))
	case gone:
		if cache != nil {
			c.Say(watcher.Expired(cache.Oldest))
		} else {
			c.Say(watcher.Compacted(w.Err))
		}
	case canceled:
		c.Say(watcher.Canceled(w.Err))
	case disconnectedAndBehind:
		m.explainGap(c, watcher, w.Missing, cache)
	case disconnected:
		c.Say(watcher.Disconnected(0))
		c.Hint(tr.T("Make some changes, and it falls behind."))
	case paused:
		c.Say(watcher.Paused())
		c.Hint(tr.T("Click it to resume."))
	case behind:
		c.Say(watcher.Behind())
	case unserved:
		c.Say(watcher.Unserved())
	case starved:
		c.Say(watcher.Feed.Lagging())
	case relisted:
		c.Say(watcher.Relisted(w.Count))
	case upToDate:
		m.explainCalm(c)
	}
}

func (m *Model) explainGap(c *picture.Canvas, watcher topic.Watcher, missing int, cache *Cache) {
	isCached := cache != nil && cache.State == Ready
	isCompacted := watcher.Seen+1 < m.Compacted
	isTooMany := max(int64(missing), m.Revision-watcher.Seen) >= inspect.CountedMost
	if !isCached && (isCompacted || isTooMany) { // The count is too low.
		missing = 0
	}
	line := watcher.Disconnected(missing)
	if isCached {
		line = line.With(watcher.Resumable())
	}
	c.Say(line)
	if cache != nil || isCompacted {
		c.Hint(tr.T("Click the client to reconnect it."))
	} else {
		c.Hint(tr.T("Click it to reconnect and catch up. Or press Compact first, to delete the history it needs."))
	}
}

func (m *Model) explainCalm(c *picture.Canvas) {
	feeds := []topic.Feed{m.feed(nil)}
	for i := range m.Caches {
		feeds = append(feeds, m.feed(&m.Caches[i]))
	}
	c.Say(topic.CaughtUp(feeds).With(m.Backlog.Gaps()))
	if m.Backlog.IsEmpty() {
		c.Hint(tr.T("Click a watcher to disconnect it or slow it down."))
	}
}
