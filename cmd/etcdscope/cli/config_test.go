package cli

import (
	"strings"
	"testing"
)

func TestConfigPrintsAScriptThatRunsAndLogs(t *testing.T) {
	call := func(in string, args ...string) (string, int) {
		var out strings.Builder
		code := Main(args, Streams{In: strings.NewReader(in), Out: &out, Err: &out})
		return out.String(), code
	}
	script, code := call("--name cp-1 --election-timeout 500 --key-file /secret --\x1b[2J", "config", "-")
	if code != ok || !strings.Contains(script, "# ignored: --key-file (TLS is not simulated in an imported cluster)") ||
		strings.Contains(script, "/secret") || strings.Contains(script, "\x1b") {
		t.Fatalf("exit code %d: %q", code, script)
	}
	logs, code := call(script+"run 1s\n", "run", "-logs", "-")
	if code != ok || !strings.HasPrefix(logs, `{"level":"info"`) || !strings.Contains(logs, `"name":"cp-1"`) ||
		!strings.Contains(logs, `"election-timeout":"500ms"`) {
		t.Errorf("exit code %d: %s", code, logs)
	}
	logs, _ = call("run 1s\n", "run", "-logs", "-only", "n2,n3", "-")
	if !strings.HasPrefix(logs, "[pod/etcd-n2/etcd] {") || strings.Contains(logs, "etcd-n1") {
		t.Errorf("the logs of two members are: %s", logs)
	}
	if text, _ := call("cluster-init: true", "config", "-"); !strings.Contains(text, "# note: The text does not say how") {
		t.Errorf("the assumed size has no note: %s", text)
	}
	if text, code := call("etcd --snapshot-count 5 --from-a-fork=1", "config", "-"); code != ok ||
		!strings.Contains(text, "snapshot-count=5\n") || !strings.Contains(text, "would not start: flag provided") ||
		!strings.Contains(text, "(etcd has no such flag)") {
		t.Errorf("an unknown flag gives exit code %d: %s", code, text)
	}
	if text, code := call("etcd --heartbeat-interval 900 --\x1b[2J", "config", "-"); code != bad ||
		!strings.Contains(text, "5 times") || !strings.Contains(text, "not defined") || strings.Contains(text, "\x1b") {
		t.Errorf("exit code %d: %s", code, text)
	}
}
