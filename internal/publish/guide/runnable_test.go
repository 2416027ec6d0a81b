package guide

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// follow presses Run from top to bottom, and returns what the page's commands print.
func follow(t *testing.T, p *Page) string {
	t.Helper()
	page := plan.Page{Config: p.runner().Config, Setup: p.runner().Setup}
	for _, f := range p.fences() {
		if b := p.runnable(f); b != nil {
			page.Config += b.config
			page.Sources = append(page.Sources, plan.Source{Text: f.body, Force: true, On: b.on, Before: b.before})
		}
	}
	read, err := plan.Read(page)
	if err != nil {
		t.Fatal(err)
	}
	session, err := tutorial.Follow(read)
	if err != nil {
		t.Fatal(err)
	}

	var printed strings.Builder
	for i := range page.Sources {
		for _, r := range session.Attempts[i].Results {
			printed.WriteString(r.Printed())
			v := r.FinalVerdict()
			if v.Status != tutorial.Ran || v.Corrections() != nil {
				t.Errorf("block %d on %q: %s (%v)\n%s\n%s", i+1, r.Host, v.Status, r.Reason(v), r.Text, r.Printed())
			}
		}
	}
	return printed.String()
}

func TestRecipesCanBeRehearsed(t *testing.T) {
	// What shows that the situation was as the page says, and that the recipe has dealt with it.
	outcomes := map[string][]string{
		"backup":                {"The backup restores."},
		"defragment":            {"Finished defragmenting"},
		"compact":               {"Finished defragmenting"},
		"nospace":               {"alarm:NOSPACE", "OK"},
		"replace-member":        {"removed from cluster", "promoted in cluster", "10.0.0.13:2379 is healthy"},
		"corrupt":               {"alarm:CORRUPT", "OK"},
		"force-new-cluster":     {"127.0.0.1:2379 is healthy"},
		"restore":               {"10.0.0.13:2379 is healthy", "Deleted /var/lib/etcd-old-"},
		"add-member":            {"promoted in cluster", "10.0.0.13:2379 is healthy"},
		"enable-authentication": {"Authentication is on", "healthcheck-client created", "namespace/default"},
	}
	g := realGuide(t)
	for _, r := range runbook.Recipes {
		t.Run(r.ID, func(t *testing.T) {
			t.Parallel()
			p := g.in(english, &Page{name: recipesFile + "#" + r.ID})
			if p.isRunnable() != (outcomes[r.ID] != nil) {
				t.Fatalf("runnable: %v", p.isRunnable())
			}
			if !p.isRunnable() {
				return
			}
			printed := follow(t, p)
			if strings.Contains(printed, "Authentication Disabled") {
				t.Error("the rehearsal runs the undo")
			}
			for _, want := range outcomes[r.ID] {
				if !strings.Contains(printed, want) {
					t.Errorf("the output has no %q:\n%s", want, printed)
				}
			}
		})
	}
}

func TestTheManualsExamplesRun(t *testing.T) {
	g := realGuide(t)
	count := 0
	for _, p := range g.Manual {
		if p.isRunnable() {
			count++
			t.Run(p.Source, func(t *testing.T) { follow(t, p) })
		}
	}
	if count < 4 {
		t.Errorf("only %d pages are runnable", count)
	}
}
