package kubectl

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

const errTimedOut = textError("timed out waiting for the condition")

// waitCondition is one value of --for. Exactly one of its fields is set.
type waitCondition struct {
	created, deleted bool
	holds            func(o json.Value) (bool, error)
}

// waiter is a running kubectl wait.
type waiter struct {
	conditions []waitCondition
	targets    []target
	deadline   sim.Time
}

// wait is kubectl wait.
func (p *Process) wait() {
	w := waiter{deadline: p.now + sim.Time(p.line.Number("timeout")/1000)}
	if w.deadline < p.now {
		w.deadline = p.now + week
	}
	for _, text := range p.line.List("for") {
		c, err := parseCondition(text)
		if err != nil {
			p.finish(err)
			return
		}
		w.conditions = append(w.conditions, c)
	}
	var err error
	w.targets, _, err = p.targets(choice{args: p.line.Args, everybody: p.line.Bool("all-namespaces"),
		selected: p.line.Bool("all") || p.line.Text("selector") != "" || p.line.Text("field-selector") != ""})
	switch {
	case len(w.conditions) == 0:
		p.fail("unrecognized condition: []")
	case err != nil:
		p.finish(err)
	case slices.ContainsFunc(w.conditions, func(c waitCondition) bool { return c.created }):
		w.untilCreated(p)
	default:
		w.visit(p)
	}
}

func parseCondition(text string) (waitCondition, error) {
	switch kind, argument, ok := strings.Cut(text, "="); {
	case strings.EqualFold(text, "create"):
		return waitCondition{created: true}, nil
	case strings.EqualFold(text, "delete"):
		return waitCondition{deleted: true}, nil
	case ok && kind == "condition":
		name, status, ok := strings.Cut(argument, "=")
		if !ok {
			status = "true"
		}
		return waitCondition{holds: func(o json.Value) (bool, error) { return hasCondition(o, name, status), nil }}, nil
	case ok && kind == "jsonpath":
		return parseFieldCondition(argument)
	}
	return waitCondition{}, errors.New("unrecognized condition: " + strconv.Quote(text))
}

// hasCondition reports whether a condition has a status, as of the object's current generation.
func hasCondition(o json.Value, name, status string) bool {
	for _, c := range o.Get("status", "conditions").List {
		if !strings.EqualFold(c.Get("type").Text, name) {
			continue
		}
		generation, _ := o.Get("metadata", "generation").Number()
		observed, known := c.Get("observedGeneration").Number()
		if !known {
			observed, known = o.Get("status", "observedGeneration").Number()
		}
		return (!known || observed >= generation) && strings.EqualFold(c.Get("status").Text, status)
	}
	return false
}

// parseFieldCondition reads {.path} or {.path}=value. The path's filters may contain ==.
func parseFieldCondition(text string) (waitCondition, error) {
	const example = "--for=jsonpath='{.status.readyReplicas}'"
	masked := strings.ReplaceAll(text, "==", "  ")
	expression, want := text, ""
	if at := strings.IndexByte(masked, '='); at >= 0 {
		expression, want = text[:at], strings.Trim(text[at+1:], `'"`)
	}
	field, _, err := parseField(expression)
	switch {
	case strings.Count(masked, "=") > 1:
		err = errors.New("jsonpath wait format must be " + example + "=3 or " + example)
	case expression != text && want == "":
		err = errors.New("jsonpath wait has to have a value after equal sign, like " + example + "=3")
	case expression == "":
		err = errors.New("jsonpath expression cannot be empty")
	}
	return waitCondition{holds: func(o json.Value) (bool, error) {
		switch values, err := findField(field, o); {
		case err != nil || len(values) == 0:
			return false, err
		case len(values) > 1:
			return false, errors.New("given jsonpath expression matches more than one value")
		case want != "" && values[0].Kind >= json.IsArray:
			return false, errors.New("jsonpath leads to a nested object or list which is not supported")
		default:
			return want == "" || strings.TrimSpace(gojson.Print(values[0])) == strings.TrimSpace(want), nil
		}
	}}, err
}

