package diagnose

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

func render(t *testing.T, pasted string) string {
	t.Helper()
	a := diagnose.New()
	if err := a.Read("<b>.log", strings.NewReader(pasted)); err != nil {
		t.Fatal(err)
	}
	r := a.Report()
	return h.HTML(append(Verdict(r), Result(r, "guide/")...))
}

func TestResults(t *testing.T) {
	for pasted, wants := range map[string][]string{
		example: {"Most likely: Slow disk", "cp-2", "up to 2.3 s",
			`class="cause" open`, "diagnose preview"},
		"etcdserver: no leader":         {"cannot decide", "Quorum is lost", "Network partition", `class="cause"><summary`},
		"x509: certificate has expired": {"The simulator does not cover TLS."},
		"<img src=x> alarm:NOSPACE\n<script>": {"&lt;b&gt;.log:1", "&lt;img src=x&gt;", "&lt;script&gt;",
			"1 line (50%) was not understood"},
	} {
		got := render(t, pasted)
		for _, want := range wants {
			if !strings.Contains(got, want) {
				t.Errorf("%q: want %q in %s", pasted, want, got)
			}
		}
	}
	if got := render(t, "x509: certificate has expired"); strings.Contains(got, "diagnose preview") {
		t.Errorf("a TLS problem is offered for reproduction: %s", got)
	}
}
