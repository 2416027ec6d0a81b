package inspect

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// CrashLeader returns the button that crashes the leader.
func CrashLeader(f *wire.Frame) action.Control {
	c := action.Control{Label: tr.T("Crash leader"), Action: Play("crash leader"), Disabled: true}
	if leader := Leader(f); leader != nil {
		c.Action, c.Disabled = Play("crash "+leader.Name), false
	}
	return c
}

// Repairs returns the commands that end the faults of disks, clocks, processes and watches. It does not bring back
// a member that has lost its data.
func Repairs(w *world.World, now *status.Status) []string {
	lines := now.Revivals()
	for i := range w.Members() {
		if h := sim.Member(i + 1); w.Drift(h) != 0 {
			lines = append(lines, "drift "+h.String()+" 0%")
		}
	}
	for _, c := range w.Clients() {
		if slices.ContainsFunc(w.Console().Controllers(c.Host),
			func(x *console.Controller) bool { return x.Link != console.LinkOK }) {
			lines = append(lines, "controller mend --client "+c.Host.String())
		}
	}
	return append(lines, lostWatches(w)...)
}

// lostWatches returns the commands of the watches that ended because their member had no leader. Each starts again at
// the leader, so they have to wait until there is one.
func lostWatches(w *world.World) (lines []string) {
	for _, c := range w.Clients() {
		all := c.Watches()
		if w.Leader() == nil || len(all) == 0 || !strings.HasSuffix(all[len(all)-1].Err, "no leader") {
			continue
		}
		for _, done := range slices.Backward(w.Commanded()) {
			if watch, is := done.Command.(script.Watch); is && cmp.Or(string(watch.Client), "c1") == c.Host.String() {
				watch.Endpoint = script.Name(Host(w, w.Leader()).String())
				if next := all[len(all)-1].Next; next >= w.Leader().Store().CompactRevision() {
					watch.Rev = next // so that it misses nothing
				}
				lines = append(lines, watch.String())
				break
			}
		}
	}
	return lines
}

// RepairAll returns the button that repairs the network, and then runs Repairs.
func RepairAll(f *wire.Frame, repairs []string) action.Control {
	var lines []string
	add := func(needed bool, line string) {
		if needed && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	add(len(f.Links) > 0, "heal")
	for _, way := range f.Slow {
		peers := MemberNumber(way.From) > 0 && MemberNumber(way.To) > 0
		add(peers, "latency all default")
		add(!peers, "latency "+way.From+" > "+way.To+" default")
	}
	lines = append(lines, repairs...)
	return action.Control{Label: tr.T("Repair all"), Action: Play(lines...), Disabled: lines == nil, Pinned: true}
}

// StartByHand returns the control for a member that only an etcd command line can start.
func StartByHand(name string) action.Control {
	return action.Control{Label: tr.T("Start %s in the console", name), Action: action.OpenTerminal}
}

// UnstartedMenu returns the menu of such a member.
func UnstartedMenu(name string) action.Menu {
	return action.Menu{Title: name, Items: []action.Control{StartByHand(name)}}
}
