package engine

import (
	"strings"
	"testing"
)

func TestABlockGetsEachNoteOnce(t *testing.T) {
	const block = "(etcdctl put color red; etcdctl get color; etcdctl del color)"
	out := typeLines(t, "export ETCDCTL_CACERT=/etc/ca.crt", block, block)
	if n := strings.Count(out, "does not need it: --cacert"); n != 2 {
		t.Errorf("two blocks got the note %d times:\n%s", n, out)
	}
}
