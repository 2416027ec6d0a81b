package planner

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Answer takes one step for static/planner/planner.js, which describes the messages.
func (s *Session) Answer(page *remote.Page, request js.Value) {
	remote.UseLanguage(request)
	if po := request.Get("catalog"); !po.IsUndefined() {
		s.ask(wire.Action{Kind: wire.Language, Text: po.String()})
	}

	p := s.Step(request.Get("plan").String())
	reply := remote.Message{"done": p.Percent == 100, "csv": p.CSV}
	if p.Refused.Setting != "" {
		reply["done"] = true
		reply["refused"] = remote.Message{"key": p.Refused.Setting, "why": tr.T("Expected %s.", p.Refused.Want)}
	}
	if len(p.Fields) > 0 {
		var fields []any
		for _, f := range p.Fields {
			fields = append(fields, remote.Message{"key": f.Key, "value": f.Value, "automatic": f.Automatic})
		}
		reply["fields"] = fields
		reply["text"] = p.Text
	}

	page.Paint("plan-verdict", s.Verdict)
	page.Paint("plan-result", s.Result)
	page.Send(reply)
}
