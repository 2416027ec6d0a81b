package browser

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// TestPlan plans a cluster: a figure that cannot be is refused at its field, a changed one changes the result, and the
// link leads to the same plan.
func TestPlan(t *testing.T) {
	t.Parallel()
	s := openTool(t, "planner/", drive.Setting{})
	s.See("#plan-verdict", "This cluster fits")
	s.Click("#plan-form [data-do='plan size=small']")
	s.Wait("the small plan", `document.getElementById('plan-nodes').value === '50'`)
	s.See("#plan-verdict", "This cluster fits")
	s.See("#plan-result .choices", "10 GB SSD")
	if drive.Eval[bool](s.Page, `document.querySelector('#plan-result .pill') !== null`) {
		t.Error("a limit is called the closest although none is near")
	}
	s.Click("details:has(#plan-quota) summary")
	s.Type("#plan-quota", "1\t")
	s.See("#plan-form .wrong", "Expected a value from 64MiB to 100GiB")
	s.Type("#plan-quota", "64 MiB\t")
	s.See("#plan-verdict", "only just. Database size")
	s.See("#plan-result .tight", "was 2.1 GB")
	s.See("#plan-result figcaption", "Quota")

	link := drive.Eval[string](s.Page, `document.getElementById('plan-link').value`)
	other := openTool(t, strings.TrimPrefix(link, site.URL), drive.Setting{})
	other.See("#plan-verdict", "only just. Database size")
	if got := drive.Eval[string](other.Page, `document.getElementById('plan-quota').value`); got != "64MiB" {
		t.Errorf("the link leads to a quota of %s", got)
	}
	other = openTool(t, "planner/#plan=nodes=x", drive.Setting{})
	other.See("#plan-verdict", "nodes must be a value from 0")
	other.See("#plan-form button", "Small")
}

// TestPlanRecommends changes only the number of nodes. The workload and the recommendation follow, and the recommended
// settings can be put into the form.
func TestPlanRecommends(t *testing.T) {
	t.Parallel()
	s := openTool(t, "planner/#plan=size=small&members=2&quota=1Gi", drive.Setting{})
	s.See("#plan-result .recommended", "For 50 nodes, 1,000 pods and 4 pod updates/s.")
	s.Type("#plan-nodes", "2k\t")
	s.See("#plan-result .recommended", "For 2,000 nodes, 40,000 pods and 160 pod updates/s.")
	s.Wait("the flags for 2,000 nodes",
		`document.getElementById('plan-command-0').value === '--quota-backend-bytes=8589934592'`)
	s.See("#plan-verdict", "does not fit. Database size")
	s.Click("#plan-use")
	s.See("#plan-use", "The form has these settings")
	if quota, pods := s.value("plan-quota"), s.value("plan-pods"); quota != "8GiB" || pods != "" {
		t.Errorf("the form has a quota of %q and %q pods, want 8GiB and no number", quota, pods)
	}
}

func TestPlanLeadsWithItsAnswerAndConfirmsACopy(t *testing.T) {
	t.Parallel()
	s := openTool(t, "planner/", drive.Setting{Before: `Object.defineProperty(navigator, 'clipboard',
		{ value: { writeText: async () => {} } })`})
	s.See("#plan-result .choices b", "2 GiB")
	s.See("#plan-result figcaption", "(2 GiB)")
	if s.rect("#plan-verdict").Y > s.rect("#plan-result").Y {
		t.Error("the verdict is below the details")
	}
	s.ClickText("#plan-result button", "Copy")
	s.See("#plan-result [data-copied]", "")
}

func TestPlanComesWithItsResults(t *testing.T) {
	t.Parallel()
	host := newToolHost(t)
	s := scope{chromium.Open(t, host.url+"planner/", drive.Setting{RealTime: true}), t}
	s.See("#plan-verdict", "This cluster fits")
	prerendered := s.Text("#plan-result")
	if got := host.binaries(); got != "" {
		t.Errorf("the page loads %s before it is used", got)
	}

	s.ClickText("#plan-sizes button", "Medium")
	s.See("#tool-progress", "")
	host.release()
	s.See("#plan-verdict", "This cluster fits")
	if simulated := s.Text("#plan-result"); simulated != prerendered {
		t.Errorf("the page came with\n%s\nbut the engine says\n%s", prerendered, simulated)
	}
}

func TestPlanIsInTheAddress(t *testing.T) {
	t.Parallel()
	s := openTool(t, "planner/", drive.Setting{})
	entries := drive.Eval[int](s.Page, "history.length")
	s.Type("#plan-nodes", "70\t")
	s.Reload()
	s.See("#plan-result", "For 70 nodes")
	if drive.Eval[int](s.Page, "history.length") != entries {
		t.Error("a change has added a history entry")
	}

	drive.Eval[string](s.Page, "location.hash = 'plan=size=small'")
	s.See("#plan-result", "For 50 nodes")
	s.travel(-1)
	s.See("#plan-result", "For 70 nodes")
}
