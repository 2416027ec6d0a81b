package kubectl

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/text"
)

// watch prints what is there, and then what happens to it. A watch of a list begins at the list's version; one of an
// object begins at any, and its first event is not printed, as that is the object again.
func (p *Process) watch(list []target) {
	p.fetch(list, func(p *Process, all []found) {
		if len(all) == 0 {
			p.finish()
			return
		}
		if len(all) > 1 {
			if begin(p, found{target: all[0].target, items: allOf(all)}) {
				p.fail("you may only watch a single resource or type of resource at a time")
			}
			return
		}
		f := all[0]
		if slices.ContainsFunc(f.items, func(i item) bool { return p.isMirror(i.target) }) {
			p.refuse("watching etcd's static pods", "To see their state now, run the same command without --watch.")
			return
		}
		if !p.line.Bool("watch-only") && !begin(p, f) {
			return
		}
		r := f.request(kubeapi.Watch)
		r.ResourceVersion = text.Decimal(f.version)
		r.Labels, r.Fields = p.line.Text("selector"), p.line.Text("field-selector")
		if f.name != "" {
			r.Name, r.ResourceVersion, r.Fields = "", "0", "metadata.name="+f.name
		}
		stream(p, r, f.name != "")
	})
}

// begin prints what is there: a table at once, all else one by one.
func begin(p *Process, f found) (ok bool) {
	if p.printsTable() {
		if len(f.items) > 0 {
			l := p.layout()
			p.add(&p.table, &l, f.resource, kubeapi.Added.String(), objects(f.items)...)
		}
		return true
	}
	for _, i := range f.items {
		if !p.event(f.resource, kubeapi.Added, i.object) {
			return false
		}
	}
	return true
}

// stream opens the watch and prints its events, but the first if that is to be left out.
func stream(p *Process, r kubeapi.Request, silent bool) {
	p.openWatch(r)
	p.next = func(p *Process, e event) { events(p, r.Type(), silent, e) }
}

// openWatch sends a watch request. The process is woken when --request-timeout ends it.
func (p *Process) openWatch(r kubeapi.Request) {
	if p.out.Request = &r; p.timeout > 0 {
		p.out.Wake = p.now + p.timeout
	}
}

func events(p *Process, r kubeapi.Type, silent bool, e event) {
	switch {
	case e.response != nil && e.response.Status != nil && e.response.Code != 0:
		p.finish(&statusError{status: e.response.Status, message: e.response.Status.Message})
		return
	case e.frame == nil: // it broke or timed out: kubectl prints nothing
		p.finish()
		return
	}
	for i := range e.frame.Events {
		if x := &e.frame.Events[i]; !silent && !show(p, r, x) {
			return
		}
		silent = false
	}
	if e.frame.End {
		p.finish()
		return
	}
	p.next = func(p *Process, e event) { events(p, r, silent, e) }
}

// show prints an event. ok is false if the process has ended.
func show(p *Process, r kubeapi.Type, e *kubeapi.Event) (ok bool) {
	if e.Type != kubeapi.Error || !p.printsTable() {
		return p.event(r, e.Type, e.JSONOf(r).Get("object"))
	}
	rows := [][]string{{"STATUS", "REASON", "MESSAGE"}, {"Failure", string(e.Status.Reason), e.Status.Message}}
	p.print(p.table.write(rows))
	return true
}

// event prints an object as the line wants it.
func (p *Process) event(r kubeapi.Type, t kubeapi.EventType, o json.Value) (ok bool) {
	l := p.layout()
	output, _ := p.output()
	switch {
	case p.printsTable():
		p.add(&p.table, &l, r, t.String(), o)
		return true
	case output == "name":
		p.print(kindOf(r) + "/" + o.Get("metadata", "name").Text + "\n")
		return true
	case output == "yaml" && p.table.resource != (kubeapi.Type{}):
		p.print("---\n")
	}
	p.table.resource = r
	if !p.line.Bool("show-managed-fields") {
		o = unmanaged(o)
	}
	if l.events {
		o = json.Object([]string{"type", "object"}, json.String(t.String()), o.Sorted())
		if output == "json" {
			p.print(unhtml(o.Compact()) + "\n")
			return true
		}
	}
	text, ok := p.format(o.Sorted())
	p.print(text)
	return ok
}
