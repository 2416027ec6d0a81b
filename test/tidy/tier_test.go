package tidy

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

func TestTheFullTierLeavesNothingOut(t *testing.T) {
	all := []int{1, 2, 3, 4, 5}
	for name, want := range map[string][]int{"": {1, 4}, "full": all} {
		t.Setenv("TIER", name)
		if got := tier.Every(3, all); !slices.Equal(got, want) {
			t.Errorf("TIER=%s runs %v, want %v", name, got, want)
		}
	}
}

func TestPlainTestsDoNotNeedNode(t *testing.T) {
	startsNode := regexp.MustCompile(`exec\.Command.*"(node|npm|npx)"`)
	for _, r := range rooms(t) {
		for _, f := range r.files {
			source, err := os.ReadFile(filepath.Join(root, f.path))
			if err != nil {
				t.Fatal(err)
			}
			if startsNode.Match(source) && !strings.HasPrefix(string(source), "//go:build node") {
				t.Errorf("%s starts Node, so it needs the build tag node", f.path)
			}
		}
	}
}
