package kubectl

import (
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// replace is kubectl replace (pkg/cmd/replace/replace.go).
func (p *Process) replace() {
	if p.line.Text("raw") != "" {
		p.raw()
		return
	}
	items, ok := p.manifest()
	if !ok {
		return
	}
	for i := range items {
		if p.line.Bool("save-config") || items[i].object.Get("metadata", "annotations").Has(lastApplied) {
			items[i].object = applied(items[i].object)
		}
	}
	switch {
	case len(p.line.Args) > 0:
		p.finish(errFileAndArgs)
	case !p.line.Bool("force") && p.line.Number("grace-period") >= 0:
		p.fail("--grace-period must have --force specified")
	case !p.line.Bool("force") && p.line.Number("timeout") != 0:
		p.fail("--timeout must have --force specified")
	case p.line.Bool("force") && p.dryRun() != "none":
		p.fail("--dry-run can not be used when --force is set")
	case len(items) == 0:
		p.fail("no objects passed to replace")
	case p.line.Bool("force"):
		p.each(items, func(p *Process, i item, then func(p *Process, err error)) {
			recreate(p, i, "kubectl-replace", "replaced", then)
		}, func(p *Process) { p.finish() })
	default:
		p.each(items, replaceOne, func(p *Process) { p.finish() })
	}
}

// replaceOne takes the version of what is there, unless the text has one.
func replaceOne(p *Process, i item, then func(p *Process, err error)) {
	put := func(p *Process) {
		r := i.request(kubeapi.Update)
		r.Body, r.Manager = i.object.Compact(), "kubectl-replace"
		p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
			if err != nil {
				then(p, addSource("replacing", i.source, err))
			} else if p.report(i.target, a.Object.JSON(), "replaced") {
				then(p, nil)
			}
		})
	}
	if p.dry() {
		if p.report(i.target, i.object, "replaced") {
			then(p, nil)
		}
		return
	}
	if i.object.Get("metadata", "resourceVersion").Text != "" {
		put(p)
		return
	}
	p.ask(i.request(kubeapi.Get), func(p *Process, r *kubeapi.Response, err error) {
		if err == nil {
			i.object = i.object.With(json.String(text.Decimal(r.Object.Version)), "metadata", "resourceVersion").Sorted()
		}
		put(p)
	})
}

// recreate deletes an object, waits until it has gone and creates it again. done is what it reports then.
func recreate(p *Process, i item, manager, done string, then func(p *Process, err error)) {
	create := func(p *Process) {
		p.post(i, manager, func(p *Process, o *kubeapi.Object, err error) {
			if err != nil {
				then(p, err)
			} else if p.report(i.target, o.JSON(), done) {
				then(p, nil)
			}
		})
	}
	r := i.request(kubeapi.Delete)
	var err error
	if r.Propagation, err = p.propagation(); err != nil {
		p.finish(err)
		return
	}
	if n := p.line.Number("grace-period"); n >= 0 {
		r.Grace = text.Decimal(max(n, 1))
	}
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		if err != nil && !hasReason(err, kubeapi.NotFound) {
			then(p, addSource("deleting", i.source, err))
			return
		}
		if err == nil && p.line.Name == "replace" {
			p.print(i.deleted(false, "") + "\n")
		}
		untilGone(p, i, deadline(p), create, then)
	})
}

// untilGone asks each second whether an object is still there.
func untilGone(p *Process, i item, until sim.Time, done func(p *Process), then func(p *Process, err error)) {
	p.ask(i.request(kubeapi.Get), func(p *Process, _ *kubeapi.Response, err error) {
		switch {
		case hasReason(err, kubeapi.NotFound):
			done(p)
		case err != nil:
			then(p, err)
		case p.now >= until:
			then(p, errTimedOut)
		default:
			p.sleep(1, func(p *Process) { untilGone(p, i, until, done, then) })
		}
	})
}
