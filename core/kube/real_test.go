package kube_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
)

// TestAsTheRealOne holds an API server against what Kubernetes' own storage has answered in the same conversations:
// make oracle-kube OPS=3000 RECORD=1 has written that down.
func TestAsTheRealOne(t *testing.T) {
	recorded, err := kubetest.Recorded("testdata/real.gz")
	if err != nil {
		t.Fatal(err)
	}
	steps := 0
	for seed := uint64(1); recorded != ""; seed++ {
		p := kubetest.Play(seed)
		for _, o := range kubetest.Conversation(seed, kubetest.Length) {
			s := p.Play(o)
			ours, ok := s.String(), false
			if recorded, ok = strings.CutPrefix(recorded, ours); !ok {
				t.Fatalf("seed %d, step %d:\nours: %sreal: %s", seed, steps, ours, recorded[:min(len(recorded), 600)])
			}
			if steps++; recorded == "" {
				break
			}
		}
	}
	if steps < 3000 {
		t.Errorf("only %d steps were recorded", steps)
	}
}
