package kubeapi_test

import (
	"maps"
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	_ "github.com/etcdscope/etcdscope/internal/testkit/fixedseed"
)

// TestStoreModel: a store holds what a map holds, in the order of keys, and looks the same whatever led to it.
func TestStoreModel(t *testing.T) {
	namespaces := []string{"", "a", "a-b", "ab", "b"}
	rapid.Check(t, func(t *rapid.T) {
		var s, kept kubeapi.Store
		model := map[string]*kubeapi.Object{}
		keptHash := kept.Hash()
		sorted := func() []*kubeapi.Object {
			list := make([]*kubeapi.Object, 0, len(model))
			for _, key := range slices.Sorted(maps.Keys(model)) {
				list = append(list, model[key])
			}
			return list
		}
		for step := range rapid.IntRange(0, 60).Draw(t, "steps") {
			o := &kubeapi.Object{Resource: kubeapi.Pods, Namespace: rapid.SampledFrom(namespaces[1:]).Draw(t, "namespace"),
				Name: rapid.SampledFrom([]string{"x", "x-y", "y"}).Draw(t, "name"), Version: int64(step + 1)}
			switch rapid.IntRange(0, 3).Draw(t, "kind") {
			case 0:
				s = s.Without(o.Namespace, o.Name)
				delete(model, o.Key())
			case 1:
				kept, keptHash = s, kubeapi.StoreOf(sorted()).Hash()
			default:
				s = s.With(o)
				model[o.Key()] = o
			}
		}
		want := sorted()
		if mixed := slices.Concat(want[len(want)/2:], want); s.Hash() != kubeapi.StoreOf(mixed).Hash() {
			t.Fatal("a store of objects that are not in order has lost some")
		}
		if got := slices.Collect(s.All()); !slices.Equal(got, want) || s.Len() != len(want) {
			t.Fatalf("%d objects %v, want %v", s.Len(), got, want)
		}
		if s.Hash() != kubeapi.StoreOf(want).Hash() || kept.Hash() != keptHash {
			t.Fatal("the digest depends on how the store was made, or one that was kept has changed")
		}
		namespace := rapid.SampledFrom(namespaces).Draw(t, "from namespace")
		name := rapid.SampledFrom([]string{"", "x", "x-z"}).Draw(t, "from name")
		key := kubeapi.Pods.Key(namespace, name)
		if namespace == "" {
			name, key = "", kubeapi.Pods.Prefix()
		}
		i := slices.IndexFunc(want, func(o *kubeapi.Object) bool { return o.Key() >= key })
		if i < 0 {
			i = len(want)
		}
		if got := slices.Collect(s.From(namespace, name)); !slices.Equal(got, want[i:]) || s.Before(namespace, name) != i {
			t.Fatalf("from %s: %v after %d, want %v", key, got, s.Before(namespace, name), want[i:])
		}
		if got := s.Get(namespace, name); got != model[key] {
			t.Fatalf("%s is %v, want %v", key, got, model[key])
		}
	})
}

// BenchmarkStore: a write among a hundred thousand pods, of which the state before is kept.
func BenchmarkStore(b *testing.B) {
	var list []*kubeapi.Object
	for i := range 100_000 {
		list = append(list, &kubeapi.Object{Namespace: "default", Name: "pod-" + strconv.Itoa(100_000+i), Version: 1})
	}
	s := kubeapi.StoreOf(list)
	b.ReportAllocs()
	for b.Loop() {
		s = s.With(list[777])
	}
}
