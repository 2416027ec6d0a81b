package kubectl

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/yaml"
)

// patch is kubectl patch (pkg/cmd/patch/patch.go): it gets the object to see whether the patch has changed it.
func (p *Process) patch() {
	text := p.line.Text("patch")
	types := map[string]kubeapi.PatchType{"strategic": kubeapi.StrategicPatch, "merge": kubeapi.MergePatch,
		"json": kubeapi.JSONPatch}
	how, ok := types[strings.ToLower(p.line.Text("type"))]
	switch {
	case text == "":
		p.fail("must specify --patch or --patch-file containing the contents of the patch")
		return
	case !ok:
		p.fail("--type must be one of [json merge strategic], not " + strconv.Quote(p.line.Text("type")))
		return
	}
	if !strings.HasPrefix(strings.TrimSpace(text), "{") {
		v, err := yaml.Parse(text)
		if err != nil {
			p.fail("unable to parse " + strconv.Quote(text) + ": " + err.Error())
			return
		}
		text = v.Compact()
	}
	patch := patcher{how, text}
	if p.line.Bool("local") {
		if len(p.line.Args) > 0 {
			p.fail("cannot specify --local and server resources")
		} else if items, ok := p.manifest(); ok {
			p.each(items, patch.one, func(p *Process) { p.finish() })
		}
		return
	}
	list, _, err := p.targets(choice{args: p.line.Args})
	if err != nil {
		p.finish(err)
		return
	}
	p.visit(list, patch.one, func(p *Process) { p.finish() })
}

// patcher is a patch with its type.
type patcher struct {
	how  kubeapi.PatchType
	text string
}

// one patches an object.
func (c patcher) one(p *Process, i item, then func(p *Process, err error)) {
	report := func(p *Process, o json.Value) {
		done := "patched"
		if o.Equal(i.object) {
			done += " (no change)"
		}
		if p.report(i.target, o, done) {
			then(p, nil)
		}
	}
	of := i.resource.Resource
	local, err := c.applyTo(i.object)
	switch {
	case p.dry() && err != nil:
		then(p, err)
		return
	case p.dry():
		report(p, local)
		return
	case err == nil: // otherwise the API server reports what is wrong
		if err := p.checkFields(of, local); err != nil && p.checkFields(of, i.object) == nil {
			p.finish(err)
			return
		}
	}
	r := i.request(kubeapi.Patch)
	r.PatchType, r.Manager, r.Body, r.Sub = c.how, "kubectl-patch", c.text, p.line.Text("subresource")
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		if hasReason(err, kubeapi.UnsupportedMediaType) {
			err = textError("application/strategic-merge-patch+json is not supported by " + i.resource.APIVersion() +
				", Kind=" + i.resource.Names().Kind + ": " + err.Error())
		}
		if err != nil {
			then(p, err)
			return
		}
		report(p, a.Object.JSON())
	})
}

// applyTo applies the patch without the API server.
func (c patcher) applyTo(o json.Value) (json.Value, error) {
	patch, err := json.Parse(c.text)
	switch {
	case err != nil:
		return o, textError("invalid JSON document")
	case c.how == kubeapi.MergePatch:
		return o.Merge(patch), nil
	case c.how == kubeapi.StrategicPatch:
		return strategy.Strategic(o, patch), nil
	}
	o, why := strategy.Operations(o, patch)
	if why != "" {
		return o, textError(why)
	}
	return o, nil
}
