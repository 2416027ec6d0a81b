package verdict

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// backoff explains why healing the network has had no effect yet. It names the link that stays silent longest.
func (j *judge) backoff() []Finding {
	var last claim.Silenced
	for i := range j.w.Members() {
		for k := range j.w.Members() {
			from, to := sim.Member(i+1), sim.Member(k+1)
			if until, awaits := j.w.AwaitsTCP(from, to); awaits && until-j.w.Now() > last.For {
				last = claim.Silenced{From: from, To: to, For: until - j.w.Now()}
			}
		}
	}
	if last.For == 0 {
		return nil
	}

	line := say.That(last, "The network works again, but %v can't reach %v yet", last.From, last.To).Warn().
		With(say.That(last, "TCP doesn't know that the fault is over. It tries again in %v.", say.Span(last.For)))
	return []Finding{{Line: line, isLatest: true}}
}
