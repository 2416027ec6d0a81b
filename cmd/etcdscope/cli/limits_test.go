package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// padded appends comment lines to a text until it has exactly size bytes.
func padded(text string, size int) string {
	line := "#" + strings.Repeat(" ", 998) + "\n"
	rest := size - len(text)
	return text + strings.Repeat(line, rest/len(line)) + strings.Repeat("\n", rest%len(line))
}

func TestInputAtEachLimit(t *testing.T) {
	script := func(n int) string { return padded("run 1ms\n", n) }
	_, trace, _ := terminal("run 1ms\n", "export", "-as", "trace", "-")
	header, events, _ := strings.Cut(trace, "\n")
	for _, c := range []struct {
		command string
		limit   int
		input   func(n int) string
		refusal string
	}{
		{"run", 1_048_576, script, "larger than the limit"},
		{"hash", 1_048_576, script, "larger than the limit"},
		{"export -as trace", 1_048_576, script, "larger than the limit"},
		{"render", 1_048_576, func(n int) string { return strings.Repeat("\n", n-7) + "run 1ms" }, "larger than the limit"},
		{"run", 10_000, func(n int) string { return strings.Repeat("#\n", n-1) + "run 1ms" }, "lines"},
		{"run", 4096, func(n int) string { return "put k " + strings.Repeat("v", n-len("put k ")) }, "4096"},
		{"run", 9, func(n int) string { return fmt.Sprintf("config members=%d\nrun 1ms", n) }, "members"},
		{"run", 4, func(n int) string { return fmt.Sprintf("config clients=%d\nrun 1ms", n) }, "clients"},
		{"run", 3072, func(n int) string { return fmt.Sprintf("config memory=%dMiB\nrun 1ms", n) }, "memory"},
		{"config", 262_144, func(n int) string { return padded("heartbeat-interval: 200\n", n) }, "too long"},
		{"import", 8_388_608, func(n int) string { // of a line, with its end
			return header + strings.Repeat(" ", n-len(header)-1) + "\n" + events
		}, "too long"},
	} {
		args := append(strings.Fields(c.command), "-")
		if code, _, errs := terminal(c.input(c.limit), args...); code != ok {
			t.Errorf("%s refuses %d: %.200s", c.command, c.limit, errs)
		}
		if code, _, errs := terminal(c.input(c.limit+1), args...); code == ok || !strings.Contains(errs, c.refusal) {
			t.Errorf("%s with %d: exit code %d, %.200s", c.command, c.limit+1, code, errs)
		}
	}
}

func TestRenderAtItsWidths(t *testing.T) {
	for width, want := range map[string]int{"279": usage, "280": ok, "1400": ok, "1401": usage} {
		if code, _, errs := terminal("put k v", "render", "-width", width, "-"); code != want {
			t.Errorf("-width %s: exit code %d, want %d: %s", width, code, want, errs)
		}
	}
}

func TestLessonFileAtItsLimit(t *testing.T) {
	dir := t.TempDir()
	logic, err := os.ReadFile(lessonDir + "S2.txt")
	if err != nil {
		t.Fatal(err)
	}
	for size, refused := range map[int]bool{1_048_576: false, 1_048_577: true} {
		writeFile(t, filepath.Join(dir, "S2.txt"), padded(string(logic), size))
		_, _, errs := terminal("", "lesson", "check", filepath.Join(dir, "S2.txt"))
		if strings.Contains(errs, "larger than the limit") != refused {
			t.Errorf("%d bytes: %.200s", size, errs)
		}
	}
}

// The files are sparse, and the first is an archive, so diagnose reads nothing once it has accepted their size.
func TestDiagnoseTakes256MBInAll(t *testing.T) {
	first, second := filepath.Join(t.TempDir(), "first"), filepath.Join(t.TempDir(), "second")
	writeFile(t, first, "\x1f\x8b")
	writeFile(t, second, "")
	for size, want := range map[int64]string{256_000_000: "archive", 256_000_001: "256"} {
		if err := os.Truncate(second, size-2); err != nil {
			t.Fatal(err)
		}
		_, _, errs := terminal("", "diagnose", first, second)
		errs = strings.ReplaceAll(errs, first, "")
		if !strings.Contains(errs, want) {
			t.Errorf("%d bytes: got %q, want %q in it", size, errs, want)
		}
	}
}
