package picture

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// drawUnstarted stands in for every view until the first member has been started.
func drawUnstarted(c *Canvas) {
	one := action.Control{Label: tr.T("Start one member"), Action: action.Type{Line: action.OneMember}}
	three := action.Control{Label: tr.T("Start three members"), Action: action.Type{Line: action.ThreeMembers}}
	explanation := tr.T("Type etcd in the console to start one, or paste the commands from your tutorial.")
	if c.Figure != nil {
		explanation = tr.T("etcd is installed, and nothing is running.")
	}
	c.Invitation(c.Area, tr.T("No members yet"), explanation, one)
	c.Controls = []action.Control{one, three}
}
