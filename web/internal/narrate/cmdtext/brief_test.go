package cmdtext

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func TestBrief(t *testing.T) {
	for text, want := range map[string]string{
		"vi f\n# edited on the page":   "vi f",
		"cat > /f <<'EOF'\na\nEOF":     "cat > /f <<'EOF' …",
		"cat > /f <<'EOF'\na\nEOF\nls": "cat > /f <<'EOF'\na\nEOF\nls",
	} {
		if got := Brief(script.Shell{Text: text}); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
