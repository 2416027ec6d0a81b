package unsupported

import "testing"

func TestOnlyRefusalsAreRecognized(t *testing.T) {
	text := Text("kubectl top", "To list pods, run: kubectl get pods")
	if want := "etcdscope: kubectl top is not simulated. To list pods, run: kubectl get pods\n"; text != want {
		t.Errorf("got %q, want %q", text, want)
	}
	if !Is(text, Exit) || Is(text, 1) || Is("timeout: invalid time interval\n", Exit) {
		t.Error("Is must require both the text and the exit code")
	}
}
