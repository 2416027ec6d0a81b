package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const wrongTutorial = "---\ntitle: Keys\n---\n\n```sh\n$ etcdctl put /config/image v2\nOK\n```\n\n" +
	"1. Read it:\n\n   ```\n   # The value has changed.\n   $ etcdctl get /config/image\n   v1\n   ```\n\n" +
	"```\netcdctl make-mirror other:2379\n```\n\n```\netcdctl compact 99\n```\n"

func TestCheckReportsByLine(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, "keys.md", wrongTutorial)
	code, out, _ := terminal("", "check", "keys.md")
	for _, want := range []string{"keys.md:6: ran\n", "keys.md:14: output differs: etcdctl get /config/image\n",
		"keys.md:19: not simulated: ", "keys.md:23: failed: etcdctl compact 99\n    Error: etcdserver: mvcc: "} {
		if !strings.Contains(out, want) || code != bad {
			t.Errorf("exit code %d, want %q in:\n%s", code, want, out)
		}
	}
}

func TestCheckPrintsJSON(t *testing.T) {
	code, out, _ := terminal(wrongTutorial, "check", "-json", "-")
	var report checkReport
	if err := json.Unmarshal([]byte(out), &report); err != nil {
		t.Fatal(err)
	}
	got := report.Files[0].Blocks[1].Commands[0]
	if code != bad || report.OK || got.Status != "differs" || got.Expected != "v1\n" ||
		got.Output != "/config/image\nv2\n" {
		t.Errorf("exit code %d:\n%s", code, out)
	}
}

func TestCheckExitCodes(t *testing.T) {
	for _, c := range []struct {
		text string
		args []string
		want int
	}{
		{"```\netcdctl put a b\n```", nil, ok},
		{"No code.", nil, ok},
		{"```\netcdctl make-mirror other:2379\n```", nil, ok},
		{"```\netcdctl get –prefix a\n```", nil, bad},
		{"```\n$ etcdctl get a\na\nb\n```", []string{"-setup", "etcdctl put a b"}, ok},
		{"```\n$ etcdctl get a\na\nb\n```", []string{"-setup", "etcdctl put a c"}, bad},
		{"```\netcdctl get a\n```", []string{"-config", "members=99"}, usage},
		{"", []string{"missing.md"}, usage},
	} {
		if code, out, errs := terminal(c.text, append([]string{"check", "-"}, c.args...)...); code != c.want {
			t.Errorf("%q with %v: exit code %d, want %d\n%s%s", c.text, c.args, code, c.want, out, errs)
		}
	}
}

func TestCheckDoesNotPassAFileThatItCannotRead(t *testing.T) {
	const page = "<main>\n\n    <p>Read it.</p>\n    <pre>$ etcdctl get a\n\nb</pre></main>"
	for name, want := range map[string]string{"a.html": "a.html:4: output differs", "a.rst": "only Markdown and HTML"} {
		file := filepath.Join(t.TempDir(), name)
		if err := os.WriteFile(file, []byte(page), 0o644); err != nil {
			t.Fatal(err)
		}
		if code, out, errs := terminal("", "check", file); code == ok || !strings.Contains(out+errs, want) {
			t.Errorf("exit code %d, want %q in:\n%s%s", code, want, out, errs)
		}
	}
}

func TestCheckKeepsEscapeSequencesOffTheTerminal(t *testing.T) {
	_, out, _ := terminal("```\n$ etcdctl put a b\n\x1b[2JOK\n```", "check", "-")
	if strings.Contains(out, "\x1b") || !strings.Contains(out, "[2JOK") {
		t.Errorf("%q", out)
	}
}
