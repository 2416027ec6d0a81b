package real

import (
	"encoding/json"
	"flag"
	"math/rand/v2"
	"reflect"
	"regexp"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	kjson "sigs.k8s.io/json"

	ours "github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

var objects = flag.Int("objects", 20_000, "how many objects are read")

// kinds are Go's types for the objects of each resource.
var kinds = map[kubeapi.Resource]reflect.Type{
	kubeapi.Pods:        reflect.TypeFor[corev1.Pod](),
	kubeapi.ConfigMaps:  reflect.TypeFor[corev1.ConfigMap](),
	kubeapi.Secrets:     reflect.TypeFor[corev1.Secret](),
	kubeapi.Leases:      reflect.TypeFor[coordinationv1.Lease](),
	kubeapi.Deployments: reflect.TypeFor[appsv1.Deployment](),
	kubeapi.ReplicaSets: reflect.TypeFor[appsv1.ReplicaSet](),
	kubeapi.Namespaces:  reflect.TypeFor[corev1.Namespace](),
	kubeapi.Events:      reflect.TypeFor[corev1.Event](),
	kubeapi.Nodes:       reflect.TypeFor[corev1.Node](),
	kubeapi.Services:    reflect.TypeFor[corev1.Service](),
}

// TestTypes reads random objects with fields that do not exist and values of a wrong kind, as Kubernetes does and as
// core/kube does: both say the same.
func TestTypes(t *testing.T) {
	unknown, wrong := 0, 0
	for seed := range *objects {
		g := &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 1))}
		kind := kinds[kubeapi.AllResources()[seed%len(kinds)]]
		body, err := json.Marshal(g.value(kind, 0))
		if err != nil {
			t.Fatal(err)
		}
		strict, err := kjson.UnmarshalStrict(body, reflect.New(kind).Interface())
		v, _ := ours.Parse(string(body))
		_, names, text := strategy.Decode(kind.Name(), v)
		switch {
		case err != nil:
			if wrong++; text != embedded.ReplaceAllString(err.Error(), ".") {
				t.Fatalf("seed %d: %s\nours:   %s\ntheirs: %v", seed, body, text, err)
			}
		default:
			var all []string
			for _, e := range strict {
				all = append(all, strings.TrimPrefix(e.Error(), "unknown field "))
			}
			unknown += len(all)
			if a, b := strings.Join(names, " "), strings.Join(all, " "); a != b || text != "" {
				t.Fatalf("seed %d: %s\nours:   %s %s\ntheirs: %s", seed, body, a, text, b)
			}
		}
	}
	if unknown < *objects/10 || wrong < *objects/10 {
		t.Errorf("%d unknown fields and %d wrong values are too few", unknown, wrong)
	}
}

// embedded are types within others whose name Go puts into the path of a field.
var embedded = regexp.MustCompile(`\.(TypeMeta|VolumeSource|ProbeHandler|LocalObjectReference)\.`)

// generator makes values for Go's types, and now and then others.
type generator struct{ *rand.Rand }

// deepest is how deep objects are.
const deepest = 9

func (g *generator) value(t reflect.Type, depth int) any {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if _, own := reflect.PointerTo(t).MethodByName("UnmarshalJSON"); own || !looksInto(t) { // with errors of its own
		return nil
	}
	if others := []any{"text", 5, true, map[string]any{"a": 1}, []any{1}}; depth > 0 && g.IntN(60) == 0 {
		if t == reflect.TypeFor[[]byte]() { // Go takes a list of numbers for bytes, too
			others = others[:4]
		}
		return others[g.IntN(len(others))]
	}
	switch t.Kind() {
	case reflect.String:
		return "text"
	case reflect.Bool:
		return g.IntN(2) == 0
	case reflect.Int32, reflect.Int64:
		return g.IntN(100)
	case reflect.Map:
		return map[string]any{"a": g.value(t.Elem(), depth+1), "b": g.value(t.Elem(), depth+1)}
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Uint8 {
			return "dGV4dA=="
		}
		return []any{g.value(t.Elem(), depth+1), g.value(t.Elem(), depth+1)}
	}
	object := map[string]any{}
	g.fields(t, depth, object)
	if g.IntN(20) == 0 {
		object["colour"] = "red"
	}
	return object
}

// looksInto reports whether ours knows the fields of a type. It takes what is in the others as it comes.
func looksInto(t reflect.Type) bool {
	if t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if name, _, _ := strings.Cut(t.Field(i).Tag.Get("json"), ","); name != "" {
			_, unknown, _ := strategy.Decode(t.Name(), ours.Object([]string{name}, ours.Value{}))
			return len(unknown) == 0
		}
	}
	return true
}

func (g *generator) fields(t reflect.Type, depth int, object map[string]any) {
	for i := range t.NumField() {
		f := t.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		if name == "" {
			g.fields(f.Type, depth, object)
		} else if depth < deepest && g.IntN(3) == 0 {
			object[name] = g.value(f.Type, depth+1)
		}
	}
}
