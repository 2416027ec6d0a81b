package kubectl

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// item is an object that a command is about.
type item struct {
	target
	source string     // where its text is from: STDIN; "": it is named on the line
	object json.Value // null: it has not been fetched
	wrong  error      // its text is no object
}

func itemOf(o *kubeapi.Object) item {
	return item{target: target{o.Type(), o.Namespace, o.Name}, object: o.JSON()}
}

// label is what messages call an object: pod/web, deployment.apps/web.
func (t target) label() string { return kindOf(t.resource) + "/" + t.name }

func kindOf(t kubeapi.Type) string { return strings.ToLower(strategy.About(t).Kind()) }

func (t target) request(v kubeapi.Verb) kubeapi.Request {
	return kubeapi.Request{Verb: v, Resource: t.resource.Resource, Custom: t.resource.Custom, Namespace: t.namespace,
		Name: t.name}
}

// found is what a list or a get has brought: objects of one target, with the version that a watch may begin at.
type found struct {
	target
	items   []item
	version int64
}

// fetch asks for all targets, one after the other. Errors are kept until the end.
func (p *Process) fetch(list []target, then func(p *Process, all []found)) {
	p.fetchMore(list, nil, then)
}

func (p *Process) fetchMore(list []target, all []found, then func(p *Process, all []found)) {
	if len(list) == 0 {
		then(p, all)
		return
	}
	more := func(p *Process, f found, err error) {
		sum := all
		if err == nil {
			sum = append(all[:len(all):len(all)], f)
		} else if !hasReason(err, kubeapi.NotFound) || !p.line.Bool("ignore-not-found") {
			p.addError(err)
		}
		p.fetchMore(list[1:], sum, then)
	}
	if list[0].name != "" {
		get := list[0].request(kubeapi.Get)
		get.Sub = p.line.Text("subresource")
		p.ask(get, func(p *Process, r *kubeapi.Response, err error) {
			if err != nil {
				more(p, found{}, err)
				return
			}
			more(p, found{target: list[0], items: []item{itemOf(r.Object)}, version: r.Object.Version}, nil)
		})
		return
	}
	p.list(list[0], more)
}

// list asks for all objects of a target, in pages.
func (p *Process) list(t target, then func(p *Process, f found, err error)) {
	r := t.request(kubeapi.List)
	r.Labels, r.Fields = p.line.Text("selector"), p.line.Text("field-selector")
	if p.line.Text("sort-by") == "" {
		r.Limit = p.line.Number("chunk-size")
	}
	p.pages(r, nil, then)
}

// pages sends a list request and follows its continue tokens.
func (p *Process) pages(r kubeapi.Request, before []item, then func(p *Process, f found, err error)) {
	p.ask(r, func(p *Process, answer *kubeapi.Response, err error) {
		if err != nil {
			then(p, found{}, unlisted(err, &r))
			return
		}
		items := slices.Clip(before)
		for _, o := range answer.List.Items {
			items = append(items, itemOf(o))
		}
		if answer.List.Continue != "" {
			next := r
			next.Continue = answer.List.Continue
			p.pages(next, items, then)
			return
		}
		then(p, found{target: target{resource: r.Type(), namespace: r.Namespace}, items: items,
			version: answer.List.Version}, nil)
	})
}

// unlisted names what could not be listed (cli-runtime pkg/resource/helper.go, EnhanceListError).
func unlisted(err error, r *kubeapi.Request) error {
	if !hasReason(err, kubeapi.BadRequest) && !hasReason(err, kubeapi.NotFound) {
		return err
	}
	n := r.Type().Names()
	what := strconv.Quote(n.Group + "/" + r.Type().Version() + ", Resource=" + n.Plural)
	text := "Unable to list " + what + ": "
	if r.Labels != "" || r.Fields != "" {
		text = "Unable to find " + what + " that match label selector " + strconv.Quote(r.Labels) + ", field selector " +
			strconv.Quote(r.Fields) + ": "
	}
	var no *statusError
	if !asStatus(err, &no) {
		return err
	}
	return &statusError{status: no.status, message: text + no.message}
}

// each does something with all items, one after the other. Errors are kept until the end.
func (p *Process) each(list []item, do func(p *Process, i item, then func(p *Process, err error)),
	then func(p *Process)) {
	if len(list) == 0 {
		then(p)
		return
	}
	next := func(p *Process, err error) {
		if err != nil {
			p.addError(err)
		}
		p.each(list[1:], do, then)
	}
	if list[0].wrong != nil {
		next(p, list[0].wrong)
		return
	}
	do(p, list[0], next)
}

// visit asks for one target after the other, and does something with what there is before it asks for the next.
func (p *Process) visit(list []target, do func(p *Process, i item, then func(p *Process, err error)),
	then func(p *Process)) {
	if len(list) == 0 {
		then(p)
		return
	}
	p.fetch(list[:1], func(p *Process, all []found) {
		p.each(allOf(all), do, func(p *Process) { p.visit(list[1:], do, then) })
	})
}

func objects(items []item) (list []json.Value) {
	for _, i := range items {
		list = append(list, i.object)
	}
	return list
}

// allOf joins what has been found.
func allOf(list []found) (items []item) {
	for _, f := range list {
		items = append(items, f.items...)
	}
	return items
}
