package kubectl

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Events, as kubectl get, kubectl describe and kubectl events print them.

// eventSummary is what the printers need of an Event. The two Event APIs keep these values in different fields.
type eventSummary struct {
	kind, reason, message string
	object                json.Value
	component, host       string
	first, last           string // timestamps
	count                 string
}

func summarize(o json.Value) eventSummary {
	first := cmp.Or(o.Get("firstTimestamp").Text, o.Get("eventTime").Text)
	return eventSummary{kind: o.Get("type").Text, reason: o.Get("reason").Text,
		message: strings.TrimSpace(o.Get("message").Text), object: o.Get("involvedObject"),
		component: cmp.Or(o.Get("source", "component").Text, o.Get("reportingComponent").Text),
		host:      cmp.Or(o.Get("source", "host").Text, o.Get("reportingInstance").Text),
		first:     first, last: cmp.Or(o.Get("series", "lastObservedTime").Text, o.Get("lastTimestamp").Text, first),
		count: cmp.Or(o.Get("series", "count").Text, o.Get("count").Text, "1")}
}

// interval says when an Event occurred: "5s", or "5s (x3 over 2m)".
func (e *eventSummary) interval(now sim.Time) string {
	if e.count == "1" || e.count == "0" {
		return since(now, e.first)
	}
	return since(now, e.last) + " (x" + e.count + " over " + since(now, e.first) + ")"
}

func sortByLastSeen(list []json.Value) {
	order.Stable(list, func(a, b json.Value) int { return strings.Compare(summarize(a).last, summarize(b).last) })
}

// eventColumns is the table of kubectl get events, whose wide form has its extra columns in the middle.
func eventColumns(wide bool) (heads []string, row cells) {
	heads = []string{"LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"}
	if wide {
		const beforeMessage = 4
		heads = append(heads[:beforeMessage], "SUBOBJECT", "SOURCE", "MESSAGE", "FIRST SEEN", "COUNT", "NAME")
	}
	return heads, func(now sim.Time, o json.Value) []string {
		e := summarize(o)
		list := []string{since(now, e.last), e.kind, e.reason,
			strings.TrimSuffix(strings.ToLower(e.object.Get("kind").Text)+"/"+e.object.Get("name").Text, "/")}
		if !wide {
			return append(list, e.message)
		}
		return append(list, e.object.Get("fieldPath").Text, strings.TrimSuffix(e.component+", "+e.host, ", "), e.message,
			since(now, e.first), e.count, o.Get("metadata", "name").Text)
	}
}

// fetchEvents lists the Events of an object for kubectl describe. It sends no request in a run that has none.
func (p *Process) fetchEvents(i item, then func(p *Process, events []json.Value)) {
	if !p.controlPlane.InUse.Has(kubeapi.Events) {
		then(p, nil)
		return
	}
	r := kubeapi.Request{Verb: kubeapi.List, Resource: kubeapi.Events, Namespace: i.namespace}
	r.Limit, r.Fields = p.line.Number("chunk-size"), "involvedObject.kind="+i.resource.Names().Kind+
		",involvedObject.name="+i.name
	uid := i.object.Get("metadata", "uid").Text
	p.pages(r, nil, func(p *Process, f found, _ error) { // the real one ignores this error too
		then(p, slices.DeleteFunc(objects(f.items), func(o json.Value) bool {
			// An Event with another UID is about another object that had the same name.
			return cmp.Or(o.Get("involvedObject", "uid").Text, uid) != uid
		}))
	})
}

// describeEvents ends a description with its object's Events. If there are any, their table is aligned on its own.
func describeEvents(now sim.Time, description string, list []json.Value) string {
	if len(list) == 0 {
		return tabbed(description + "Events:\t" + none + "\n")
	}
	sortByLastSeen(list)
	var b strings.Builder
	b.WriteString("Events:\n  Type\tReason\tAge\tFrom\tMessage\n  ----\t------\t----\t----\t-------\n")
	for _, o := range list {
		e := summarize(o)
		if path := e.object.Get("fieldPath").Text; path != "" {
			e.message = path + ": " + e.message
		}
		b.WriteString("  " + e.kind + "\t" + e.reason + "\t" + e.interval(now) + "\t" + e.component + "\t" + e.message + "\n")
	}
	return tabbed(description) + tabbed(b.String())
}

// listEvents is kubectl events (pkg/cmd/events/events.go).
func (p *Process) listEvents() {
	r := kubeapi.Request{Verb: kubeapi.List, Resource: kubeapi.Events, Namespace: p.namespace}
	r.Limit = p.line.Number("chunk-size")
	if p.line.Bool("all-namespaces") {
		r.Namespace = ""
	}
	if object := p.line.Text("for"); object != "" {
		kind, name, isPair := strings.Cut(object, "/")
		t, err := p.typeNamed(kind)
		if !isPair {
			err = textError("--for must be in resource/name form")
		}
		if err != nil {
			p.finish(err)
			return
		}
		r.Fields = "involvedObject.kind=" + t.Names().Kind + ",involvedObject.name=" + name
	}
	var kinds []string
	for _, kind := range p.line.List("types") {
		kind = strings.ToLower(kind)
		kinds = append(kinds, kind)
		if kind != "normal" && kind != "warning" {
			p.fail("valid --types are Normal or Warning")
			return
		}
	}
	p.pages(r, nil, func(p *Process, f found, err error) {
		if err != nil {
			p.finish(err)
			return
		}
		p.printEvents(slices.DeleteFunc(objects(f.items), func(o json.Value) bool {
			return len(kinds) > 0 && !slices.Contains(kinds, strings.ToLower(o.Get("type").Text))
		}))
	})
}

func (p *Process) printEvents(list []json.Value) {
	all := p.line.Bool("all-namespaces")
	sortByLastSeen(list)
	switch {
	case len(list) == 0 && all:
		p.complain("No events found.\n")
	case len(list) == 0:
		p.complain("No events found in " + p.namespace + " namespace.\n")
	case !p.printsTable():
		p.printObjects(list, false)
		return
	default:
		rows := [][]string{{"NAMESPACE", "LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"}}
		if p.line.Bool("no-headers") {
			rows = nil
		}
		for _, o := range list {
			e := summarize(o)
			rows = append(rows, []string{o.Get("metadata", "namespace").Text, e.interval(p.now), e.kind, e.reason,
				e.object.Get("kind").Text + "/" + e.object.Get("name").Text, e.message})
		}
		// Only a list of all namespaces has the first column.
		for i := 0; i < len(rows) && !all; i++ {
			rows[i] = rows[i][1:]
		}
		p.print(new(table).write(rows))
	}
	if len(list) == 0 {
		p.explainAbsence(kubeapi.Events)
	}
	p.finish()
}

// explainAbsence says how to get Events or Nodes, if components are running that would write them on a real cluster.
func (p *Process) explainAbsence(r kubeapi.Resource) {
	switch {
	case !p.controlPlane.Unreported.Has(r):
	case r == kubeapi.Events:
		p.complain("etcdscope: to have the scheduler and kubelets write Events, run: controlplane start\n")
	case r == kubeapi.Nodes:
		p.complain("etcdscope: to have kubelets register their Nodes, run: controlplane start\n")
	}
}
