package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

func TestAnUndoIsPrintedWithoutANumber(t *testing.T) {
	var out strings.Builder
	w := commandWriter{reportWriter: reportWriter{&out}}
	w.recipe(&runbook.Restore, nil)

	_, undo, _ := strings.Cut(out.String(), runbook.UndoTitle)
	if !strings.Contains(undo, "Saved /root/undo.db") || regexp.MustCompile(`(?m)^ +\d+\. `).MatchString(undo) {
		t.Errorf("the recipe ends with:\n%s", undo)
	}
}
