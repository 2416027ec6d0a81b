package kubectl

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// recorded is the time of all recordings: objects are 5 s old.
const recorded = 5 * sim.Second

// absent are requests for what there is not.
var absent = regexp.MustCompile(`/(customresourcedefinitions|events|resourcequotas|limitranges|v1/nonsense)\b`)

// warned finds what an API server has warned of.
var warned = regexp.MustCompile(`(?m)^Warning: (unknown field .*|.*fractional byte value.*)$`)

// dumped finds a stored object in a JSONPath error. It includes managed fields, which recorded answers lack.
var dumped = regexp.MustCompile(`(?m)^\t\tmap\[string\].*"uid".*`)

// http429 is the first code of those that client-go repeats a request after.
const http429 = 429

// TestRecorded gives our kubectl the answers that the real one was given: it asks the same and prints the same.
func TestRecorded(t *testing.T) {
	recordings(t, func(t *testing.T, lines []recording.Line) {
		for i := range lines {
			l := &lines[i]
			if why, ok := apart[l.Command]; ok {
				t.Logf("%s: %s", l.Command, why)
				continue
			}
			if !asksOtherwise(l.Command) {
				play(t, l)
			}
		}
	})
}

// asksOtherwise reports whether ours sends other requests for a line than the real one does. TestWhole still compares
// what it prints.
func asksOtherwise(command string) bool {
	return slices.ContainsFunc([]string{
		// The recording has lost the line breaks of these answers.
		"?verbose",
		// Ours asks for /livez/etcd.
		"get componentstatuses", "get cs",
		// Ours reads the object first.
		"patch -f - -p", "scale -f -",
		// Ours rejects the path without sending it.
		"create --raw /api/v1/namespaces/default/configmaps/one", "replace --raw /api/v1/namespaces/default/configmaps -f",
		"--raw /api/v1/configmaps/one", "limit=many", "fieldValidation=strict",
		"delete --raw /api/v1/namespaces/default/configmaps/two",
		// Ours keeps the timeout to itself.
		"-w --request-timeout",
		// The recording has lost the token.
		"continue=eyJ",
	}, func(part string) bool { return strings.Contains(command, part) })
}

// play carries out one line. A clone does the same with each answer.
func play(t *testing.T, l *recording.Line) {
	p := New(recording.Args(l.Command)[1:], l.Stdin)
	var got recording.Line
	var wake sim.Time
	take := func(out Output) *kubeapi.Request {
		got.Stdout, got.Stderr, got.Exit = got.Stdout+out.Stdout, got.Stderr+out.Stderr, max(got.Exit, out.Exit)
		wake = max(wake, out.Wake)
		return out.Request
	}
	r := take(p.Start(recorded))
	for i, e := range l.Exchanges {
		if i+1 < len(l.Exchanges) && l.Exchanges[i+1].Request == e.Request && e.Code >= http429 {
			continue // client-go repeats it: that is core/rest's
		}
		if absent.MatchString(e.Request) {
			continue
		}
		if r == nil {
			t.Errorf("%s\ndoes not ask %s", l.Command, e.Request)
			return
		}
		want := request(t, e.Request)
		if a, b := described(r), described(&want); a != b || want.Manager != "" && r.Manager != want.Manager {
			t.Errorf("%s\nasks  %s\nnot   %s", l.Command, a, b)
			return
		}
		if want.Verb != kubeapi.Watch || e.Code != 200 {
			answer := response(t, want.Resource, e)
			if i == len(l.Exchanges)-1 { // they came in a header
				for _, w := range warned.FindAllStringSubmatch(l.Stderr, -1) {
					answer.Warnings = append(answer.Warnings, w[1])
				}
			}
			other := p.Clone()
			out := p.Answer(recorded, answer)
			if r = take(out); !reflect.DeepEqual(out, other.Answer(recorded, answer)) || p.Fold(1) != other.Fold(1) {
				t.Errorf("%s\na clone goes on in another way behind %s", l.Command, e.Request)
			}
			continue
		}
		for _, text := range e.Events {
			if r = take(p.Frame(recorded, &kubeapi.Frame{Events: []kubeapi.Event{eventOf(t, want.Resource, text)}})); r != nil {
				break
			}
		}
		if r == nil && !l.Interrupt && !p.Done() && wake > 0 {
			r = take(p.Wake(wake))
		}
		if r == nil && !l.Interrupt && !p.Done() {
			r = take(p.Frame(recorded, &kubeapi.Frame{End: true}))
		}
	}
	if l.Interrupt {
		take(p.Interrupt(recorded))
	}
	if r != nil || !p.Done() {
		t.Errorf("%s\nasks more: %v", l.Command, r)
		return
	}
	for _, x := range [][2]string{{got.Stdout, l.Stdout}, {got.Stderr, l.Stderr}, {strconv.Itoa(got.Exit),
		strconv.Itoa(l.Exit)}} {
		if dumped.ReplaceAllString(x[0], "") != dumped.ReplaceAllString(x[1], "") {
			t.Errorf("%s\nprints\n%s\nnot\n%s", l.Command, x[0], x[1])
		}
	}
}

