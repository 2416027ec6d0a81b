package kubectl

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// marks are labels, or annotations: kubectl label and kubectl annotate differ in little else.
type marks uint8

const (
	labels marks = iota
	annotations
)

// field is where they are in metadata, and word what messages call one.
func (m marks) field() string { return m.word() + "s" }
func (m marks) word() string  { return [...]string{"label", "annotation"}[m] }

// change is what a line wants: pairs that are set, and names that go.
type change struct {
	names, values []string
	remove        []string
}

// mark is kubectl label and kubectl annotate (pkg/cmd/label/label.go, pkg/cmd/annotate/annotate.go).
func (m marks) mark(p *Process) {
	resources, c, err := m.read(p.line.Args)
	if err != nil {
		p.finish(err)
		return
	}
	all, selector := p.line.Bool("all"), p.line.Text("selector")
	switch {
	case all && selector != "":
		p.fail("cannot set --all and --selector at the same time")
		return
	case len(resources) == 0 && len(p.line.List("filename")) == 0:
		p.fail("one or more resources must be specified as <resource> <name> or <resource>/<name>")
		return
	case len(c.names)+len(c.remove) == 0 && !p.line.Bool("list"):
		p.fail("at least one " + m.word() + " update is required")
		return
	}
	change := func(p *Process, i item, then func(p *Process, err error)) { m.change(p, i, c, then) }
	if p.line.Bool("local") {
		if len(resources) > 0 {
			p.fail("can only use local files by -f pod.yaml or --filename=pod.json when --local=true is set")
		} else if items, ok := p.manifest(); ok {
			p.each(items, change, func(p *Process) { p.finish() })
		}
		return
	}
	list, alone, err := p.targets(choice{args: resources, everybody: p.line.Bool("all-namespaces"),
		selected: all || selector != "" || p.line.Changed("field-selector")})
	if err == nil && !alone && p.line.Text("resource-version") != "" {
		err = errors.New("--resource-version may only be used with a single resource")
	}
	if err != nil {
		p.finish(err)
		return
	}
	p.visit(list, change, func(p *Process) { p.finish() })
}

// read separates resources from changes.
func (m marks) read(args []string) (resources []string, c change, err error) {
	for i, a := range args {
		pair := strings.Contains(a, "=") && a[0] != '='
		removal := strings.HasSuffix(a, "-") && a != "-"
		switch {
		case !pair && !removal && i == len(resources):
			resources = append(resources, a)
		case !pair && !removal:
			return nil, c, errors.New("all resources must be specified before " + m.word() + " changes: " + a)
		case pair:
			name, value, _ := strings.Cut(a, "=")
			if m == labels && strings.Contains(value, "=") {
				return nil, c, errors.New("invalid label spec: " + a)
			}
			if m == labels && !validValue(value) {
				return nil, c, errors.New("invalid label value: " + strconv.Quote(a) + ": a valid label must be an empty string " +
					"or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character " +
					"(e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is " +
					"'(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?')")
			}
			c.names, c.values = append(c.names, name), append(c.values, value)
		default:
			c.remove = append(c.remove, a[:len(a)-1])
		}
	}
	for _, name := range c.remove {
		if slices.Contains(c.names, name) && m == labels {
			return nil, c, errors.New("can not both modify and remove a label in the same command")
		} else if slices.Contains(c.names, name) {
			return nil, c, errors.New("can not both modify and remove the following annotation(s) in the same command: " + name)
		}
	}
	return resources, c, nil
}

func validValue(s string) bool {
	const letters = "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	return s == "" || strings.Trim(s, letters+"-_.") == "" && strings.Contains(letters, s[:1]) &&
		strings.Contains(letters, s[len(s)-1:])
}

// change patches one object.
func (m marks) change(p *Process, i item, c change, then func(p *Process, err error)) {
	now := i.object.Get("metadata", m.field())
	var kept []string
	patch, added, removed := json.Object(nil), false, false
	for j, name := range c.names {
		if old := now.Get(name); !now.Has(name) || old.Text != c.values[j] {
			if now.Has(name) {
				kept = append(kept, "'"+name+"' already has a value ("+old.Text+")")
			}
			patch, added = patch.With(json.String(c.values[j]), name), true
		}
	}
	for _, name := range c.remove {
		if now.Has(name) {
			patch, removed = patch.With(json.Value{}, name), true
		} else if m == labels {
			p.print("label " + strconv.Quote(name) + " not found.\n")
		}
	}
	if len(kept) > 0 && !p.line.Bool("overwrite") {
		then(p, m.taken(kept))
		return
	}
	done := m.done(added, removed)
	report := func(p *Process, o json.Value) {
		if p.line.Bool("list") {
			all := o.Get("metadata", m.field()).Sorted()
			for j, name := range all.Keys {
				p.print(name + "=" + all.List[j].Text + "\n")
			}
			then(p, nil)
		} else if p.report(i.target, o, done) {
			then(p, nil)
		}
	}
	changed := added || removed
	if p.dry() || p.line.Bool("list") && (m == labels || !changed) || m == labels && !changed {
		if changed {
			i.object = i.object.With(now.Merge(patch), "metadata", m.field())
		}
		report(p, i.object)
		return
	}
	r := i.request(kubeapi.Patch)
	r.PatchType, r.Manager, r.Body = kubeapi.MergePatch, "kubectl-"+[...]string{"label", "annotate"}[m], m.body(p, patch,
		now, removed && !added).Compact()
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		if err != nil {
			then(p, err)
		} else {
			report(p, a.Object.JSON())
		}
	})
}

// body returns the merge patch: nothing, or what changes, with the version that the line insists on.
func (m marks) body(p *Process, patch, now json.Value, removes bool) json.Value {
	body := json.Object(nil)
	if len(patch.Keys) > 0 {
		if removes && len(patch.Keys) == len(now.Keys) {
			patch = json.Value{} // the last ones take the field with them
		}
		body = body.With(patch.Sorted(), "metadata", m.field())
	}
	if v := p.line.Text("resource-version"); v != "" {
		body = body.With(json.String(v), "metadata", "resourceVersion")
	}
	return body
}

// taken is the error when there are values already.
func (m marks) taken(kept []string) error {
	if m == annotations {
		return errors.New("--overwrite is false but found the following declared annotation(s): " + strings.Join(kept, "; "))
	}
	return errors.New(strings.Join(kept, ", and --overwrite is false\n") + ", and --overwrite is false")
}

func (m marks) done(added, removed bool) string {
	switch {
	case m == annotations:
		return "annotated"
	case added && removed:
		return "modified"
	case added:
		return "labeled"
	case removed:
		return "unlabeled"
	}
	return "not labeled"
}
