package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/verdict"
	"github.com/etcdscope/etcdscope/web/wire"
)

// tellVerdict fills in the parts of a story that say how things stand.
func tellVerdict(s *wire.Story, v *verdict.Verdict) {
	lead := v.Lead()
	s.Outcome, s.Advice = lead.Text.Closed(), lead.Detail.Closed()

	if !v.IsRoutine || len(v.Findings) == 0 {
		s.Verdict.Headline = finding(v.Headline, 0)
	}
	for _, f := range v.Findings {
		s.Verdict.Findings = append(s.Verdict.Findings, finding(f.Line, f.Record))
	}
	s.Verdict.Repair = strings.TrimSpace(v.Repair.Text.String() + " " + v.Repair.Detail.String())

	if v.IsRoutine && len(v.Findings) == 0 && s.Advice == "" {
		s.Advice = tr.T("Write a key or crash a member to see how the cluster reacts.")
	}
}

func finding(line say.Line, record uint64) wire.Finding {
	return wire.Finding{Text: line.Text.String(), Detail: line.Detail.String(), Tone: line.Tone, Record: record}
}
