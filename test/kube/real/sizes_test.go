package real

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	ours "github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
)

// stored returns how many bytes Kubernetes stores for an object, and core/kube's count.
func stored(t *testing.T, of kubeapi.Resource, obj runtime.Object) (theirs, count int) {
	body, err := json.Marshal(obj)
	if err != nil {
		t.Fatal(err)
	}
	o, err := kubeapi.ReadObject(of, string(body), 0)
	if err != nil {
		t.Fatal(err)
	}
	var b bytes.Buffer
	if err := protobuf.NewSerializer(nil, nil).Encode(obj, &b); err != nil {
		t.Fatal(err)
	}
	return b.Len(), strategy.Size(o)
}

// TestSizes counts what random objects take in etcd.
func TestSizes(t *testing.T) {
	for seed := range *objects {
		of := kubeapi.AllResources()[seed%len(kinds)]
		kind := kinds[of]
		g := &filler{rand.New(rand.NewPCG(uint64(seed), 2))}
		obj := reflect.New(kind)
		g.fill(obj.Elem(), 0)
		obj.Interface().(runtime.Object).GetObjectKind().SetGroupVersionKind(
			schema.FromAPIVersionAndKind(of.APIVersion(), kind.Name()))
		if theirs, count := stored(t, of, obj.Interface().(runtime.Object)); theirs != count {
			body, _ := json.Marshal(obj.Interface())
			t.Fatalf("seed %d: %s\ntakes %d bytes, we count %d", seed, body, theirs, count)
		}
	}
}

// TestTypicalSizes counts what objects take that core/kube has made.
func TestTypicalSizes(t *testing.T) {
	const pod = `"spec":{"containers":[{"name":"web","image":"nginx:1.29","ports":[{"containerPort":80}],` +
		`"resources":{"requests":{"cpu":"100m","memory":"64Mi"}},"env":[{"name":"COLOUR","value":"blue"}]}]}`
	const replicated = `{"metadata":{"name":"web"},"spec":{"replicas":3,"selector":{"matchLabels":{"app":"web"}},` +
		`"template":{"metadata":{"labels":{"app":"web"}},` + pod + `}}}`
	for of, body := range map[kubeapi.Resource]string{
		kubeapi.Pods:        `{"metadata":{"name":"web","labels":{"app":"web"}},` + pod + `}`,
		kubeapi.ConfigMaps:  `{"metadata":{"name":"web"},"data":{"colour":"blue","empty":""}}`,
		kubeapi.Secrets:     `{"metadata":{"name":"web"},"stringData":{"password":"swordfish"}}`,
		kubeapi.Leases:      `{"metadata":{"name":"web"},"spec":{"renewTime":"2026-01-01T00:00:01.500000Z"}}`,
		kubeapi.Deployments: replicated,
		kubeapi.ReplicaSets: replicated,
		kubeapi.Namespaces:  `{"metadata":{"name":"web"}}`,
	} {
		v, err := ours.Parse(body)
		if err != nil {
			t.Fatal(err)
		}
		target := strategy.Target{Resource: of, Namespace: "default", Chance: rng.New(1, "sizes")}
		if of.Names().Cluster {
			target.Namespace = ""
		}
		o, status := strategy.Create(target, v)
		if status != nil {
			t.Fatal(status.Message)
		}
		none := reflect.New(kinds[of]).Interface().(runtime.Object)
		none.GetObjectKind().SetGroupVersionKind(schema.FromAPIVersionAndKind(of.APIVersion(), kinds[of].Name()))
		created := compareSizes(t, o, none, "kubectl-create")
		if of != kubeapi.Pods {
			continue
		}
		report, _ := ours.Parse(running)
		if o, status = strategy.Status(target, o, report); status != nil {
			t.Fatal(status.Message)
		}
		compareSizes(t, o, created, "kubelet")
	}
}

// running is what a kubelet reports.
const running = `{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True",` +
	`"lastTransitionTime":"2026-01-01T00:00:03Z"},{"type":"PodScheduled","status":"True",` +
	`"lastTransitionTime":"2026-01-01T00:00:01Z"}],"containerStatuses":[{"name":"web","image":"nginx:1.29","ready":true,` +
	`"started":true,"state":{"running":{"startedAt":"2026-01-01T00:00:02Z"}}}],"hostIP":"10.0.0.1","podIP":"10.244.0.1",` +
	`"podIPs":[{"ip":"10.244.0.1"}],"startTime":"2026-01-01T00:00:01Z"}}`

