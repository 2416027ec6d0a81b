package audit

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// loggedWarnings returns the warnings and errors in a member's log, or with host 0 in every log.
func loggedWarnings(w *world.World, host sim.Host) (lines []*etcd.LogLine) {
	for i := range w.Members() {
		if host != 0 && host != sim.Member(i+1) {
			continue
		}
		log := w.LogOf(sim.Member(i + 1))
		for k := log.First(); k < log.Len(); k++ {
			if log.Ref(k).Kind.Level() > etcd.LogInfo {
				lines = append(lines, log.Ref(k))
			}
		}
	}
	return lines
}

func topWarning(m *moment, c claim.TopWarning) error {
	lines, scores := loggedWarnings(m.World, c.Member), map[etcd.LogKind]int64{}
	var best int64
	for _, line := range lines {
		if c.Latest {
			scores[line.Kind] = max(scores[line.Kind], int64(line.At))
		} else {
			scores[line.Kind]++
		}
		best = max(best, scores[line.Kind])
	}
	isTop := func(line *etcd.LogLine) bool {
		return scores[line.Kind] == best && strings.HasPrefix(line.Message, c.Message)
	}
	return unless(slices.ContainsFunc(lines, isTop), "the kinds of warning score %v", scores)
}

// activeAlerts takes the monitor's word, because the alerts are its output rather than a conclusion about the run.
func activeAlerts(w *world.World) []monitor.AlertState {
	return w.Observer().Alerts(w.Now(), w.Members())
}

func alertActive(m *moment, c claim.AlertActive) error {
	isIt := func(a monitor.AlertState) bool {
		return a.Name == c.Name && a.Member == c.Member && a.Since+a.For == c.Due && c.Firing == (m.Now() >= c.Due)
	}
	return unless(slices.ContainsFunc(activeAlerts(m.World), isIt), "no such alert is active")
}

func countingAlerts(is func(monitor.AlertState) bool) func(subject) int64 {
	return func(s subject) (n int64) {
		for _, a := range activeAlerts(s.w) {
			n += bit(is(a))
		}
		return n
	}
}

// putRate takes the monitor's word too.
func putRate(s subject) int64 {
	for _, series := range s.w.Observer().Monitor().Series(s.host, s.Quota()) {
		if n := len(series.Points); series.Metric == "etcd_mvcc_put_total" && n > 0 {
			return (series.Points[n-1].Value + 500) / 1000
		}
	}
	return -1
}

func init() {
	register(topWarning)
	register(alertActive)
	register(func(m *moment, c claim.LastCommand) error {
		exit, _ := m.Console().Exit(sim.Client(1))
		output, _ := m.Console().Output(sim.Client(1))
		return unless(c.Succeeded == (exit == "0") && strings.Contains(output, c.Printed), "exit %q: %.200s", exit, output)
	})
	ofRun[claim.LoggedWarnings] = func(s subject) int64 { return int64(len(loggedWarnings(s.w, s.host))) }
	ofRun[claim.SinceWarning] = func(s subject) int64 {
		var last sim.Time
		for _, line := range loggedWarnings(s.w, s.host) {
			last = max(last, line.At)
		}
		return int64(s.w.Now() - last)
	}
	ofMachine[claim.PutRate] = putRate
	ofRun[claim.FiringAlerts] = countingAlerts(func(a monitor.AlertState) bool { return a.Firing })
	ofRun[claim.PendingAlerts] = countingAlerts(func(a monitor.AlertState) bool { return !a.Firing })
	ofRun[claim.CurrentAlerts] = countingAlerts(func(a monitor.AlertState) bool { return !a.Past })
}
