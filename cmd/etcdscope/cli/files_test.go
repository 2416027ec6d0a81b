package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf16"
)

// savedForms returns a text as different editors and shells save it.
func savedForms(text string) map[string]string {
	windows := strings.ReplaceAll(text, "\n", "\r\n")
	var wide []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + windows)) {
		wide = append(wide, byte(unit), byte(unit>>8))
	}
	return map[string]string{
		"BOM": "\ufeff" + text, "CRLF": windows, "CR": strings.ReplaceAll(text, "\n", "\r"), "UTF-16": string(wide),
		"blank lines at the end": text + "\n \t\n\n",
	}
}

func writeFile(t *testing.T, name, contents string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(contents), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestScriptsAndTracesAsPeopleSaveThem(t *testing.T) {
	const source = "# With CR line ends, this comment must not swallow the script.\n" + fine +
		"at 2s crash n3\ntimeout 5 etcdctl get a\nshell 'echo done'\nrun 3s\n"
	_, hashes, _ := terminal(source, "hash", "-")
	forms := savedForms(source)
	forms["tabs"] = strings.ReplaceAll(strings.ReplaceAll(source, " ", "\t"), "echo\t", "echo ")
	forms["tabs"] = strings.ReplaceAll(forms["tabs"], "timeout\t5\tetcdctl\tget\ta", "timeout 5 etcdctl get a")
	for name, file := range forms {
		if code, got, errs := terminal(file, "hash", "-"); code != ok || got != hashes {
			t.Errorf("a script with %s: exit %d, %q %s; want %q", name, code, got, errs, hashes)
		}
	}
	if code, _, errs := terminal(fine+"timeout\t5\tetcdctl\tget\ta\n", "run", "-"); code != ok {
		t.Errorf("a tab after timeout: %s", errs)
	}
	if _, _, errs := terminal("run\u00a01s\n", "run", "-"); !strings.Contains(errs, "-:1:4: This is a non-breaking") {
		t.Errorf("a non-breaking space: %s", errs)
	}
	_, trace, _ := terminal(source, "export", "-as", "trace", "-")
	for name, file := range savedForms(trace) {
		if code, got, errs := terminal(file, "import", "-"); code != ok || !strings.Contains(got, "replays exactly") {
			t.Errorf("a trace with %s: exit %d, %s%s", name, code, got, errs)
		}
	}
}

func TestLessonsAsPeopleSaveThem(t *testing.T) {
	var sources [2]string
	names := [2]string{"S1.txt", filepath.Join("en", "S1.txt")}
	for i, name := range names {
		contents, err := os.ReadFile(filepath.Join("../../../lessons", name))
		if err != nil {
			t.Fatal(err)
		}
		sources[i] = string(contents)
	}
	logic, prose := savedForms(sources[0]), savedForms(sources[1])
	logic["tabs"], prose["tabs"] = strings.ReplaceAll(sources[0], " ", "\t"), strings.ReplaceAll(sources[1], "-- ", "--\t")
	logic["Latin-1"], prose["Latin-1"] = sources[0], sources[1]+"caf\xe9\n"
	for form := range logic {
		dir := t.TempDir()
		writeFile(t, filepath.Join(dir, names[0]), logic[form])
		writeFile(t, filepath.Join(dir, names[1]), prose[form])
		code, out, errs := terminal("", "lesson", "check", filepath.Join(dir, names[0]))
		if bad := form == "Latin-1"; (code != ok) != bad || bad && !strings.Contains(out+errs, "not valid UTF-8") {
			t.Errorf("a lesson with %s: exit %d, %s%s", form, code, out, errs)
		}
	}
}

// The file is sparse, so the test is cheap unless a command reads all of it.
func TestAHugeFileIsRefusedAtOnce(t *testing.T) {
	name := filepath.Join(t.TempDir(), "huge.txt")
	writeFile(t, name, "# padding")
	if err := os.Truncate(name, 3<<30); err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"run", "hash", "export -as trace", "import", "lesson check"} {
		code, out, errs := terminal("", append(strings.Fields(command), name)...)
		text := out + errs
		if code == ok || !strings.Contains(text, "than the limit") && !strings.Contains(text, "too long") {
			t.Errorf("%s: exit %d, %.200s", command, code, text)
		}
	}
}
