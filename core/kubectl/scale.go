package kubectl

import (
	"errors"
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// scale is kubectl scale (pkg/cmd/scale/scale.go).
func (p *Process) scale() {
	switch {
	case p.line.Number("replicas") < 0:
		p.fail("The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
		return
	case p.line.Number("current-replicas") < -1:
		p.fail("The --current-replicas must specify an integer of -1 or greater")
		return
	}
	all := p.line.Bool("all")
	list, _, err := p.targets(choice{args: p.line.Args, bare: all, selected: p.line.Text("selector") != ""})
	if err != nil {
		p.finish(err)
		return
	}
	p.fetch(list, func(p *Process, found []found) {
		items := allOf(found)
		if len(items) == 0 && len(p.errs) == 0 {
			p.fail("no objects passed to scale")
			return
		}
		p.each(items, scaleOne, func(p *Process) { p.finish() })
	})
}

// scaleOne sets the size of what makes pods: blindly, or if it is as the line wants it.
func scaleOne(p *Process, i item, then func(p *Process, err error)) {
	replicas := json.Int(p.line.Number("replicas"))
	report := func(p *Process) {
		if p.report(i.target, i.object.With(replicas, "spec", "replicas"), "scaled") {
			then(p, nil)
		}
	}
	if p.dry() {
		report(p)
		return
	}
	done := func(p *Process, err error) {
		switch {
		case hasReason(err, kubeapi.Conflict):
			p.sleep(1, func(p *Process) { scaleOne(p, i, then) })
		case err != nil:
			then(p, err)
		case p.line.Number("timeout") > 0 && p.dryRun() == "none":
			untilScaled(p, i, deadline(p), report, then)
		default:
			report(p)
		}
	}
	size, version := p.line.Number("current-replicas"), p.line.Text("resource-version")
	if size < 0 && version == "" {
		r := i.request(kubeapi.Patch)
		r.Sub, r.PatchType = "scale", kubeapi.MergePatch
		r.Body = json.Object(nil).With(replicas, "spec", "replicas").Compact()
		p.ask(r, func(p *Process, _ *kubeapi.Response, err error) { done(p, err) })
		return
	}
	r := i.request(kubeapi.Get)
	r.Sub = "scale"
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		if err != nil {
			done(p, err)
			return
		}
		now := a.Object.JSON()
		if n := count(now.Get("spec", "replicas")); size >= 0 && n != text.Decimal(size) {
			then(p, errors.New("Expected replicas to be "+text.Decimal(size)+", was "+n))
			return
		}
		if v := now.Get("metadata", "resourceVersion").Text; version != "" && v != version {
			then(p, errors.New("Expected resource version to be "+version+", was "+v))
			return
		}
		r := i.request(kubeapi.Update)
		r.Sub, r.Body = "scale", now.With(replicas, "spec", "replicas").Compact()
		p.ask(r, func(p *Process, _ *kubeapi.Response, err error) { done(p, err) })
	})
}

// untilScaled asks each second whether there are as many replicas as were asked for.
func untilScaled(p *Process, i item, until sim.Time, done func(p *Process), then func(p *Process, err error)) {
	r := i.request(kubeapi.Get)
	r.Sub = "scale"
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		switch {
		case err != nil:
			then(p, err)
		case count(a.Object.JSON().Get("status", "replicas")) == count(a.Object.JSON().Get("spec", "replicas")):
			done(p)
		case p.now >= until:
			then(p, errors.New("timed out waiting for "+strconv.Quote(i.name)+" to be synced"))
		default:
			p.sleep(1, func(p *Process) { untilScaled(p, i, until, done, then) })
		}
	})
}

// sleep goes on after some seconds.
func (p *Process) sleep(seconds int64, then func(p *Process)) {
	p.sleepUntil(p.now+sim.Time(seconds)*sim.Second, then)
}

// sleepUntil goes on at an instant.
func (p *Process) sleepUntil(until sim.Time, then func(p *Process)) {
	p.out.Wake = until
	p.next = func(p *Process, e event) {
		if e.woken && p.now >= until {
			then(p)
		}
	}
}
