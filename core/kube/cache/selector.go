package cache

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Selector is which objects a list or a watch is about. The zero Selector is all of them. It is immutable.
type Selector struct {
	Namespace, Name string // ""; any
	fields, labels  []requirement
}

// requirement is one condition; all of them have to hold.
type requirement struct {
	key    string
	op     operator
	values []string
}

type operator uint8

const (
	in    operator = iota // the value is one of these; without the key it does not hold
	notIn                 // likewise, but holds without the key
	exists
	existsNot
	above // as numbers
	below
)

// Select reads the selectors of a request (apimachinery pkg/labels/selector.go and pkg/fields/selector.go). Its errors
// are those that a client gets.
func Select(r kubeapi.Resource, namespace, name, labels, fields string) (Selector, error) {
	s := Selector{Namespace: namespace, Name: name}
	var err error
	if s.labels, err = parseLabels(labels); err != nil {
		return s, err
	}
	if s.fields, err = parseFields(r, fields); err != nil {
		return s, err
	}
	if one, ok := s.exactly("metadata.name"); ok && name == "" {
		s.Name = one
	} else if ok && one != name {
		return s, errors.New("fieldSelector metadata.name doesn't match requested name")
	}
	if one, ok := s.exactly("metadata.namespace"); ok && namespace == "" {
		s.Namespace = one
	}
	return s, nil
}

// exactly returns the value that a field has to have, if the selector says that.
func (s *Selector) exactly(field string) (string, bool) {
	for i := range s.fields {
		if r := &s.fields[i]; r.key == field && r.op == in {
			return r.values[0], true
		}
	}
	return "", false
}

// ByNode reports whether pods have to be on a certain node: the cache has an index for that.
func (s *Selector) ByNode() bool {
	_, ok := s.exactly(nodeName)
	return ok
}

// SameNode reports whether a pod is on that node.
func (s *Selector) SameNode(o *kubeapi.Object) bool {
	node, _ := s.exactly(nodeName)
	return o.Node == node
}

// Filters reports whether it selects by labels or fields, beyond one namespace: then nobody knows how many are left of
// a list.
func (s *Selector) Filters() bool { return len(s.labels)+len(s.fields) > 0 }

// Matches reports whether an object is selected.
func (s *Selector) Matches(o *kubeapi.Object) bool {
	if s.Namespace != "" && o.Namespace != s.Namespace || s.Name != "" && o.Name != s.Name {
		return false
	}
	for i := range s.labels {
		value, ok := label(o, s.labels[i].key)
		if !s.labels[i].holds(value, ok) {
			return false
		}
	}
	for i := range s.fields {
		if !s.fields[i].holds(field(o, s.fields[i].key), true) {
			return false
		}
	}
	return true
}

func (r *requirement) holds(value string, ok bool) bool {
	switch r.op {
	case in:
		return ok && slices.Contains(r.values, value)
	case notIn:
		return !ok || !slices.Contains(r.values, value)
	case exists, existsNot:
		return ok == (r.op == exists)
	}
	n, err := strconv.ParseInt(value, 10, 64)
	limit, _ := strconv.ParseInt(r.values[0], 10, 64) // it was a number when it was read
	return ok && err == nil && (r.op == above && n > limit || r.op == below && n < limit)
}

func label(o *kubeapi.Object, name string) (string, bool) {
	for i := range o.Labels {
		if o.Labels[i].Name == name {
			return o.Labels[i].Value, true
		}
	}
	return "", false
}

const nodeName = "spec.nodeName"

func field(o *kubeapi.Object, path string) string {
	switch path {
	case "metadata.name":
		return o.Name
	case "metadata.namespace":
		return o.Namespace
	case nodeName:
		return o.Node
	case "status.phase":
		if o.Resource == kubeapi.Pods {
			return o.Phase
		}
	}
	v, _ := json.Parse(o.Text) // it was JSON when the object was read
	switch path {
	case "spec.hostNetwork", "spec.unschedulable":
		return strconv.FormatBool(v.Get(strings.Split(path, ".")...).Kind == json.IsTrue)
	case "source":
		return cmp.Or(v.Get("source", "component").Text, v.Get("reportingComponent").Text)
	}
	return v.Get(strings.Split(path, ".")...).Text
}

// selectable has the fields that objects of a resource are found by, beside name and namespace.
var selectable = [...][]string{
	kubeapi.Pods: {nodeName, "spec.restartPolicy", "spec.schedulerName", "spec.serviceAccountName", "status.phase",
		"status.podIP", "status.podIPs", "spec.hostNetwork", "status.nominatedNodeName"},
	kubeapi.Secrets:    {"type"},
	kubeapi.Namespaces: {"status.phase"},
	kubeapi.Events: {"involvedObject.kind", "involvedObject.namespace", "involvedObject.name", "involvedObject.uid",
		"involvedObject.apiVersion", "involvedObject.resourceVersion", "involvedObject.fieldPath", "reason",
		"reportingComponent", "source", "type"},
	kubeapi.Nodes:           {"spec.unschedulable"},
	kubeapi.Services:        {"spec.clusterIP", "spec.type"},
	kubeapi.CustomResources: {},
}

