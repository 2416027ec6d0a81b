package tree

import (
	"cmp"
	"maps"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/etcdscope/etcdscope/core/rng"
	_ "github.com/etcdscope/etcdscope/internal/testkit/fixedseed"
)

// pair is an item with something beside its key.
type pair struct{ key, value int }

// byKey is an order in which some priorities are equal.
type byKey struct{}

func (byKey) Key(p pair) int               { return p.key }
func (byKey) Compare(p pair, key int) int  { return cmp.Compare(p.key, key) }
func (byKey) Priority(p pair) uint64       { return rng.Mix(1, uint64(p.key/2)) }
func (byKey) Fold(h uint64, p pair) uint64 { return rng.Fold(h, uint64(p.key), uint64(p.value)) }

type pairs = Tree[int, pair, byKey]

// rebuilt puts the items one by one, the last first.
func rebuilt(items []pair) (t pairs) {
	for _, p := range slices.Backward(items) {
		t.Put(p)
	}
	return t
}

// TestModel: a tree holds what a map holds, in order, and looks the same whatever led to it.
func TestModel(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		key := rapid.IntRange(0, 30)
		var is, kept pairs
		model, keptHash := map[int]pair{}, kept.Hash()
		for step := range rapid.IntRange(0, 80).Draw(t, "steps") {
			p := pair{key.Draw(t, "key"), step % 3}
			switch rapid.IntRange(0, 3).Draw(t, "kind") {
			case 0:
				is.Remove(p.key)
				delete(model, p.key)
			case 1:
				kept, keptHash = is, is.Hash()
			default:
				is.Put(p)
				model[p.key] = p
			}
		}
		want := slices.SortedFunc(maps.Values(model), func(a, b pair) int { return cmp.Compare(a.key, b.key) })
		if got := slices.Collect(is.From(0)); !slices.Equal(got, want) || is.Len() != len(want) {
			t.Fatalf("the tree has %d items %v, want %v", is.Len(), got, want)
		}
		var filled pairs
		filled.Fill(want)
		if is.Hash() != rebuilt(want).Hash() || is.Hash() != filled.Hash() {
			t.Fatal("the hash depends on how the tree was made")
		}
		if kept.Hash() != keptHash || kept.Hash() != rebuilt(slices.Collect(kept.From(0))).Hash() {
			t.Fatal("the tree that was kept has changed")
		}
		k := key.Draw(t, "wanted")
		known, there := model[k]
		if got, found := is.Get(k); got != known || found != there {
			t.Fatalf("the item %d is %v %v, want %v %v", k, got, found, known, there)
		}
		if first, found := is.First(); found != (len(want) > 0) || found && first != want[0] {
			t.Fatalf("the first is %v %v", first, found)
		}
		i, _ := slices.BinarySearchFunc(want, k, func(p pair, k int) int { return cmp.Compare(p.key, k) })
		if got := slices.Collect(is.From(k)); !slices.Equal(got, want[i:]) || is.Before(k) != i {
			t.Fatalf("from %d: %v after %d, want %v", k, got, is.Before(k), want[i:])
		}
	})
}

// TestFlat: a hundred thousand items in a row are not a list.
func TestFlat(t *testing.T) {
	items := make([]pair, 100_000)
	for i := range items {
		items[i].key = i
	}
	var is pairs
	is.Fill(items)
	if d := is.root.depth(); d > 60 {
		t.Errorf("the tree is %d deep", d)
	}
}

// depth is how many nodes are above each other.
func (n *node[K, T, O]) depth() int {
	if n == nil {
		return 0
	}
	return 1 + max(n.left.depth(), n.right.depth())
}
