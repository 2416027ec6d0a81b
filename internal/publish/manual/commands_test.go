package manual

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

var rewrite = flag.Bool("rewrite", false, "update docs/commands.md and the generated tables of other pages")

const root = "../../.."

func generate(t *testing.T) string {
	t.Helper()
	page, err := Commands(root)
	if err != nil {
		t.Fatal(err)
	}
	return page
}

func TestCommandsPageIsCurrent(t *testing.T) {
	checkPage(t, "commands.md", generate(t))
}

// checkPage compares a page of the manual with what it should hold, or writes it under -rewrite.
func checkPage(t *testing.T, name, want string) {
	t.Helper()
	path := filepath.Join(root, "docs", name)
	if *rewrite {
		if err := os.WriteFile(path, []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != want {
		t.Errorf("docs/%s is out of date; run: go test ./internal/publish/manual -rewrite", name)
	}
}

func TestEveryCommandAndSettingHasARow(t *testing.T) {
	var names []string
	for _, verb := range script.Verbs() {
		names = append(names, verb.Name)
	}
	for _, setting := range script.Settings() {
		names = append(names, setting.Key)
	}
	// The console's own commands have no help text in the code, so commands.tmpl describes them by hand.
	console, err := readTable(root, "web/engine/engine_commands.go", "metaWords")
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range console {
		names = append(names, row[0])
	}

	page := generate(t)
	for _, name := range names {
		if row := "\n| `" + name; !strings.Contains(page, row+" ") && !strings.Contains(page, row+"`") {
			t.Errorf("the command reference has no row for %q", name)
		}
	}
}

func TestMissingTableIsAnError(t *testing.T) {
	if _, err := readTable(root, "core/shell/flags.go", "noSuchTable"); err == nil {
		t.Error("readTable returned no error, so renaming a table would silently empty its section")
	}
}
