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
		{"No code.", nil, notCheckable},
		{"```\netcdctl make-mirror other:2379\n```", nil, notCheckable},
		{"```\netcdctl get –prefix a\n```", nil, bad},
		{"```\n$ etcdctl get a\na\nb\n```", []string{"-setup", "etcdctl put a b"}, ok},
		{"```\n$ etcdctl get a\na\nb\n```", []string{"-setup", "etcdctl put a c"}, bad},
		{"```\netcdctl get a\n```", []string{"-config", "members=99"}, usage},
		{"", []string{"missing.md"}, usage},
		{"```\netcdctl get a\n```", []string{"-plan", "-json"}, usage},
		{"```\netcdctl compact 99\n```", []string{"-plan"}, ok},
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

func TestStrictFailsOnWhateverTheReportAdmits(t *testing.T) {
	for page, admission := range map[string]string{
		"```\n$ etcdctl put a b\nOK\n```": "",
		"```\n$ etcdctl lease grant 9\nlease 694d77aa9e38260f granted with TTL(9s)\n" +
			"$ etcdctl lease revoke 694d77aa9e38260f\n```": "",
		"<div data-etcd-skip>\n\n```\netcdctl get\n```\n</div>\n\n```\netcdctl get a\n```": "",

		"<div data-etcd-skip>\n\n```\netcdctl get\n```\n</div>": "every block was left out",
		"No code.": "nothing was checked",
		"```\netcdctl get a\n```\nNow:\n```\nEtcdctl get a\n```":                                 "-:6: left out",
		"```\netcdctl put a b\n```\n```\nOK\n```\nThe log's output:\n```\nb\n```":                "-:9: left out",
		"```\netcdctl watch a &\netcdctl watch b &\n```\n```go\nput()\n```\n```\nPUT\nc\n1\n```": "-:9: left out",

		"```\netcdctl put <key> b\n```":                                          "guess: In place of <key>",
		"```\nsudo apt install etcd\netcdctl put a b\n```":                       "-:2: skipped: sudo apt install etcd",
		"```\netcdctl make-mirror b:2379\n```":                                   "not simulated",
		"```\n$ etcdctl get a\na\nb\n```":                                        "guess: The page reads keys",
		"```\netcdctl --endpoints db:2379 get a\n```":                            "guess: db:2379 was taken for",
		"```\nprepare\netcdctl get a\n```":                                       "skipped: prepare",
		"```\netcdctl get a\n```\nYou get:\n```\na\n```":                         "This may be output",
		"```\n$ etcdctl put a b\nOK\n$ etcdctl get a\n```":                       "guess: The page shows no",
		"```\n$ etcd-ctl get a\n```":                                             "not recognized as commands",
		"<div data-etcd-confg=a></div>\n\n```\netcdctl get a\n```":               "data-etcd-confg is not",
		"```\netcdctl get a\n```\nThe same result in Go:\n```go\ncli.Get()\n```": "",
		"```\nUsage: below\netcdctl get\n```":                                    "-:2: left out",
		"```\n# The error is fine.\netcdctl compact 9\n```":                      "guess: A comment next to this",
	} {
		code, out, _ := terminal(page, "check", "-")
		strict, _, _ := terminal(page, "check", "-strict", "-")
		want := ok
		if strings.Contains(out, "could not be checked") {
			want = notCheckable
		}
		if code != want || (strict == ok) != (admission == "") || !strings.Contains(out, admission) {
			t.Errorf("%q: exit code %d, and %d with -strict. Want %q in:\n%s", page, code, strict, admission, out)
		}
	}
}

func TestCheckPrintsAllOutputOfABlockThatDiffers(t *testing.T) {
	code, out, _ := terminal("```\netcdctl put a b\netcdctl del a\n```\n```\nOK\n2\n```", "check", "-")
	want := "    the commands before it printed:\n      OK\n    it printed:\n      1\n"
	if code != bad || !strings.Contains(out, want) {
		t.Errorf("exit code %d, want %q in:\n%s", code, want, out)
	}
}

func TestCheckReportsWhatExceedsALimit(t *testing.T) {
	for page, want := range map[string]string{
		"```\netcdctl put a b\n" + strings.Repeat("# A comment.\n", 6000) + "```": "failed: etcdctl put a b\n" +
			"    This block is longer than 64 KiB",
		"```\n$ etcdctl put a \"$(seq 5000)\"\n$ etcdctl get a\na\nwrong\n```": "The output was not compared",
	} {
		if code, out, _ := terminal(page, "check", "-strict", "-"); code != bad || !strings.Contains(out, want) {
			t.Errorf("exit code %d, want %q in:\n%.500s", code, want, out)
		}
	}
}

func TestThePlanNamesItsRules(t *testing.T) {
	_, out, _ := terminal("```\nsudo apt install etcd\netcdctl get –prefix a\netcdctl watch <key>\n"+
		"docker compose up\netcdctl put a b\n```", "check", "-plan", "-")
	for _, want := range []string{"-:2: skip [installation]: ", "-:3: run as corrected [typography]: ", "-:4: ask: ",
		"needs a value: <key>\n    keeps running", "-:5: not simulated [own-cluster]: ", "counts only if it fails"} {
		if !strings.Contains(out, want) {
			t.Errorf("want %q in:\n%s", want, out)
		}
	}
}

func TestCheckSaysWhatThePageLeavesDown(t *testing.T) {
	for commands, want := range map[string]string{
		"ssh n2 systemctl stop etcd":               "these members are not running: n2\n",
		"mv /etc/kubernetes/manifests/etcd.yaml .": "At the end of the page, etcd is not running\n",
		"echo done": "",
	} {
		code, out, _ := terminal("```\netcdctl version\n"+commands+"\n```", "check", "-")
		if code != ok || !strings.Contains(out, want) || want == "" && strings.Contains(out, "At the end") {
			t.Errorf("exit code %d, want %q in:\n%s", code, want, out)
		}
	}
}
