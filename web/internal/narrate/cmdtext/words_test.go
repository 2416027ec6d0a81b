package cmdtext

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestAnInstructionNeverReadsAsAnotherCommand(t *testing.T) {
	for shown, want := range map[string]string{
		"etcdctl defrag --cluster":                    "Run etcdctl defrag --cluster",
		"etcdctl put replicas 3":                      "Run etcdctl put replicas 3",
		"etcdctl get /registry/pods/default/web":      "Run etcdctl get /registry/pods/default/web",
		"kubectl create deployment web --image=nginx": "Run kubectl create deployment…",
	} {
		if got := Instruction(wire.Transcript{Command: shown, Shown: shown}); got != want {
			t.Errorf("%q: got %q, want %q", shown, got, want)
		}
	}
}