func parseFields(r kubeapi.Resource, text string) ([]requirement, error) {
	terms := strings.Split(text, ",")
	slices.Sort(terms)
	var list []requirement
	for _, term := range terms {
		if term == "" {
			continue
		}
		i := strings.IndexAny(term, "!=")
		if i < 0 || term[i] == '!' && !strings.HasPrefix(term[i:], "!=") {
			return nil, fmt.Errorf("invalid selector: '%s'; can't understand '%s'", text, term)
		}
		req := requirement{key: term[:i], values: []string{strings.TrimPrefix(term[i+1:], "=")}}
		if term[i] == '!' {
			req.op = notIn
		}
		if strings.Contains(req.values[0], "=") {
			return nil, errors.New("invalid field selector: unescaped character in value: 61")
		}
		if err := known(r, req.key); err != nil {
			return nil, err
		}
		list = append(list, req)
	}
	return list, nil
}

// known returns why a resource has no such field to select by.
func known(r kubeapi.Resource, field string) error {
	if field == "metadata.name" || field == "metadata.namespace" ||
		int(r) < len(selectable) && slices.Contains(selectable[r], field) {
		return nil
	}
	if int(r) < len(selectable) && selectable[r] != nil {
		return errors.New("field label not supported: " + field)
	}
	return fmt.Errorf("%q is not a known field selector: only %q, %q", field, "metadata.name", "metadata.namespace")
}

// words cuts a selector of labels into its parts: operators, brackets, commas, and what stands between them.
func words(text string) []string {
	const symbols = "()<>=!,"
	var list []string
	for text = strings.TrimLeft(text, " \t\r\n"); text != ""; text = strings.TrimLeft(text, " \t\r\n") {
		n := strings.IndexAny(text, symbols+" \t\r\n")
		switch {
		case n < 0:
			n = len(text)
		case n == 0:
			n = 1
			if len(text) > 1 && (text[:2] == "==" || text[:2] == "!=") {
				n = 2
			}
		}
		list, text = append(list, text[:n]), text[n:]
	}
	return list
}

// labelReader reads a selector of labels word by word.
type labelReader struct{ rest []string }

// next takes a word; behind the last there are empty ones.
func (r *labelReader) next() string {
	w := r.peek()
	if len(r.rest) > 0 {
		r.rest = r.rest[1:]
	}
	return w
}

func (r *labelReader) peek() string {
	if len(r.rest) == 0 {
		return ""
	}
	return r.rest[0]
}

func isWord(w string) bool { return w != "" && !strings.ContainsAny(w[:1], "()<>=!,") }

func parseLabels(text string) ([]requirement, error) {
	r := labelReader{words(text)}
	var list []requirement
	for r.peek() != "" {
		if w := r.peek(); !isWord(w) && w != "!" {
			return nil, fmt.Errorf("found '%s', expected: !, identifier, or 'end of string'", w)
		}
		req, err := r.requirement()
		if err != nil {
			return nil, fmt.Errorf("unable to parse requirement: %w", err)
		}
		list = append(list, req)
		switch w := r.next(); {
		case w == "":
		case w != ",":
			return nil, fmt.Errorf("found '%s', expected: ',' or 'end of string'", w)
		case !isWord(r.peek()) && r.peek() != "!":
			return nil, fmt.Errorf("found '%s', expected: identifier after ','", r.peek())
		}
	}
	order.Stable(list, func(a, b requirement) int { return strings.Compare(a.key, b.key) })
	return list, nil
}

func (r *labelReader) requirement() (requirement, error) {
	req := requirement{op: exists}
	if r.peek() == "!" {
		r.next()
		req.op = existsNot
	}
	if req.key = r.next(); !isWord(req.key) {
		return req, fmt.Errorf("found '%s', expected: identifier", req.key)
	}
	if w := r.peek(); w == "" || w == "," || req.op == existsNot {
		return req, nil
	}
	switch w := r.next(); w {
	case "in", "notin":
		if req.op = in; w == "notin" {
			req.op = notIn
		}
		values, err := r.set()
		req.values = values
		return req, err
	case "=", "==":
		req.op = in
	case "!=":
		req.op = notIn
	case ">":
		req.op = above
	case "<":
		req.op = below
	default:
		return req, fmt.Errorf("found '%s', expected: in, notin, =, ==, !=, gt, lt", w)
	}
	value := ""
	if w := r.peek(); w != "" && w != "," {
		if value = r.next(); !isWord(value) {
			return req, fmt.Errorf("found '%s', expected: identifier", value)
		}
	}
	req.values = []string{value}
	if _, err := strconv.ParseInt(value, 10, 64); err != nil && req.op >= above {
		return req, fmt.Errorf("values[0]: Invalid value: %q: for 'Gt', 'Lt' operators, the value must be an integer", value)
	}
	return req, nil
}

// set reads values in brackets. Where nothing stands between two commas the empty value is meant.
func (r *labelReader) set() ([]string, error) {
	if w := r.next(); w != "(" {
		return nil, fmt.Errorf("found '%s' expected: '('", w)
	}
	var values []string
	for {
		value := ""
		if isWord(r.peek()) {
			value = r.next()
		}
		values = append(values, value)
		switch w := r.next(); w {
		case ")":
			return values, nil
		case ",":
		default:
			return nil, fmt.Errorf("found '%s', expected: ',' or ')'", w)
		}
	}
}

// fold mixes the selector into a digest.
func (s *Selector) fold(h uint64) uint64 {
	h = rng.Fold(h, rng.Name(s.Namespace), rng.Name(s.Name), uint64(len(s.labels)))
	for _, list := range [...][]requirement{s.labels, s.fields} {
		for i := range list {
			h = rng.Fold(h, rng.Name(list[i].key), uint64(list[i].op))
			for _, v := range list[i].values {
				h = rng.Fold(h, rng.Name(v))
			}
		}
	}
	return h
}
