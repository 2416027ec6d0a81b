// Package values compares quantities and JSONPath, as the simulated kubectl and API server treat them, with
// Kubernetes' own implementations.
package values

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/resource"
	k8sjson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/util/jsonpath"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/kubectl"
)

// draw joins one random choice from each list. Choices are separated by "|".
func draw(r *rand.Rand, lists ...string) string {
	var b strings.Builder
	for _, list := range lists {
		choices := strings.Split(list, "|")
		b.WriteString(choices[r.IntN(len(choices))])
	}
	return b.String()
}

func TestQuantities(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 20000 {
		text := draw(r, "|||-|+", "0|1|7|12|100|1000|1024|1536|999999|007|", "|||.5|.25|.001|.0005|.1234567891|.|.0",
			"|||m|u|n|k|M|G|T|Ki|Mi|Gi|Ti|e3|e-2|E6|e+1|K|mi|GB|e| ")
		pod := json.Filled(`{"spec":{"containers":[{"resources":{"limits":{"cpu":$}}}]}}`, text)
		known, _, got := strategy.Decode("Pod", pod)
		if got == "" {
			got = known.Get("spec", "containers").List[0].Get("resources", "limits", "cpu").Text
		}
		var q resource.Quantity
		want := ""
		if err := q.UnmarshalJSON([]byte(`"` + text + `"`)); err != nil {
			want = err.Error()
		} else {
			q.RoundUp(resource.Milli)
			number, suffix := q.CanonicalizeBytes(nil)
			want = string(number) + string(suffix)
		}
		if got != want {
			t.Fatalf("%q: got %s, want %s", text, got, want)
		}
	}
}

// object has no map with several fields below "a", where wildcards look: the real order of those is random.
const object = `{"a":[{"b":1},{"b":2},{"c":[{"b":"x"},{"b":"y"}]},{"d":true},{"e.f":"z"}],"metadata":{}}`

// ourJSONPath returns what kubectl prints for a template, and whether it fails.
func ourJSONPath(t *testing.T, template string) (text string, failed bool) {
	t.Helper()
	o, err := kubeapi.ReadObject(kubeapi.ConfigMaps, object, 0)
	if err != nil {
		t.Fatal(err)
	}
	p := kubectl.New([]string{"get", "cm", "x", "-o", "jsonpath=" + template}, "")
	p.Start(0)
	out := p.Answer(0, &kubeapi.Response{Code: 200, Object: o})
	return out.Stdout + out.Stderr, out.Exit != 0
}

func TestJSONPath(t *testing.T) {
	var data any
	if err := k8sjson.Unmarshal([]byte(object), &data); err != nil {
		t.Fatal(err)
	}
	const (
		elements = `[*]|[*]|[0]|[2]|[-1]|[9]|[1:3]|[:-1]|[::2]|[3:1]|[0,2]|[x]|[?(@.b)]|[?(@.b==2)]|[?(@.b<=1)]|` +
			`[?(@.b!="x")]|[?(@.d==true)]|[?(@.c[0].b > 'a')]|`
		fields = `.b|.b|.c|.c[*].b|.c[-1:]|..b|.none|['b','d']|.e\.f|['e\.f']|||`
	)
	r := rand.New(rand.NewPCG(1, 2))
	for i := range 5000 {
		template := draw(r, "|text ", "{.a|{$.a|{ .a", elements, fields, `}|}{"\t"}|}{.a[0].b}|`)
		if i%3 == 0 {
			template = draw(r, "{range .a", elements, "}<{@", fields, `}|}{range .c[*]}{.b},{end}`, `>{end}|{"\n"}{end}.`)
		}
		var want bytes.Buffer
		path := jsonpath.New("").AllowMissingKeys(true)
		err := path.Parse(template)
		if err == nil {
			err = path.Execute(&want, data)
		}
		switch got, failed := ourJSONPath(t, template); {
		case failed != (err != nil), failed && !strings.Contains(got, err.Error()), !failed && got != want.String():
			t.Fatalf("%s: got %q, want %q, %v", template, got, &want, err)
		}
	}
}
