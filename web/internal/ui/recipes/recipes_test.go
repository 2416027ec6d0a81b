package recipes

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

func TestAnUndoFollowsTheListOfSteps(t *testing.T) {
	for _, r := range runbook.Recipes {
		_, rest, _ := strings.Cut(h.HTML(Steps("test", r, nil, "")), "</ol>")
		if strings.Contains(rest, "<summary>"+runbook.UndoTitle) != (r.Undo != nil) {
			t.Errorf("the steps of %s are followed by %q", r.ID, rest)
		}
	}
}
