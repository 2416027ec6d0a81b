package kubectl

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// componentNames returns the names in arguments such as "cs etcd-0". ok is false if they are about another resource.
func componentNames(args []string) (names []string, ok bool) {
	for i, arg := range args {
		kind, name, slash := strings.Cut(arg, "/")
		switch t, _ := absentByName(kind); {
		case i > 0 && !slash:
			names = append(names, arg)
		case t.kind != "ComponentStatus":
			return nil, false
		case slash:
			names = append(names, name)
		}
	}
	return names, len(args) > 0
}

// getComponents is kubectl get componentstatuses. The API server probes etcd for it as it does for /livez/etcd.
func (p *Process) getComponents(names []string) {
	for flag := range strings.FieldsSeq("watch watch-only selector field-selector label-columns show-labels show-kind " +
		"subresource sort-by") {
		if p.line.Changed(flag) {
			p.refuse("kubectl get componentstatuses --"+flag, "Leave the flag out.")
			return
		}
	}
	p.ask(kubeapi.Request{Name: "/livez/etcd"}, func(p *Process, _ *kubeapi.Response, err error) {
		if err != nil && !hasReason(err, kubeapi.InternalError) {
			p.finish(err)
			return
		}
		p.warn([]string{"v1 ComponentStatus is deprecated in v1.19+"})
		etcd := healthy
		if err != nil {
			etcd = json.Fill(`"error":$,"status":"False"`, strings.TrimPrefix(err.Error(), "internal server error: "))
		}
		all := []json.Value{component("scheduler", probe(p.controlPlane.Scheduler, "10259")),
			component("controller-manager", probe(p.controlPlane.ControllerManager, "10257")), component("etcd-0", etcd)}
		p.printComponents(p.chooseComponents(all, names), len(names) == 1)
	})
}

// healthy has the fields of a healthy component's condition.
const healthy = `"message":"ok","status":"True"`

// probe returns the fields of the condition of a component that listens on a port if it is running.
func probe(running bool, port string) string {
	if running {
		return healthy
	}
	address := "127.0.0.1:" + port
	return json.Fill(`"message":$,"status":"False"`,
		`Get "https://`+address+`/healthz": dial tcp `+address+": connect: connection refused")
}

func component(name, condition string) json.Value {
	return json.Filled(`{"apiVersion":"v1","conditions":[{#,"type":"Healthy"}],"kind":"ComponentStatus",`+
		`"metadata":{"name":$}}`, condition, name)
}

func (p *Process) chooseComponents(all []json.Value, names []string) (chosen []json.Value) {
	if len(names) == 0 {
		return all
	}
	for _, name := range names {
		if i := slices.IndexFunc(all, func(c json.Value) bool { return c.Get("metadata", "name").Text == name }); i >= 0 {
			chosen = append(chosen, all[i])
		} else if !p.line.Bool("ignore-not-found") {
			p.addError(errorFor(&kubeapi.Status{Code: 404, Reason: kubeapi.NotFound,
				Message: "componentstatus " + strconv.Quote(name) + " not found"}))
		}
	}
	return chosen
}

func (p *Process) printComponents(list []json.Value, alone bool) {
	if !p.printsTable() {
		p.printObjects(list, alone)
		return
	}
	var rows [][]string
	if len(list) > 0 && !p.line.Bool("no-headers") {
		rows = append(rows, []string{"NAME", "STATUS", "MESSAGE", "ERROR"})
	}
	for _, c := range list {
		condition, status := c.Get("conditions").List[0], "Unhealthy"
		if condition.Get("status").Text == "True" {
			status = "Healthy"
		}
		rows = append(rows, []string{c.Get("metadata", "name").Text, status, condition.Get("message").Text,
			condition.Get("error").Text})
	}
	p.print(new(table).write(rows))
	p.finish()
}
