package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/budget"
)

// fullMeter is a process whose memory has run out.
type fullMeter struct{ budget.Process }

func (fullMeter) Used() int64 { return budget.Max }

func TestCommandsStopAtTheMemoryBudget(t *testing.T) {
	meter = fullMeter{}
	t.Cleanup(func() { meter = budget.Process{} })

	t.Chdir(t.TempDir())
	for _, command := range []string{"render -", "render -o f.png -", "render -o f.json -", "render -o f.gif -",
		"render -steps -o f.svg -", "export -figure -as trace -", "plan"} {
		code, out, errs := terminal("step Write\nput image v2\n", strings.Fields(command)...)
		if code != usage || out != "" || !strings.Contains(errs, "stopped at the memory budget") {
			t.Errorf("%s: exit code %d, %.200s", command, code, errs)
		}
	}
}

func TestRenderRefusesAPictureWithTooManyPixels(t *testing.T) {
	script := "say " + strings.Repeat("word ", 50_000) + "\nput image v2\n"
	code, _, errs := terminal(script, "render", "-o", filepath.Join(t.TempDir(), "f.png"), "-")
	if code != usage || !strings.Contains(errs, "Shorten") {
		t.Errorf("exit code %d, %.200s", code, errs)
	}
}

// The file is sparse, and its second line is wrong, so reading any of it would give another error.
func TestImportChecksTheSizeOfARecordingFirst(t *testing.T) {
	file := filepath.Join(t.TempDir(), "large.rec")
	writeFile(t, file, "# etcdscope recording 1.\nwrong\n")
	for size, want := range map[int64]string{83_886_080: "line 2", 83_886_081: "larger than a recording can be"} {
		if err := os.Truncate(file, size); err != nil {
			t.Fatal(err)
		}
		if code, _, errs := terminal("", "import", file); code != usage || !strings.Contains(errs, want) {
			t.Errorf("%d bytes: exit code %d, %.200s", size, code, errs)
		}
	}
}
