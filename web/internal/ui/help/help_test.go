package help

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/keys"
	"github.com/etcdscope/etcdscope/web/scene"
)

func TestHelpListsEveryShortcut(t *testing.T) {
	help := h.HTML(Page(false))
	for _, s := range keys.Page {
		if !strings.Contains(help, scene.Escape(s.Text)) || s.Action("n1", 3) == nil {
			t.Errorf("the shortcut %s is not in the help, or does nothing", s.Show)
		}
	}
}
