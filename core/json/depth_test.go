package json_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/json"
)

func TestNestingIsLimited(t *testing.T) {
	for depth, valid := range map[int]bool{100: true, 102: false} {
		if _, err := json.Parse(strings.Repeat("[", depth) + strings.Repeat("]", depth)); (err == nil) != valid {
			t.Errorf("%d nested arrays: %v", depth, err)
		}
	}
}
