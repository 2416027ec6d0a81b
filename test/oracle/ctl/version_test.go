package ctl

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/cobra"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// TestHelp compares the help of every command, which the random lines reach only now and then.
func TestHelp(t *testing.T) {
	t.Parallel()
	tool := build(t, "etcdctl")
	commands := append(cobra.ToolOf("etcdctl", release.Version).Names(), "")
	for _, f := range forms {
		commands = append(commands, f.words)
	}
	lines := []string{"options", "help nothing", "version"}
	for _, c := range commands {
		lines = append(lines, c+" --help", "help "+c, c+" --nothing")
	}
	for _, line := range lines {
		l := script.Line{Argv: strings.Fields("etcdctl " + line), Piped: true, Version: release.Version}
		ours := l.Read().Refusal
		if ours == nil {
			t.Fatalf("%s is taken for a request", line)
		}
		if got, want := (printed{ours.Stdout, ours.Stderr, ours.Exit}), carry(t, tool, l); got != want {
			t.Errorf("%s\netcdctl: exit %d\n%s%s\nwe: exit %d\n%s%s", line, want.exit, want.stdout, want.stderr, got.exit,
				got.stdout, got.stderr)
		}
	}
}

// TestStream compares get --stream, whose chunks show in what fits under --max-recv-bytes.
func TestStream(t *testing.T) {
	t.Parallel()
	tool, e, o := build(t, "etcdctl"), real(t, &recorder{}), newOurs(t)
	var lines []string
	for i := range 35 {
		lines = append(lines, fmt.Sprintf("put k%02d %s", i, strings.Repeat("v", 100)))
	}
	for _, flags := range []string{
		"", "--limit 12 -w json", "--count-only -w fields", "--keys-only --rev 9", "--rev 99", "--order DESCEND",
		"--order ASCEND", "--min-mod-rev 2", "--max-recv-bytes 1000", "--max-recv-bytes 2000", "--max-recv-bytes 3000",
		"--limit 3 --max-recv-bytes 100",
	} {
		lines = append(lines, "get k --prefix --stream "+flags)
	}
	for _, line := range lines {
		l := typedLine{script.Line{Argv: strings.Fields("etcdctl --endpoints http://ADDR " + line)}}
		got, before := carry(t, tool, l.at(&side{}, e.Config().ListenClientUrls[0].Host)), o.w.Console().Commands()
		if err := o.w.Do(l.at(&o.side, "n1:2379").Read().Command); err != nil {
			t.Fatal(err)
		}
		compareSides(t, line, new(side).plain(line, got), o.plain(line, o.outcome(before+1)))
	}
}

// TestLeaseCompare shows that etcdctl 3.7.5 panics on any comparison of a lease, before it sends the transaction.
func TestLeaseCompare(t *testing.T) {
	t.Parallel()
	p := etcdctl(t, "lease(\"k\") = \"0\"\n\n\n\n", "txn")
	if panics := strings.Contains(p.stderr, "panic: bad value"); panics != release.LeaseComparePanics {
		t.Errorf("exit %d\n%s%s", p.exit, p.stdout, p.stderr)
	}
}
