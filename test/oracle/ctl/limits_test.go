package ctl

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

// TestClientLimitsAndFailingStreams compares commands that hit a message size limit, and commands that would keep
// running but for an error, with real etcdctl at a real member.
func TestClientLimitsAndFailingStreams(t *testing.T) {
	tool, e, o, theirs := build(t, "etcdctl"), real(t, &recorder{}), newOurs(t), side{}
	address := e.Config().ListenClientUrls[0].Host
	compare := func(stdin, line string) {
		t.Helper()
		argv := slices.Concat([]string{"etcdctl", "--endpoints=http://ADDR"}, strings.Fields(line))
		l := typedLine{script.Line{Argv: argv, Stdin: stdin, Piped: true}}
		got := renamed(e, carry(t, tool, l.at(&theirs, address)))
		got.stderr = strings.ReplaceAll(got.stderr, address, "n1:2379")
		r, before := l.at(&o.side, "n1:2379").Read(), o.w.Console().Commands()
		if err := o.w.Do(r.Command); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		want := o.outcome(before + 1)
		theirs.grant(r, got)
		o.grant(r, want)
		got = theirs.alike(line, got)
		want = o.alike(line, want)
		if got != want {
			t.Errorf("%s\netcdctl: %+v\nwe:      %+v", line, got, want)
		}
	}
	const (
		mib = 1 << 20
		txn = "mod(\"color\") > \"0\"\n\nget color\nput shape round\ndel none\n\n\n"
	)
	for _, size := range []int{3 * mib / 2, 2*mib - 8, 2*mib - 7, 3 * mib} {
		compare(strings.Repeat("x", size), "put big")
		compare(strings.Repeat("x", size), "put big --max-request-bytes=5000000")
	}
	half := strings.Repeat("x", mib)
	compare("\nput a "+half+"\nput b "+half+"\n\n\n", "txn")
	compare("", "put color red")
	compare("", "lease grant 86400")
	compare("", "put leased 1 --lease=LEASE1")
	for _, limit := range []string{"--max-request-bytes=1", "--max-recv-bytes=10"} {
		compare(txn, "txn "+limit)
		for _, line := range []string{"get color", "get a z --limit=1", "put color blue --prev-kv", "del shape --prev-kv",
			"lease timetolive LEASE1 --keys", "lease list", "lease keep-alive LEASE1 --once", "member list", "alarm list",
			"lock build", "watch color --rev=2 --prev-kv"} {
			compare("", line+" "+limit)
		}
	}
	compare("", "watch color --rev=2 --max-recv-bytes=40")
	compare("", "get color --max-request-bytes=20 --max-recv-bytes=10")
	compare("", "get color --max-request-bytes=-1 --max-recv-bytes=-1")
	for _, format := range []string{"simple", "json", "fields", "table", "protobuf"} {
		compare("", "watch foo a --rev=5 -w "+format)
		compare("", "watch color --rev=-1 -w "+format)
		compare("", "watch color --max-request-bytes=2 -w "+format)
	}
	for _, line := range []string{"watch color --rev=2", "lease keep-alive LEASE1", "lock other", "elect lead me",
		"elect lead --listen"} {
		compare("", line+" -w table")
	}
}