// request reads one as it was recorded.
func request(t *testing.T, text string) kubeapi.Request {
	method, rest, _ := strings.Cut(text, " ")
	address, body, _ := strings.Cut(rest, " ")
	r, err := Address(address)
	if err != nil {
		t.Fatal(text, err)
	}
	r.Body = body
	fromQuery := r.Deletion
	v, _ := json.Parse(body)
	switch method, how, _ := strings.Cut(method, ":"); method {
	case "POST":
		r.Verb = kubeapi.Create
	case "PUT":
		r.Verb = kubeapi.Update
	case "DELETE":
		r.Verb, r.Body = kubeapi.Delete, ""
		r.Grace, r.Propagation = v.Get("gracePeriodSeconds").Text, v.Get("propagationPolicy").Text
		if body == "" {
			r.Deletion = fromQuery
		}
		for _, stage := range v.Get("dryRun").List {
			r.DryRun = stage.Text
		}
	case "PATCH":
		r.Verb = kubeapi.Patch
		r.PatchType = map[string]kubeapi.PatchType{"strategic-merge": kubeapi.StrategicPatch, "merge": kubeapi.MergePatch,
			"json": kubeapi.JSONPatch, "apply-patch": kubeapi.Apply}[how]
	}
	return r
}

// described writes what counts of a request.
func described(r *kubeapi.Request) string {
	body := r.Body
	if v, err := json.Parse(body); err == nil {
		body = filled(v).Sorted().Compact()
	}
	if len(body) > 20_000 {
		body = "a large body"
	} else if strings.HasPrefix(body, "(") {
		body = "a large body"
	}
	o := r.Options
	if o.Timeout >= 5*sim.Minute {
		o.Timeout = 0 // client-go draws it
	}
	return fmt.Sprintf("%v %v/%v/%v/%v %+v how=%d grace=%s%s dry=%s %s", r.Verb, r.Resource, r.Namespace, r.Name, r.Sub, o,
		r.PatchType, r.Grace, r.Propagation, r.DryRun, body)
}

// filled returns a value without what is empty: typed clients send that, too.
func filled(v json.Value) json.Value {
	if v.Kind == json.IsArray {
		v.List = slices.Clone(v.List)
		for i := range v.List {
			v.List[i] = filled(v.List[i])
		}
	}
	if v.Kind != json.IsObject {
		return v
	}
	full := json.Object(nil)
	for i, x := range v.List {
		if x = filled(x); x.Kind > json.IsFalse && (len(x.List) > 0 || x.Text != "") || x.Kind == json.IsTrue {
			full = full.With(x, v.Keys[i])
		}
	}
	return full
}