// dropNotFound forgets the errors for objects that do not exist, and reports whether there were any.
func (p *Process) dropNotFound() bool {
	before := len(p.errs)
	p.errs = slices.DeleteFunc(slices.Clone(p.errs), func(err error) bool { return hasReason(err, kubeapi.NotFound) })
	return len(p.errs) < before
}

// untilCreated polls twice a second until the objects exist.
func (w *waiter) untilCreated(p *Process) {
	p.fetch(w.targets, func(p *Process, found []found) {
		switch missing := p.dropNotFound(); {
		case len(p.errs) > 0:
			p.finish()
		case !missing && len(allOf(found)) > 0:
			w.visit(p)
		case p.now >= w.deadline:
			p.finish(errTimedOut)
		default:
			p.sleepUntil(min(p.now+sim.Second/2, w.deadline), w.untilCreated)
		}
	})
}

func (w *waiter) visit(p *Process) { w.visitFrom(p, w.targets, false) }

// visitFrom waits for the objects of one target after the other. seen is whether there has been an object yet.
func (w *waiter) visitFrom(p *Process, targets []target, seen bool) {
	forDeletion := slices.ContainsFunc(w.conditions, func(c waitCondition) bool { return c.deleted })
	if len(targets) == 0 {
		if !seen && !forDeletion && len(p.errs) == 0 {
			p.addError(errors.New("no matching resources found"))
		}
		p.finish()
		return
	}
	p.fetch(targets[:1], func(p *Process, found []found) {
		if forDeletion {
			p.dropNotFound()
		}
		items := allOf(found)
		p.each(items, func(p *Process, i item, then func(p *Process, err error)) { w.meet(p, i, w.conditions, then) },
			func(p *Process) { w.visitFrom(p, targets[1:], seen || len(items) > 0) })
	})
}

// meet waits for one condition of an object after the other.
func (w *waiter) meet(p *Process, i item, conditions []waitCondition, then func(p *Process, err error)) {
	if len(conditions) == 0 {
		then(p, nil)
		return
	}
	c, name := conditions[0], i.resource.Names().Plural+"/"+i.name
	f := &follower{target: i.target, deadline: w.deadline, timeout: errTimedOut + textError(" on "+name),
		check: func(_ *Process, o *kubeapi.Object, deleted bool) (bool, error) { return c.check(i, o, deleted) }}
	f.then = func(p *Process, o *kubeapi.Object, err error) {
		last := i.object
		if o != nil {
			last = o.JSON()
		}
		if err != nil {
			then(p, err)
		} else if p.report(i.target, last, "condition met") {
			w.meet(p, i, conditions[1:], then)
		}
	}
	once := p.line.Number("timeout") == 0
	switch {
	case c.created:
		f.then(p, nil, nil)
	case !c.deleted && !once:
		f.start(p)
	default:
		p.ask(i.request(kubeapi.Get), func(p *Process, a *kubeapi.Response, err error) {
			var o *kubeapi.Object
			done := false
			if err == nil {
				o = a.Object
			}
			if err == nil || hasReason(err, kubeapi.NotFound) {
				done, err = c.check(i, o, false)
			}
			switch {
			case done || err != nil:
				f.then(p, o, err)
			case once:
				then(p, errors.New("condition not met for "+name))
			default:
				f.start(p)
			}
		})
	}
}

// check reports whether a state of the object meets the condition. A nil object does not exist.
func (c *waitCondition) check(i item, o *kubeapi.Object, deleted bool) (bool, error) {
	switch {
	case c.deleted:
		return o == nil || deleted, nil
	case o == nil:
		return false, errorFor(strategy.About(i.resource).NotFound(i.name))
	case deleted:
		return false, nil // it may be created again
	}
	return c.holds(o.JSON())
}
