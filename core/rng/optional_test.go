package rng_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/rng"
)

func TestOptionalChangesOnlyDigestsThatUseIt(t *testing.T) {
	const h = 42
	a, b := rng.Name("a"), rng.Name("b")
	if rng.Optional(h, a, 0) != h {
		t.Error("an unused field changes the digest")
	}
	if with := rng.Optional(h, a, 1); with == h || with == rng.Optional(h, a, 2) || with == rng.Optional(h, b, 1) {
		t.Error("a field that is used is not told apart")
	}
}
