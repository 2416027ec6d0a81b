package banner

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestAnErrorDoesNotHideAViolation(t *testing.T) {
	var l List
	l.Follow(&wire.Playback{Stopped: "two leaders"})
	l.Add(Error, "bad link")
	if rows := h.HTML(l.Nodes()); !strings.Contains(rows, "wo leaders") || !strings.Contains(rows, "ad link") {
		t.Errorf("got %s, want both messages", rows)
	}
}
