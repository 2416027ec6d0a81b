package kubectl

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// describe is kubectl describe (pkg/cmd/describe/describe.go). It asks for each object a second time, and shows events
// of a single one only.
func (p *Process) describe() {
	if len(p.line.Args) == 0 && len(p.line.List("filename")) == 0 {
		p.fail("You must specify the type of resource to describe. Use \"kubectl api-resources\" for a complete list of " +
			"supported resources.")
		return
	}
	list, alone, err := p.targets(choice{args: p.line.Args, bare: true, selected: p.line.Text("selector") != "",
		everybody: p.line.Bool("all-namespaces")})
	if err != nil {
		p.finish(err)
		return
	}
	p.fetch(list, func(p *Process, found []found) {
		items := allOf(found)
		switch {
		case alone && len(items) == 0 && len(p.line.Args) == 2 && hasReason(p.errs[0], kubeapi.NotFound):
			describeLike(p, list[0])
		case len(items) == 0 && len(p.errs) == 0:
			if p.line.Bool("all-namespaces") {
				p.complain("No resources found\n")
			} else {
				p.complain("No resources found in " + p.namespace + " namespace.\n")
			}
			p.finish()
		default:
			describeAll(p, items, "", p.line.Bool("show-events") && (p.line.Changed("show-events") ||
				len(items) == 1 && len(p.errs) == 0))
		}
	})
}

// describeLike describes the objects whose names begin as a name that there is not.
func describeLike(p *Process, t target) {
	prefix := t.name
	t.name = ""
	p.list(t, func(p *Process, f found, err error) {
		var like []item
		for _, i := range f.items {
			if strings.HasPrefix(i.name, prefix) {
				like = append(like, i)
			}
		}
		if len(like) == 0 {
			p.finish()
			return
		}
		p.errs = nil
		p.each(like, func(p *Process, i item, then func(p *Process, err error)) {
			describeOne(p, i, false, func(p *Process, text string, err error) {
				if err == nil {
					p.print(text + "\n")
				}
				then(p, err)
			})
		}, func(p *Process) { p.finish() })
	})
}

func describeAll(p *Process, items []item, before string, events bool) {
	if len(items) == 0 {
		p.finish()
		return
	}
	describeOne(p, items[0], events, func(p *Process, text string, err error) {
		if err != nil {
			p.addError(err)
		} else {
			p.print(before + text)
		}
		describeAll(p, items[1:], "\n\n", events)
	})
}

// describeOne asks for an object once more, and for what it owns, and returns its description.
func describeOne(p *Process, i item, events bool, then func(p *Process, text string, err error)) {
	p.ask(i.request(kubeapi.Get), func(p *Process, r *kubeapi.Response, err error) {
		if err != nil {
			then(p, "", err)
			return
		}
		current := itemOf(r.Object)
		p.fetchOwned(current, func(p *Process, owned []json.Value, err error) {
			if err != nil {
				then(p, "", err)
				return
			}
			text, hasEvents := description(p, current, owned)
			if !events || !hasEvents {
				then(p, tabbed(text), nil)
				return
			}
			p.fetchEvents(current, func(p *Process, list []json.Value) { then(p, describeEvents(p.now, text, list), nil) })
		})
	})
}
