package diagnose

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/sample"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

func render(t *testing.T, pasted string) string {
	t.Helper()
	a := diagnose.New()
	if err := a.Read("<b>.log", strings.NewReader(pasted)); err != nil {
		t.Fatal(err)
	}
	v := View{Report: a.Report(), Width: 600, Guide: "guide/"}
	return h.HTML(append(v.Verdict(), v.Result()...))
}

func TestSamplesLeadWithTheirCauseThenTheCommandThenTheEvidence(t *testing.T) {
	for _, s := range sample.All {
		got, at := render(t, s.Text()), 0
		golden.Record(t, golden.Markup(got))
		for _, part := range []string{"Most likely", "<h3>", "<svg", "Run this next", ">Evidence<", "errors/#" + s.Cause,
			"All were understood"} {
			next := strings.Index(got[at:], part)
			if next < 0 {
				t.Fatalf("%s: want %q after the first %d bytes of %s", s.Cause, part, at, got)
			}
			at += next
		}
	}
}

func TestResults(t *testing.T) {
	for pasted, wants := range map[string][]string{
		sample.All[0].Text(): {"Most likely: Slow disk", "cp-2", "up to 2.3 s", "Slowest fsync",
			"<mark>slow fdatasync</mark>", `data-do="reproduce"`},
		"etcdserver: no leader": {"cannot decide", "Quorum is lost", "Network partition", "how common"},
		`{"level":"warn","ts":1,"msg":"simple token is not cryptographically signed"}`: {"Not enough to tell", "Harmless"},
		"etcdserver: duplicate key given in txn request":                               {"same key twice"},
		"x509: certificate has expired":                                                {`data-do="reproduce"`},
		"invalid downgrade; server version is lower":                                   {"does not cover upgrades"},
		"<img src=x> alarm:NOSPACE\n<script>": {"&lt;b&gt;.log:1", "&lt;img src=x&gt; alarm:<mark>", "&lt;script&gt;",
			"1 line (50%) was not understood"},
	} {
		got := render(t, pasted)
		for _, want := range wants {
			if !strings.Contains(got, want) {
				t.Errorf("%q: want %q in %s", pasted, want, got)
			}
		}
	}
	if got := render(t, "invalid downgrade; server version is lower"); strings.Contains(got, `data-do="reproduce"`) {
		t.Errorf("a failed downgrade is offered for reproduction: %s", got)
	}
}

func TestADestructiveRecipeWaitsForALikelyCause(t *testing.T) {
	const damaged = "member a1 has already been bootstrapped"
	for _, c := range []struct{ pasted, want, not string }{
		{"etcdserver: no leader", `href="guide/recipes/force-new-cluster.html"`, "--force-new-cluster"},
		{"k3s[9]: etcdserver: no leader", "once you have confirmed", "guide/recipes/"},
		{damaged, "Recipe: Replace a member", "/etc/kubernetes"},
		{damaged + "\n/etc/kubernetes/pki/etcd/ca.crt", "stopped-etcd.yaml", "confirm the cause"},
	} {
		got := render(t, c.pasted)
		if !strings.Contains(got, c.want) || strings.Contains(got, c.not) || strings.Count(got, runbook.Untested) != 1 {
			t.Errorf("%q: want %q, one note on untested commands and no %q in %s", c.pasted, c.want, c.not, got)
		}
	}
}

func TestAFaultThatIsOverFoldsItsPictureAndLinksItsRecipe(t *testing.T) {
	got := render(t, "etcdserver: no space\n| a:2379 | a1 | 3.6.16 | 2 MB | true | false | 2 | 9 | 9 | |\n")
	opening, rest, _ := strings.Cut(got, "During the fault")
	if !strings.Contains(opening, "May be over") || strings.Contains(opening, "sketch") ||
		!strings.Contains(rest, "guide/recipes/") || strings.Contains(rest, "Recipe: ") {
		t.Errorf("got %s", got)
	}
}
