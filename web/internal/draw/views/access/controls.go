package access

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

const (
	exampleUser     = "shop"
	examplePassword = "fern"
)

const exampleSetup = `shell 'for key in /billing/plan /config/image /orders/1 /orders/2; do etcdctl put $key v1; done'
shell 'etcdctl user add root:tulip; etcdctl user add shop:fern; etcdctl role add app'
shell 'etcdctl role grant-permission app read /config/ --prefix'
shell 'etcdctl role grant-permission app readwrite /orders/ --prefix'
shell 'etcdctl user grant-role shop app; etcdctl role add root; etcdctl user grant-role root root'
shell 'etcdctl auth enable'`

func startExample() action.Control {
	return action.Control{Label: tr.T("Start a new run with users"),
		Action: inspect.Play("config members=3", "run until leader", exampleSetup)}
}

func (m *Model) controls() []action.Control {
	if len(m.Users) == 0 {
		return []action.Control{startExample()}
	}
	anonymous := action.Control{Label: tr.T("Read without a user"), Action: inspect.Play("get /config/image")}
	if !m.IsExample {
		return []action.Control{anonymous}
	}

	const login = " --user " + exampleUser + ":" + examplePassword
	var requests []action.Control
	for _, line := range []string{"put /orders/3 v1", "put /config/image v2", "get /config/ --prefix", "get / --prefix"} {
		requests = append(requests, action.Control{Label: line, Action: inspect.Play(line + login)})
	}
	return []action.Control{
		{Label: tr.T("As shop…"), Action: action.Menu{Title: tr.T("Run etcdctl"), Items: requests}},
		anonymous,
		{Label: tr.T("Use a wrong password"), Action: inspect.Play("get /config/image --user " + exampleUser + ":moss")},
	}
}
