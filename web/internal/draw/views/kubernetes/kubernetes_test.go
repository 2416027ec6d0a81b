package kubernetes

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func TestACommandIsShownAsItWasTyped(t *testing.T) {
	for text, want := range map[string]string{
		"kubectl get pods | grep web":                          "kubectl get pods | grep web",
		"name=web\n  kubectl apply -f - <<EOF\nkind: Pod\nEOF": "kubectl apply -f -",
	} {
		if got := kubectlLine(script.Shell{Text: text}); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
