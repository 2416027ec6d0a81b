package auth

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
)

func TestReversedRangeDependsOnTheTree(t *testing.T) {
	point := api.Permission{Key: "b"}
	span := api.Permission{Key: "d", End: "f"}
	for _, test := range []struct {
		granted []api.Permission
		end     string
		want    bool
	}{
		{[]api.Permission{point, span}, "a", false},
		{[]api.Permission{point, span}, "c", true},
		{[]api.Permission{span, point}, "a", true},
		{[]api.Permission{point, span, {Key: "g"}}, "a", true}, // A rotation makes the span the root.
	} {
		if got := coversReversed(test.granted, api.Permission{Key: "e", End: test.end}, false); got != test.want {
			t.Errorf("[e, %s) with %v: permitted is %v", test.end, test.granted, got)
		}
	}
}
