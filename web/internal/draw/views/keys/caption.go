package keys

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

func (m *Model) offer(c *picture.Canvas) {
	c.Controls = []action.Control{
		{Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}, Primary: m.Revision > 1},
		{Label: tr.T("Add watcher"), Action: inspect.Play(inspect.AddWatcher(c.Frame))},
		{Label: tr.T("Compact"), Action: inspect.Compact(m.Revision), Disabled: m.Revision <= max(m.Compacted, 1)},
	}
	c.More = []action.Control{{Label: tr.T("Write a key that expires in 10 s"), Action: inspect.Elected(c.Frame,
		`etcdctl put session web-1 --lease "$(etcdctl lease grant 10 | cut -d' ' -f2)"`)}}
}

// describe sets the caption and the text alternative.
func (m *Model) describe(c *picture.Canvas, g *grid) {
	line := m.caption()
	c.Say(line)
	if line.Detail.IsZero() {
		c.Hint(tr.T("Click a revision number to read the keys as they were. Drag the handle to compact."))
	}

	parts := []string{m.store().Contents().String()}
	if m.Compacted > 0 {
		parts = append(parts, tr.T("History before revision %d is compacted.", m.Compacted))
	}
	for _, row := range g.rows {
		for _, v := range g.visible(row) {
			switch {
			case v.Gone:
			case v.Deleted:
				parts = append(parts, tr.T("%s was deleted at revision %d", row.Key, v.Revision)+".")
			default:
				parts = append(parts, tr.T("%s at revision %d: %s", row.Key, v.Revision, v.Value)+".")
			}
		}
	}
	for i := range m.Watchers {
		parts = append(parts, m.Watchers[i].Name+": "+m.Watchers[i].Status()+".")
	}
	c.Text = strings.Join(parts, " ")
}

func (m *Model) store() topic.Store {
	return topic.Store{Member: m.Member, Keys: m.Keys, Revision: m.Revision}
}

func (m *Model) caption() say.Line {
	store, kind, last := m.store(), m.Last.Kind, &m.Last.Result
	switch {
	case m.Compacted < m.Preview && m.Preview <= m.Revision:
		return store.WouldCompact(m.Preview)
	case kind == OldRead && last.Revision < m.Compacted:
		return store.Unreadable(last)
	case kind != Other && last.Err != "":
		return last.Failure()
	case kind == OldRead && last.Revision <= m.Revision:
		return store.Read(last)
	case kind == Compaction && last.Revision <= m.Compacted:
		return store.Compacted(last.Revision)
	case kind == Deletion && last.Revision == m.Revision && m.Compacted < m.Revision:
		return store.Deleted(last)
	case kind == Write && last.Revision == m.Revision:
		return store.Written(last)
	}
	return store.Contents().Plain().With(m.Backlog.Gaps())
}
