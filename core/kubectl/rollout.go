package kubectl

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// rollout runs a subcommand of kubectl rollout on each object that the line names.
func rollout(do func(p *Process, i item, then func(p *Process, err error))) func(p *Process) {
	return func(p *Process) {
		if len(p.line.Args) == 0 && len(p.line.List("filename")) == 0 {
			p.fail("required resource not specified")
			return
		}
		list, _, err := p.targets(choice{args: p.line.Args, bare: true, selected: p.line.Text("selector") != ""})
		if err != nil {
			p.finish(err)
			return
		}
		p.fetch(list, func(p *Process, found []found) {
			items := allOf(found)
			if len(items) == 0 && len(p.errs) == 0 {
				p.complain("No resources found in " + p.namespace + " namespace.\n")
			}
			p.each(items, do, func(p *Process) { p.finish() })
		})
	}
}

// rolloutStatus prints the progress of a Deployment until it is complete.
func rolloutStatus(p *Process, i item, then func(p *Process, err error)) {
	if i.resource.Resource != kubeapi.Deployments {
		then(p, errors.New("no status viewer has been implemented for "+strategy.About(i.resource).Kind()))
		return
	}
	f := &follower{target: i.target, deadline: deadline(p), timeout: errTimedOut,
		then: func(p *Process, _ *kubeapi.Object, err error) { then(p, err) }}
	f.check = func(p *Process, o *kubeapi.Object, deleted bool) (bool, error) {
		if o == nil || deleted {
			return false, errors.New("object has been deleted")
		}
		text, done := progress(o.JSON())
		p.print(text + "\n")
		return done || !p.line.Bool("watch"), nil
	}
	f.start(p)
}

// progress describes how far a Deployment's rollout is.
func progress(d json.Value) (text string, done bool) {
	number := func(path ...string) int64 {
		n, _ := d.Get(path...).Number() // 0 if it is absent
		return n
	}
	name := strconv.Quote(d.Get("metadata", "name").Text)
	waiting := "Waiting for deployment " + name + " rollout to finish: "
	wanted, total := number("spec", "replicas"), number("status", "replicas")
	switch updated, available := number("status", "updatedReplicas"), number("status", "availableReplicas"); {
	case number("metadata", "generation") > number("status", "observedGeneration"):
		return "Waiting for deployment spec update to be observed...", false
	case updated < wanted:
		return waiting + fmt.Sprintf("%d out of %d new replicas have been updated...", updated, wanted), false
	case total > updated:
		return waiting + fmt.Sprintf("%d old replicas are pending termination...", total-updated), false
	case available < updated:
		return waiting + fmt.Sprintf("%d of %d updated replicas are available...", available, updated), false
	}
	return "deployment " + name + " successfully rolled out", true
}

// rolloutPatch is kubectl rollout pause, resume and restart, each of which patches a Deployment.
func rolloutPatch(p *Process, i item, then func(p *Process, err error)) {
	paused := i.object.Get("spec", "paused").Kind == json.IsTrue
	var doing, done, patch, obstacle string
	blocked := paused
	switch p.line.Name {
	case "rollout pause":
		doing, done, patch, obstacle = "pausing", "paused", `{"spec":{"paused":true}}`, "is already paused"
	case "rollout resume":
		doing, done, patch, obstacle, blocked = "resuming", "resumed", `{"spec":{"paused":null}}`, "is not paused", !paused
	default:
		doing, done, obstacle = "restarting", "restarted", "can't restart paused deployment (run rollout resume first)"
		patch = json.Fill(`{"spec":{"template":{"metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":$}}}}}`,
			kubeapi.Timestamp(p.now))
	}
	if i.resource.Resource != kubeapi.Deployments {
		obstacle, blocked = doing+" is not supported", true
	}
	if blocked {
		then(p, errors.New(i.resource.String()+" "+strconv.Quote(i.name)+" "+obstacle))
		return
	}
	r := i.request(kubeapi.Patch)
	r.Manager, r.Body = "kubectl-rollout", patch
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		if err != nil {
			then(p, errors.New("failed to patch: "+err.Error()))
		} else if p.report(i.target, a.Object.JSON(), done) {
			then(p, nil)
		}
	})
}
