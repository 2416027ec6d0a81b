package api

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/mvcc"
)

func TestAStreamsChunksApproachTheTarget(t *testing.T) {
	var whole RangeReply
	for i := range 75 {
		whole.KVs = append(whole.KVs, mvcc.KeyValue{Key: fmt.Sprintf("/pods/%02d", i)})
	}
	whole.Count = 75
	ten := keysSize(RangeReply{RangeResult: mvcc.RangeResult{KVs: whole.KVs[:10]}})

	for target, want := range map[int][]int{
		100 * ten: {10, 20, 40, 5},
		2 * ten:   {10, 10, 10, 10, 10, 10, 10, 5}, // Half the target is near enough,
		ten / 2:   {10, 10, 10, 10, 10, 10, 10, 5}, // and so is twice the target.
		ten / 3:   append([]int{10}, slices.Repeat([]int{5}, 13)...),
	} {
		var sizes []int
		var keys []mvcc.KeyValue
		chunks := SplitRange(whole, target)
		for i, chunk := range chunks {
			sizes = append(sizes, len(chunk.KVs))
			keys = append(keys, chunk.KVs...)
			if hasCount := chunk.Count == whole.Count; hasCount != (i == len(chunks)-1) {
				t.Errorf("chunk %d of %d has the count %d", i+1, len(chunks), chunk.Count)
			}
		}
		sameKey := func(a, b mvcc.KeyValue) bool { return a.Key == b.Key }
		if !slices.Equal(sizes, want) || !slices.EqualFunc(keys, whole.KVs, sameKey) {
			t.Errorf("for %d bytes, the chunks have %v keys, want %v", target, sizes, want)
		}
	}
}
