package topic

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// NoWarnings is for the log of a member, or with 0 for all logs, if there is no warning in it.
func NoWarnings(member sim.Host) say.Line {
	return say.That(claim.Is(member, claim.LoggedWarnings, 0), "There are no warnings in the log.").Plain()
}

// Warning is the most frequent kind of warning in a log, or the latest if none has been repeated.
type Warning struct {
	Member     sim.Host // 0 for all logs
	Kind       etcd.LogKind
	Headline   string // the beginning of its message
	IsRepeated bool
	Quiet      sim.Time // since the last warning of any kind
}

// Line names the warning, and explains it unless it is long past.
func (w Warning) Line() say.Line {
	const longPast = 10 * sim.Second
	top := claim.TopWarning{Member: w.Member, Message: w.Headline, Latest: !w.IsRepeated}
	var named say.Sentence
	if w.IsRepeated {
		named = say.That(top, "The most frequent warning is “%s”.", w.Headline)
	} else {
		named = say.That(top, "The latest warning is “%s”.", w.Headline)
	}
	if w.Quiet >= longPast {
		return say.That(claim.Is(w.Member, claim.SinceWarning, w.Quiet), "There has been no warning for %s.",
			say.Span(w.Quiet)).Plain().With(named)
	}
	return named.Plain().With(say.Quote(top, strings.SplitAfter(tr.Of(w.Kind.Explanation()), ". ")[0]))
}