// response reads an answer as it was recorded.
func response(t *testing.T, r kubeapi.Resource, e recording.Exchange) *kubeapi.Response {
	if r == kubeapi.NoResource && e.Code == 404 {
		return &kubeapi.Response{Code: e.Code, Status: &kubeapi.Status{Code: e.Code, Reason: kubeapi.NotFound,
			Message: errNoSuchPath().Error()}}
	}
	if r == kubeapi.NoResource {
		return &kubeapi.Response{Code: e.Code, Status: &kubeapi.Status{Success: true, Message: e.Answer}}
	}
	if strings.HasPrefix(e.Answer, "(") { // it was too long to be kept
		e.Answer = "{}"
	}
	v, err := json.Parse(e.Answer)
	if err != nil {
		t.Fatalf("%s: %v: %s", e.Request, err, e.Answer)
	}
	a := &kubeapi.Response{Code: e.Code}
	switch kind := v.Get("kind").Text; {
	case kind == "Status":
		a.Status = statusOf(v)
	case strings.HasSuffix(kind, "List"):
		a.List = &kubeapi.ObjectList{Version: versionOf(v), Continue: v.Get("metadata", "continue").Text}
		a.List.Remaining, _ = v.Get("metadata", "remainingItemCount").Number()
		for _, x := range v.Get("items").List {
			x = x.With(json.String(r.APIVersion()), "apiVersion").With(json.String(r.Names().Kind), "kind")
			a.List.Items = append(a.List.Items, objectOf(t, r, x))
		}
	default:
		a.Object = objectOf(t, r, v)
	}
	return a
}

func versionOf(v json.Value) int64 {
	n, _ := strconv.ParseInt(v.Get("metadata", "resourceVersion").Text, 10, 64)
	return n
}

func statusOf(v json.Value) *kubeapi.Status {
	code, _ := v.Get("code").Number()
	s := &kubeapi.Status{Success: v.Get("status").Text == "Success", Code: int(code), Message: v.Get("message").Text,
		Reason: kubeapi.Reason(v.Get("reason").Text), UID: v.Get("details", "uid").Text}
	if s.Success {
		s.Code, s.Name = 200, v.Get("details", "name").Text
		s.Resource, _ = kubeapi.ResourceOf(v.Get("details", "kind").Text)
	}
	for _, c := range v.Get("details", "causes").List {
		s.Causes = append(s.Causes, c.Get("field").Text+": "+c.Get("message").Text)
	}
	return s
}

func objectOf(t *testing.T, r kubeapi.Resource, v json.Value) *kubeapi.Object {
	o, err := kubeapi.ReadObject(r, v.Without("metadata", "resourceVersion").Compact(), versionOf(v))
	if err != nil {
		t.Fatal(err)
	}
	return o
}

func eventOf(t *testing.T, r kubeapi.Resource, text string) (e kubeapi.Event) {
	v, err := json.Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	for e.Type = kubeapi.Added; e.Type.String() != v.Get("type").Text; e.Type++ {
	}
	switch o := v.Get("object"); e.Type {
	case kubeapi.Error:
		e.Status = statusOf(o)
	case kubeapi.Bookmark:
		e.Version, e.InitialEnd = versionOf(o), o.Get("metadata", "annotations", "k8s.io/initial-events-end").Text == "true"
	default:
		e.Object = objectOf(t, r, o)
	}
	return e
}

// apart are lines of which ours prints something else, and why.
var apart = map[string]string{
	"kubectl version":            "the recorded binary has no version number",
	"kubectl version -o json":    "the recorded binary has no version number",
	"kubectl get all":            "there are fewer resources",
	"kubectl create secret":      "help is short here",
	"kubectl get --raw /version": "it says less",

	"kubectl label pod web --list":                     "the real one prints them in any order",
	"kubectl get pods --sort-by=.metadata -o name":     "the real one crashes",
	"kubectl create -f missing.yaml":                   "files are refused",
	"kubectl create configmap bad --from-file=missing": "files are refused",
}
