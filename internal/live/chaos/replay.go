package chaos

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
)

// maxEpisodes keeps a script short. Whatever makes a program fail is usually among the last few faults that it met.
const maxEpisodes = 3

// Script returns a script with the faults that have probably led to a run's suspicions, or else to its failure. They
// come as long after the program's first request as they did. It returns "" if no fault can be to blame.
func (r *Run) Script(cfg config.Config, f *evidence.Findings, hasFailed bool) string {
	suspects := r.suspects(f, hasFailed)
	if len(suspects) == 0 {
		return ""
	}

	var b strings.Builder
	b.WriteString("config")
	for _, p := range cfg.Pairs() {
		b.WriteString(" " + p.Key + "=" + script.Word(p.Value))
	}
	fmt.Fprintf(&b, "\nrun until %[1]v.acknowledged > 0 or %[1]v.watching > 0 within 5m\n", r.Start.Client)

	const step = 10 * sim.Millisecond
	now := r.Start.At
	for _, e := range suspects {
		fmt.Fprintf(&b, "run %v\n%s\n", max((e.At-now)/step, 1)*step, strings.Join(e.Lines, "\n"))
		now = e.At + e.lasts
	}
	return b.String()
}

func (r *Run) suspects(f *evidence.Findings, hasFailed bool) (list []Episode) {
	hasFailed = hasFailed && len(f.Suspicions) == 0 // A suspicion points at one fault, whereas a failure does not.
	for _, e := range r.Episodes {
		isOwn := func(fault evidence.Fault) bool { return fault.Begin <= e.At+e.lasts+sim.Second && fault.End >= e.At }
		hasTouched := slices.ContainsFunc(f.Faults, func(fault evidence.Fault) bool {
			return isOwn(fault) && len(fault.Effects) > 0
		})
		isBlamed := slices.ContainsFunc(f.Suspicions, func(s evidence.Suspicion) bool {
			return s.Fault >= 0 && isOwn(f.Faults[s.Fault])
		})
		if isBlamed || hasFailed && hasTouched {
			list = append(list, e)
		}
	}
	if hasFailed {
		return list[max(len(list)-maxEpisodes, 0):]
	}
	return list[:min(len(list), maxEpisodes)]
}
