package kubectl

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// lastApplied is the annotation in which kubectl apply keeps what it has been given.
const lastApplied = "kubectl.kubernetes.io/last-applied-configuration"

// applied returns an object with itself in that annotation.
func applied(o json.Value) json.Value {
	o = o.Without("metadata", "annotations", lastApplied)
	if o.Get("metadata", "annotations").Kind != json.IsObject {
		o = o.With(json.Object(nil), "metadata", "annotations")
	}
	o = o.Sorted()
	return o.With(json.String(unhtml(o.Compact())+"\n"), "metadata", "annotations", lastApplied).Sorted()
}

// apply is kubectl apply (pkg/cmd/apply/apply.go).
func (p *Process) apply() {
	server := p.line.Bool("server-side")
	switch {
	case len(p.line.Args) > 0:
		p.usage("Unexpected args: [" + strings.Join(p.line.Args, " ") + "]")
		return
	case len(p.line.List("filename")) > 0 && p.line.Bool("force-conflicts") && !server:
		p.fail("--force-conflicts only works with --server-side")
		return
	case server && p.dry():
		p.fail("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
		return
	case p.line.Bool("force") && p.dryRun() == "server":
		p.fail("--dry-run=server cannot be used with --force")
		return
	case p.line.Bool("force") && server:
		p.fail("--force cannot be used with --server-side")
		return
	case p.line.Bool("all") && p.line.Text("selector") != "":
		p.fail("cannot set --all and --selector at the same time")
		return
	}
	items, ok := p.manifest()
	if !ok {
		return
	}
	if len(items) == 0 {
		p.fail("no objects passed to apply")
		return
	}
	do := applyOne
	if server {
		do = applyThere
	}
	p.each(wrongFirst(items), do, printApplied)
}

// printApplied ends kubectl apply. With -o it prints all objects together, and as a list if there are several.
func printApplied(p *Process) {
	if len(p.errs) > 0 || len(p.reported) == 0 {
		p.finish()
		return
	}
	items := json.Array(p.reported...).Sorted()
	v := json.Object([]string{"kind", "apiVersion", "metadata", "items"}, json.String("List"), json.String("v1"),
		json.Object(nil), items)
	if len(items.List) == 1 {
		v = items.List[0]
	}
	if text, ok := p.format(v); ok {
		p.print(text)
		p.finish()
	}
}

// wrongFirst puts what is no object to the front: apply reads all of its text before it begins.
func wrongFirst(items []item) []item {
	var wrong, right []item
	for _, i := range items {
		if i.wrong != nil {
			wrong = append(wrong, i)
		} else {
			right = append(right, i)
		}
	}
	return append(wrong, right...)
}

// applyOne gets an object and creates it, or patches it by what has changed in its text.
func applyOne(p *Process, i item, then func(p *Process, err error)) {
	if from := i.object.Get("metadata", "generateName").Text; i.name == "" && from != "" {
		then(p, generated(from))
		return
	}
	wanted := applied(i.object)
	p.ask(i.request(kubeapi.Get), func(p *Process, r *kubeapi.Response, err error) {
		switch {
		case hasReason(err, kubeapi.NotFound) && p.dry():
			if p.report(i.target, wanted, "created") {
				then(p, nil)
			}
		case hasReason(err, kubeapi.NotFound):
			i.object = wanted
			p.post(i, "kubectl-client-side-apply", func(p *Process, o *kubeapi.Object, err error) {
				if err != nil {
					then(p, addSource("creating", i.source, err))
				} else if p.report(i.target, o.JSON(), "created") {
					then(p, nil)
				}
			})
		case err != nil:
			then(p, addSource("retrieving current configuration of:\n"+i.text()+"\nfrom server for:", i.source, err))
		default:
			if r.Object.JSON().Get("metadata", "annotations", lastApplied).Kind == json.IsNull {
				p.complain("Warning: resource " + i.resource.Names().Plural + "/" + i.name + " is missing the " + lastApplied +
					" annotation which is required by kubectl apply. kubectl apply should only be used on resources created " +
					"declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be " +
					"patched automatically.\n")
			}
			patchApplied(p, i, wanted, r.Object, 1, then)
		}
	})
}

// text names an object as an error of apply does.
func (i *item) text() string {
	n := i.resource.Names()
	version := n.Group + "/" + i.resource.Version()
	return `Resource: "` + version + ", Resource=" + n.Plural + `", GroupVersionKind: "` + version +
		", Kind=" + n.Kind + "\"\nName: \"" + i.name + `", Namespace: "` + i.namespace + `"`
}

// Conflicts are met by reading the object again, at once and then every second (patcher.go).
const (
	applyTries   = 5
	applyAtOnce  = 1
	applyBackOff = 1 // seconds
)

func patchApplied(p *Process, i item, wanted json.Value, current *kubeapi.Object, try int,
	then func(p *Process, err error)) {
	now := current.JSON()
	before, _ := json.Parse(now.Get("metadata", "annotations", lastApplied).Text)
	if i.resource.Custom != nil { // the manifest may use another of its versions
		wanted = wanted.With(now.Get("apiVersion"), "apiVersion")
	}
	merge := i.resource.Resource >= kubeapi.CustomResourceDefinitions // kubectl has no merge keys for these
	patch, patched := difference(before, wanted, now, !merge), strategy.Strategic
	if merge {
		patched = json.Value.Merge
	}
	if len(patch.Keys) == 0 {
		if p.report(i.target, now, "unchanged") {
			then(p, nil)
		}
		return
	}
	if p.dry() {
		if p.report(i.target, patched(now, patch), "configured") {
			then(p, nil)
		}
		return
	}
	r := i.request(kubeapi.Patch)
	r.Body, r.Manager = patch.Sorted().Compact(), "kubectl-client-side-apply"
	if merge {
		r.PatchType = kubeapi.MergePatch
	}
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		again := func(p *Process) {
			p.ask(i.request(kubeapi.Get), func(p *Process, r *kubeapi.Response, err error) {
				if err != nil {
					then(p, err)
					return
				}
				patchApplied(p, i, wanted, r.Object, try+1, then)
			})
		}
		switch {
		case hasReason(err, kubeapi.Conflict) && try <= applyTries:
			if try > applyAtOnce {
				p.sleep(applyBackOff, again)
			} else {
				again(p)
			}
		case p.line.Bool("force") && (hasReason(err, kubeapi.Conflict) || hasReason(err, kubeapi.Invalid)):
			i.object = wanted
			recreate(p, i, "kubectl-client-side-apply", "configured", then)
		case err != nil:
			err = addSource("patching", i.source, err)
			then(p, addSource("applying patch:\n"+r.Body+"\nto:\n"+i.text()+"\nfor:", i.source, err))
		default:
			if p.report(i.target, a.Object.JSON(), "configured") {
				then(p, nil)
			}
		}
	})
}

// applyThere lets the API server work out what changes.
func applyThere(p *Process, i item, then func(p *Process, err error)) {
	r := i.request(kubeapi.Patch)
	r.PatchType, r.Manager, r.Force = kubeapi.Apply, "kubectl", p.line.Bool("force-conflicts")
	r.Body = i.object.Compact()
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		switch {
		case hasReason(err, kubeapi.Conflict):
			then(p, conflictText(err))
		case err != nil:
			then(p, err)
		default:
			if p.report(i.target, a.Object.JSON(), "serverside-applied") {
				then(p, nil)
			}
		}
	})
}
