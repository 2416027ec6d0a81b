package timeline

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
)

// networkState names the links between members that are cut, or else the slowest.
func networkState(w *world.World) state {
	var links []string
	cuts := make([]int, len(w.Members()))
	for i := range w.Members() {
		for k := range i {
			if a, b := sim.Member(k+1), sim.Member(i+1); !inspect.Linked(w, a, b) {
				links = append(links, a.String()+"–"+b.String())
				cuts[k]++
				cuts[i]++
			}
		}
	}
	if links == nil {
		return slowestLinks(w)
	}
	if i := slices.Index(cuts, len(links)); i >= 0 && len(links) == len(cuts)-1 && len(cuts) > 2 {
		name := sim.Member(i + 1).String()
		others := strings.NewReplacer(name+"–", "", "–"+name, "").Replace(strings.Join(links, ", "))
		return state{phase: isolated, text: name, next: others}
	}
	return state{phase: cut, text: strings.Join(links, ", ")}
}

// isCutOff reports whether cut links keep a member from a quorum.
func isCutOff(w *world.World, m *etcd.Member) bool {
	voters, self, reached := m.Conf().Voters, inspect.Host(w, m), 0
	for _, id := range voters {
		if other := sim.Member(id.Machine()); other == self || inspect.Linked(w, self, other) {
			reached++
		}
	}
	return reached < inspect.Quorum(len(voters))
}

func slowestLinks(w *world.World) (s state) {
	slowest, all := 0, len(w.Members())*(len(w.Members())-1)/2
	for i := range w.Members() {
		for k := range i {
			a, b := sim.Member(k+1), sim.Member(i+1)
			switch delay := int64(max(w.Network().Takes(a, b), w.Network().Takes(b, a))); {
			case delay < int64(noticeable):
			case delay > s.number:
				s = state{phase: delayed, text: a.String() + "–" + b.String(), number: delay}
				slowest = 1
			case delay == s.number:
				s.text += ", " + a.String() + "–" + b.String()
				slowest++
			}
		}
	}
	if slowest == all && all > 1 {
		s.phase = congested
	}
	return s
}

// onlyLink returns the link that all faults of a network lane are on, or "".
func (l *lane) onlyLink() (link string) {
	for _, x := range l.spans {
		if x.phase == nothing {
			continue
		}
		if x.phase == isolated || strings.Contains(x.text, ",") || link != "" && x.text != link {
			return ""
		}
		link = x.text
	}
	return link
}
