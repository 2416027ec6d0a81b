package page

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/wire"
)

// forbidden reports whether the document around the page has switched a command off.
func (p *Page) forbidden(a wire.Action) bool {
	return a.Kind == wire.Do && p.host.Get("forbids").Truthy() && p.host.Call("forbids", a.Text).Bool()
}

// state is what the document around the page can ask for: times are in ms of the run.
func (p *Page) state() any {
	f := p.frame
	if f == nil {
		return nil
	}
	members := make([]any, len(f.Members))
	leader := ""
	for i := range f.Members {
		m := &f.Members[i]
		if m.Up && m.Name == strings.TrimSpace(m.Leader) {
			leader = m.Name
		}
		members[i] = map[string]any{"name": m.Name, "up": m.Up, "role": m.Role.String(), "term": m.Term,
			"commit": m.Commit, "revision": m.Revision}
	}
	marks := make([]any, len(f.Timeline.Marks))
	for i := range marks {
		m := &f.Timeline.Marks[i]
		marks[i] = map[string]any{"at": float64(m.At) / 1000, "text": markName(m)}
	}
	selected := ""
	if f.Why != nil {
		selected = f.Why.Subject.String()
	}
	return map[string]any{"at": float64(f.Playback.Now) / 1000, "end": float64(f.Playback.End) / 1000,
		"playing": f.Playback.Playing, "leader": leader, "summary": f.Summary, "members": members, "marks": marks,
		"selected": selected, "link": p.keeper.run.Link, "differs": f.Run.Replay == wire.ReplayDiffers}
}
