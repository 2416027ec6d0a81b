package tutorial_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/markdown"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// transcript follows a page, and writes down its start and each command's verdict, notes and first lines of output.
func transcript(source string) string {
	page, err := plan.Read(markdown.Read(source))
	if err != nil {
		return "error: " + err.Error() + "\n"
	}
	session, err := tutorial.Follow(page)
	if err != nil {
		return "error: " + err.Error() + "\n"
	}

	var out strings.Builder
	say := func(indent string, lines ...string) {
		for _, line := range lines {
			if strings.TrimSpace(line) != "" {
				fmt.Fprintf(&out, "%s%.110s\n", indent, line)
			}
		}
	}
	say("start: ", page.Start.Settings)
	say("  guess: ", msg.Strings(page.Start.Notes)...)
	for i := range page.Blocks {
		a := session.Attempts[i]
		if a == nil {
			continue
		}
		for _, r := range a.Results {
			v := r.FinalVerdict()
			say(string(v.Status)+": ", strings.Join(strings.Fields(r.Text), " "))
			printed := strings.Split(r.Printed(), "\n")
			say("  | ", printed[:min(len(printed), 4)]...)
			if !v.Why.IsZero() {
				say("  why: ", v.Why.String())
			}
			for _, remark := range v.Remarks {
				say("  "+string(remark.Kind)+": ", remark.Text.String())
			}
			if v.Doubtful {
				say("  ", "doubtful")
			}
		}
	}
	return out.String()
}

// In the files, a page's blank lines are written as a dot, because a blank line would end it.
func TestPages(t *testing.T) {
	datadriven.Walk(t, "testdata/pages", func(t *testing.T, path string) {
		t.Parallel()
		datadriven.RunTest(t, path, func(_ *testing.T, d *datadriven.TestData) string {
			return transcript(strings.ReplaceAll(d.Input, "\n.\n", "\n\n"))
		})
	})
}

// Each of these pages once passed, or failed, for the wrong reason. Its first line says what is right.
func TestReportedPages(t *testing.T) {
	for name, want := range map[string][]string{
		"backup-hangs-without-certs": {"failed: etcdctl snapshot save", "should have finished", "failed: etcdutl", "!taken"},
		"backup-note-is-false":       {"failed: etcd --no-such-flag", "failed: etcdutl", "!taken"},
		"broken-unit-passes":         {"failed: cat > ", "not defined: -no-such-flag", "!ran: "},
		"capitals-placeholder":       {"ran: ADDR=127.0.0.1", "| OK", "!failed"},
		"hostname-has-address":       {"ran: hostname -i\n  | 172.20.0.9"},
		"second-node-never-added":    {"not-simulated: systemctl start etcd", "!ran: "},
		"three-hosts-become-one":     {"0.1:2379 is healthy", "0.2:2379 is healthy", "0.3:2379 is healthy", "!differs"},
		"wrong-values":               {"differs: etcdctl get a", "differs: curl", "differs: etcdctl get n"},
	} {
		source, err := os.ReadFile("testdata/reported/" + name + ".md")
		if err != nil {
			t.Fatal(err)
		}
		got := transcript(string(source))
		for _, text := range want {
			text, absent := strings.CutPrefix(text, "!")
			if strings.Contains(got, text) == absent {
				t.Errorf("%s has %q: %v\n%s", name, text, absent, got)
			}
		}
	}
}

func TestAPageHasLimits(t *testing.T) {
	got := transcript(strings.Repeat("```\netcdctl get a\n```\n", plan.MaxBlocks+1))
	if !strings.Contains(got, "a page can have 1000 code blocks") {
		t.Error(got)
	}
}

// "Open in simulator" shows every command of the run on its timeline.
func TestLookingForAFileLeavesNoCommandInTheRun(t *testing.T) {
	page, err := plan.Read(markdown.Read("```\netcdctl put a 1\ncd /tmp\n```"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := run.New(page.Start.Config, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := tutorial.NewSession(page, r)
	defer s.Close()
	for s.Run(0, ""); s.Busy(); {
		s.Work()
	}
	commands := fmt.Sprint(r.Head().Tape())
	if !strings.Contains(commands, "cd /tmp") || strings.Contains(commands, "-e") {
		t.Error(commands)
	}
}

func FuzzPage(f *testing.F) {
	f.Add("```\n$ etcdctl lease revoke <lease-id> [a] (b|c) ${D}\nOK\n```")
	f.Add("```\ndocker run -p 1:2 -e \"A=b\" quay.io/coreos/etcd etcd\ndocker exec -it e sh\nssh a\nvi /a/b\n```")
	f.Add("```\netcdctl --cacert=/etc/kubernetes/a snapshot restore –name x \\\n```")
	f.Fuzz(func(t *testing.T, source string) {
		if len(source) > 400 || strings.Contains(source, "while") || strings.Contains(source, "sleep") {
			t.Skip("It might take long.")
		}
		if first, second := transcript(source), transcript(source); first != second {
			t.Errorf("one run gave\n%s\nand the next\n%s", first, second)
		}
	})
}
