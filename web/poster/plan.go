package poster

import (
	"fmt"

	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/planner"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Plan simulates a plan such as "size=small", and returns the HTML that the planner's page shows for it.
func Plan(plan string) (verdict, result string, err error) {
	defer tr.Hold(nil)()
	sessions := engine.NewSessions(panels.Views())
	session := planner.Session{Tick: func(t wire.Tick) wire.Reply {
		reply, _ := sessions.Tick(0, t)
		return reply
	}}

	answer := session.Step(plan)
	if len(answer.Fields) == 0 {
		return "", "", fmt.Errorf("poster: cannot simulate the plan %q: %s", plan, answer.Verdict)
	}
	for answer.Percent < 100 {
		answer = session.Step("")
	}
	return h.HTML(session.Verdict), h.HTML(session.Result), nil
}