// compareSizes counts what an object takes when somebody has written it over another, which it returns with its
// managedFields.
func compareSizes(t *testing.T, o *kubeapi.Object, was runtime.Object, manager string) runtime.Object {
	obj := reflect.New(kinds[o.Resource]).Interface().(runtime.Object)
	if err := json.Unmarshal([]byte(o.Text), obj); err != nil {
		t.Fatal(err)
	}
	theirs, _ := stored(t, o.Resource, obj)
	if theirs != strategy.Size(o) {
		t.Errorf("%s takes %d bytes, we count %d", o.Text, theirs, strategy.Size(o))
	}
	sub, reset := "", "status"
	if manager == "kubelet" {
		sub, reset = "status", "spec"
	}
	var err error
	if obj, err = fieldManager(t, o.Resource, sub, reset).Update(was, obj, manager); err != nil {
		t.Fatal(err)
	}
	all, _ := stored(t, o.Resource, obj)
	count := strategy.Stored(o)
	t.Logf("%s of %s: %d bytes, %d with managed fields, which are taken for %d; %d as JSON", o.Resource, manager, theirs,
		all, count, len(o.Text))
	if max(count-all, all-count) > all/10 {
		t.Errorf("%s takes %d bytes with managed fields, we count %d", o.Text, all, count)
	}
	return obj
}

// fieldManager returns Kubernetes' for requests for a subresource, which leave a part of objects alone.
func fieldManager(t *testing.T, of kubeapi.Resource, sub, leaves string) *managedfields.FieldManager {
	kind := schema.FromAPIVersionAndKind(of.APIVersion(), kinds[of].Name())
	filter := fieldpath.NewExcludeSetFilter(fieldpath.NewSet(fieldpath.MakePathOrDie(leaves)))
	m, err := managedfields.NewDefaultFieldManager(typed, scheme.Scheme, scheme.Scheme, scheme.Scheme, kind,
		kind.GroupVersion(), sub, map[fieldpath.APIVersion]fieldpath.Filter{fieldpath.APIVersion(of.APIVersion()): filter})
	if err != nil {
		t.Fatal(err)
	}
	return m
}

var typed = applyconfigurations.NewTypeConverter(scheme.Scheme)

// filler gives Go's types random values.
type filler struct{ *rand.Rand }

func (g *filler) fill(v reflect.Value, depth int) {
	at := time.Unix(1_800_000_000+g.Int64N(1e8), 0)
	switch v.Addr().Interface().(type) {
	case *metav1.Time:
		v.Set(reflect.ValueOf(metav1.Time{Time: at}))
		return
	case *metav1.MicroTime:
		v.Set(reflect.ValueOf(metav1.MicroTime{Time: at.Add(time.Duration(g.IntN(1e6)) * time.Microsecond)}))
		return
	case *resource.Quantity:
		v.Set(reflect.ValueOf(*resource.NewMilliQuantity(g.Int64N(1e6), resource.DecimalSI)))
		return
	case *intstr.IntOrString:
		v.Set(reflect.ValueOf([]intstr.IntOrString{intstr.FromInt32(g.Int32N(1e5)), intstr.FromString("25%")}[g.IntN(2)]))
		return
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(strings.Repeat("é", g.IntN(100)))
	case reflect.Bool:
		v.SetBool(g.IntN(2) == 0)
	case reflect.Int32, reflect.Int64:
		v.SetInt(int64(int32(g.Uint32()) >> g.IntN(32)))
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		g.fill(v.Elem(), depth)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), g.IntN(3), 2))
		for i := range v.Len() {
			g.fill(v.Index(i), depth)
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for _, key := range []string{"a", strings.Repeat("b", 130)}[:g.IntN(3)] {
			value := reflect.New(v.Type().Elem()).Elem()
			g.fill(value, depth)
			v.SetMapIndex(reflect.ValueOf(key).Convert(v.Type().Key()), value)
		}
	case reflect.Uint8:
		v.SetUint(uint64(g.IntN(256)))
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); depth < deepest && f.Name != "StringData" && known(f.Type) && g.IntN(3) == 0 {
				g.fill(v.Field(i), depth+1)
			}
		}
	}
}

// known reports whether ours has the fields of what a field holds.
func known(t reflect.Type) bool {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Map || t.Kind() == reflect.Slice {
		t = t.Elem()
	}
	_, own := reflect.PointerTo(t).MethodByName("UnmarshalJSON")
	return own && t != reflect.TypeFor[metav1.FieldsV1]() || looksInto(t)
}
