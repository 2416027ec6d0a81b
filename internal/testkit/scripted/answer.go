package scripted

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Answer is what the server does with a request.
type Answer struct {
	Fail  string // why it does not answer: a reason
	List  *kubeapi.ObjectList
	Steps []Step
}

// Step is one of a stream: an event, or a while without any.
type Step struct {
	Event  kubeapi.Event
	Reason string // of an Error
	Wait   sim.Time
}

// reasons are those of a failure.
var reasons = map[string]*kubeapi.Failure{
	"refused":  {Text: "connect: connection refused", Refused: true},
	"EOF":      {Text: "EOF"},
	"410":      {Status: &kubeapi.Status{Code: 410, Reason: kubeapi.Expired}},
	"429":      {Status: &kubeapi.Status{Code: 429, Reason: kubeapi.TooManyRequests}},
	"500":      {Status: &kubeapi.Status{Code: 500, Reason: kubeapi.InternalError}},
	"422":      {Status: &kubeapi.Status{Code: 422, Reason: kubeapi.Invalid}},
	"etcd":     {Status: &kubeapi.Status{Code: 500}},
	"tooLarge": {Status: &kubeapi.Status{Code: 504, Reason: kubeapi.Timeout, TooLarge: true}},
}

// FailureOf returns what a reason stands for.
func FailureOf(reason string) *kubeapi.Failure { return reasons[reason] }

// String writes an answer as ParseAnswer reads it.
func (a Answer) String() string {
	if a.Fail != "" {
		return "fail " + a.Fail
	}
	if a.List != nil {
		s := "list " + strconv.FormatInt(a.List.Version, 10)
		for _, o := range a.List.Items {
			s += " " + nameOf(o)
		}
		if a.List.Continue != "" {
			s += " more"
		}
		return s
	}
	var steps []string
	for _, step := range a.Steps {
		steps = append(steps, step.String())
	}
	if steps == nil {
		return "nothing"
	}
	return strings.Join(steps, ", ")
}

func nameOf(o *kubeapi.Object) string { return o.Name + "@" + strconv.FormatInt(o.Version, 10) }

// String writes a step.
func (s Step) String() string {
	e := &s.Event
	switch {
	case s.Wait != 0:
		return "wait " + s.Wait.String()
	case e.Type == kubeapi.Error:
		return "event " + s.Reason
	case e.InitialEnd:
		return "end " + strconv.FormatInt(e.Version, 10)
	case e.Type == kubeapi.Bookmark:
		return "mark " + strconv.FormatInt(e.Version, 10)
	}
	return strings.ToLower(e.Type.String()) + " " + nameOf(e.Object)
}

var errAnswer = errors.New("no such answer")

// ParseAnswer reads an answer.
func ParseAnswer(s string) (a Answer, err error) {
	words := strings.Fields(s)
	switch {
	case s == "nothing":
		return a, nil
	case words[0] == "fail" && len(words) == 2 && reasons[words[1]] != nil:
		return Answer{Fail: words[1]}, nil
	case words[0] == "list" && len(words) > 1:
		return parseList(words[1:])
	}
	for part := range strings.SplitSeq(s, ", ") {
		step, err := parseStep(part)
		if err != nil {
			return a, fmt.Errorf("%q: %w", part, err)
		}
		a.Steps = append(a.Steps, step)
	}
	return a, nil
}

func parseList(words []string) (Answer, error) {
	l := &kubeapi.ObjectList{}
	if words[len(words)-1] == "more" {
		l.Continue, words = "more", words[:len(words)-1]
	}
	version, err := strconv.ParseInt(words[0], 10, 64)
	for _, w := range words[1:] {
		o, fault := parseObject(w)
		l.Items, err = append(l.Items, o), errors.Join(err, fault)
	}
	l.Version = version
	return Answer{List: l}, err
}

func parseObject(s string) (*kubeapi.Object, error) {
	name, digits, _ := strings.Cut(s, "@")
	version, err := strconv.ParseInt(digits, 10, 64)
	return &kubeapi.Object{Resource: kubeapi.Pods, Namespace: "default", Name: name, Version: version}, err
}

func parseStep(s string) (step Step, err error) {
	kind, what, _ := strings.Cut(s, " ")
	e := &step.Event
	switch kind {
	case "wait":
		step.Wait, err = sim.ParseTime(what)
	case "event":
		if step.Reason, e.Type = what, kubeapi.Error; reasons[what] == nil {
			return step, errAnswer
		}
		e.Status = reasons[what].Status
	case "mark", "end":
		e.Type, e.InitialEnd = kubeapi.Bookmark, kind == "end"
		e.Version, err = strconv.ParseInt(what, 10, 64)
	case "added", "modified", "deleted":
		e.Type = map[string]kubeapi.EventType{"added": kubeapi.Added, "modified": kubeapi.Modified}[kind]
		if kind == "deleted" {
			e.Type = kubeapi.Deleted
		}
		e.Object, err = parseObject(what)
	default:
		err = errAnswer
	}
	return step, err
}
