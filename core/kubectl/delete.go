package kubectl

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

const background = "Background"

// deletion is what the flags of kubectl delete say.
type deletion struct {
	grace       int64 // below 0: as the object has it
	propagation string
}

// delete is kubectl delete (pkg/cmd/delete/delete.go).
func (p *Process) delete() {
	if p.line.Text("raw") != "" {
		p.raw()
		return
	}
	d, err := readDeletion(p)
	if err != nil {
		p.finish(err)
		return
	}
	if o := p.line.Text("output"); o != "" && o != "name" {
		p.fail("unexpected -o output mode: " + o + ". We only support '-o name'")
		return
	}
	all := p.line.Bool("all")
	selected := all || p.line.Text("selector") != "" || p.line.Text("field-selector") != ""
	begin := func(p *Process, items []item) {
		switch {
		case all && p.line.Text("selector") != "":
			p.fail("cannot set --all and --selector at the same time")
			return
		case d.grace == 0:
			p.complain("Warning: Immediate deletion does not wait for confirmation that the running resource has been " +
				"terminated. The resource may continue to run on the cluster indefinitely.\n")
		}
		deleteAll(p, d, items, selected)
	}
	if len(p.line.List("filename")) > 0 {
		if len(p.line.Args) > 0 {
			p.finish(errFileAndArgs)
		} else if items, ok := p.manifest(); ok {
			begin(p, items)
		}
		return
	}
	if all && p.line.Text("selector") != "" {
		p.fail("setting 'all' parameter but found a non empty selector. ")
		return
	}
	list, _, err := p.targets(choice{args: p.line.Args, selected: selected, everybody: p.line.Bool("all-namespaces")})
	switch {
	case err != nil:
		p.finish(err)
	case selected:
		p.fetch(list, func(p *Process, found []found) { begin(p, allOf(found)) })
	default:
		items := make([]item, len(list))
		for i, t := range list {
			items[i].target = t
		}
		begin(p, items)
	}
}

// readDeletion reads the flags that say how.
func readDeletion(p *Process) (d deletion, err error) {
	if d.propagation, err = p.propagation(); err != nil {
		return d, err
	}
	d.grace = p.line.Number("grace-period")
	force, now := p.line.Bool("force"), p.line.Bool("now")
	switch {
	case now && d.grace != -1:
		return d, errors.New("--now and --grace-period cannot be specified together")
	case now || d.grace == 0 && !force:
		d.grace = 1
	case force && d.grace < 0:
		d.grace = 0
	}
	if force && d.grace > 0 {
		return d, errors.New("--force and --grace-period greater than 0 cannot be specified together")
	}
	return d, nil
}

// propagation returns the propagation policy that --cascade selects.
func (p *Process) propagation() (string, error) {
	switch cascade := p.line.Text("cascade"); normalized(cascade) {
	case "background", "foreground", "orphan":
		return strings.ToUpper(cascade[:1]) + cascade[1:], nil
	case "true", "false":
		policy := propagationOf(normalized(cascade) == "false")
		p.complain("warning: --cascade=" + cascade + " is deprecated (boolean value) and can be replaced with --cascade=" +
			strings.ToLower(policy) + ".\n")
		return policy, nil
	default:
		return "", errors.New(`invalid cascade value (` + cascade + `). Must be "background", "foreground", or "orphan"`)
	}
}

// printDeleted reports the deletion of an object.
func (p *Process) printDeleted(t target, d deletion) {
	text := t.deleted(d.grace == 0, p.line.Text("output"))
	if p.line.Text("output") == "" {
		text += p.dryRunNote()
	}
	p.print(text + "\n")
}

// deleted is what is printed about an object that has been deleted.
func (t target) deleted(force bool, output string) string {
	if output == "name" {
		return t.label()
	}
	text := kindOf(t.resource) + " " + strconv.Quote(t.name) + " "
	if force {
		text += "force "
	}
	text += "deleted"
	if t.namespace != "" {
		text += " from " + t.namespace + " namespace"
	}
	return text
}

// deleteAll deletes objects one after the other, and then waits until they have gone.
func deleteAll(p *Process, d deletion, items []item, selected bool) {
	if len(items) == 0 && len(p.errs) == 0 {
		p.print("No resources found\n")
		p.finish()
		return
	}
	deleteMore(p, d, items, selected, nil)
}

func deleteMore(p *Process, d deletion, items []item, selected bool, done []gone) {
	if len(items) == 0 {
		if len(p.errs) > 0 || !p.line.Bool("wait") || p.dryRun() != "none" {
			p.finish()
			return
		}
		await(p, done, deadline(p))
		return
	}
	i := items[0]
	if i.wrong != nil {
		p.addError(i.wrong)
		deleteMore(p, d, items[1:], selected, done)
		return
	}
	if p.dry() {
		p.printDeleted(i.target, d)
		deleteMore(p, d, items[1:], selected, done)
		return
	}
	r := i.request(kubeapi.Delete)
	if r.Propagation = d.propagation; d.grace >= 0 {
		r.Grace = text.Decimal(d.grace)
	}
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		more := slices.Clip(done)
		switch {
		case hasReason(err, kubeapi.NotFound) && (selected || p.line.Bool("ignore-not-found")):
			more = append(more, gone{target: i.target})
		case err != nil:
			p.addError(addSource("deleting", i.source, err))
		default:
			p.printDeleted(i.target, d)
			more = append(more, gone{i.target, uidOf(a)})
		}
		deleteMore(p, d, items[1:], selected, more)
	})
}

// gone is an object that is to disappear.
type gone struct {
	target
	uid string
}

func uidOf(a *kubeapi.Response) string {
	if a.Object != nil {
		return a.Object.UID
	}
	return a.Status.UID
}

// week is how long kubectl waits without --timeout.
const week = 7 * 24 * sim.Hour

func deadline(p *Process) sim.Time {
	if t := p.line.Number("timeout"); t > 0 {
		return p.now + sim.Time(t/1000)
	}
	return p.now + week
}

// await waits until objects have gone: it looks, and if one is still there, watches it (pkg/cmd/wait/delete.go).
func await(p *Process, list []gone, until sim.Time) {
	if len(list) == 0 {
		p.finish()
		return
	}
	g := list[0]
	p.ask(g.request(kubeapi.Get), func(p *Process, r *kubeapi.Response, err error) {
		switch {
		case hasReason(err, kubeapi.NotFound), err == nil && r.Object.UID != g.uid:
			await(p, list[1:], until)
		case err != nil:
			p.finish(err)
		default:
			w := g.watchByName()
			p.out.Request, p.out.Wake = &w, until
			p.next = func(p *Process, e event) { vanish(p, list, until, false, e) }
		}
	})
}

// vanish takes news of an object that is to go. there is whether it is known to be still there.
func vanish(p *Process, list []gone, until sim.Time, there bool, e event) {
	switch {
	case e.woken && p.now >= until:
		g := list[0]
		p.fail("timed out waiting for the condition on " + g.resource.String() + "/" + g.name)
		return
	case e.woken:
		return
	case e.frame == nil: // the watch has ended: it looks again
		await(p, list, until)
		return
	}
	for i := range e.frame.Events {
		x := &e.frame.Events[i]
		if x.Type == kubeapi.Deleted || x.InitialEnd && !there {
			p.out.Hangup = true
			await(p, list[1:], until)
			return
		}
		there = there || x.Object != nil
	}
	if e.frame.End {
		await(p, list, until)
		return
	}
	p.next = func(p *Process, e event) { vanish(p, list, until, there, e) }
}
