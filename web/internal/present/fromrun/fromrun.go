// Package fromrun turns a run into a walkthrough that reads as if a person had written it.
//
// A run has its commands at exact instants, and a person would write "crash n2" and let it play out. But any change in
// timing changes the latencies and the timeouts that are drawn, and so who wins the next election. Each wording is
// therefore played and compared with the original after every command. The first that matches is taken:
//
//  1. A new run with the same first leader, for each of several seeds. Commands play out, or get a round wait.
//  2. The original run, with its times rounded less and less.
//
// Reading order: original.go, state.go, wording.go, plans.go.
package fromrun

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/link"
)

// Stage plays figure scripts. web/figure implements it.
type Stage interface {
	Start(setup string) error
	Play(lines string) error
	Undo() // takes back the last Play, even one that failed
	World() *world.World

	// Caption plays a whole walkthrough, and returns it with a caption for each step.
	Caption(script string) (string, error)
}

// Limits in simulated events, which keep the wait to some seconds.
const (
	runTurnsMost    = 2_000_000
	searchTurnsMost = 500_000
)

// Walkthrough retells a run up to the moment of its link.
func Walkthrough(l link.Run, stage Stage) (string, error) {
	o, err := replay(l)
	if err != nil {
		return "", err
	}

	s := search{original: o, stage: stage}
	for _, p := range o.plans() {
		if p.isLoose && s.turns > searchTurnsMost {
			continue
		}
		chosen, matches := s.follow(p)
		if !matches {
			continue
		}
		if text, err := stage.Caption(o.write(p, chosen)); err == nil {
			return text, nil
		}
	}
	return s.exactly(), nil
}

func tooLong() error {
	return msg.Errorf("This run is too long for a walkthrough. Rewind it to an earlier moment, or use less load.")
}

type search struct {
	*original
	stage Stage
	turns uint64 // that it has simulated
}

// follow returns the first wording of each action that ends as the original did.
func (s *search) follow(p plan) (chosen []string, matches bool) {
	if s.stage.Start(p.setup) != nil {
		return nil, false
	}
	s.turns += s.stage.World().Turn()
	if leaderOf(s.stage.World()) != s.firstLeader {
		return nil, false
	}

	for _, a := range s.actions {
		wordings := p.wordings(a)
		i := slices.IndexFunc(wordings, func(lines string) bool { return s.try(lines, a) })
		if i < 0 {
			return nil, false
		}
		chosen = append(chosen, wordings[i])
	}
	return chosen, true
}

// try plays some lines, and takes them back unless they end as an action did.
func (s *search) try(lines string, a *action) bool {
	turn := s.stage.World().Turn()
	printed := s.stage.World().Console().Printed().Len()
	err := s.stage.Play(lines)
	s.turns += s.stage.World().Turn() - turn

	w := s.stage.World()
	if err == nil && a.allowsNext(w) && (a.isOpenEnded() || s.stateOf(w, printed) == a.result) {
		return true
	}
	s.stage.Undo()
	return false
}

// exactly keeps the run's own times. It returns all commands even if they go wrong, which the editor then marks.
func (s *search) exactly() string {
	p := s.timedPlan(1)
	p.comment = tr.T("These times are exact, because rounding them changes what happens.")
	chosen, matches := s.follow(p)
	if !matches {
		p.comment = tr.T("This does not end quite as the original run did. Check each step.")
		for _, a := range s.actions {
			chosen = append(chosen, p.wordings(a)[0])
		}
	}

	text := s.write(p, chosen)
	if captioned, err := s.stage.Caption(text); err == nil {
		return captioned
	}
	return text
}

// write returns the walkthrough without captions.
func (o *original) write(p plan, chosen []string) string {
	var lines []string
	if p.comment != "" {
		lines = append(lines, "# "+p.comment)
	}
	if len(o.actions) > controls.Most {
		lines = append(lines, "# "+tr.T("A walkthrough has at most %d steps, so some commands share one.", controls.Most))
	}
	for _, command := range o.mistyped {
		lines = append(lines, "# "+tr.T("Left out, because it only printed a message: %s", command))
	}
	lines = append(lines, "view "+cmp.Or(registry.Find(o.view), &registry.All[0]).ID)
	if p.setup != "" {
		lines = append(lines, p.setup)
	}

	ends := o.stepEnds()
	for i, a := range o.actions {
		if i == 0 || slices.Contains(ends, o.actions[i-1]) {
			lines = append(lines, "", "step "+a.label)
		}
		lines = append(lines, chosen[i])
	}
	if len(o.actions) == 0 {
		lines = append(lines, "", "step "+tr.T("New step"))
	}
	return strings.Join(lines, "\n") + "\n"
}

// stepEnds returns the actions after which a new step begins. If there are too many, the longest pauses decide.
func (o *original) stepEnds() []*action {
	ends := slices.Clone(o.actions[:max(len(o.actions)-1, 0)])
	order.Stable(ends, func(a, b *action) int { return cmp.Compare(b.span(), a.span()) })
	return ends[:min(len(ends), controls.Most-1)]
}
