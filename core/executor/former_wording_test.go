package executor

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// TestExpectErrorAcceptsFormerWording provokes each reworded refusal and expects the text that older scripts saw.
func TestExpectErrorAcceptsFormerWording(t *testing.T) {
	restore := "snapshot save f; run 1s"
	for _, n := range []string{"n1", "n2"} {
		restore += fmt.Sprintf("; snapshot restore f --name %s --data-dir d --initial-cluster %[1]s=http://%[1]s:2380 "+
			"--initial-advertise-peer-urls http://%[1]s:2380", n)
	}
	provoked := map[string]bool{}
	for _, c := range []struct{ setup, command, former string }{
		{"", "restart n1", "cannot do that: n1 is running"},
		{"crash n1; restart n1", "restart n1", "n1 is starting already"},
		{"pause n1", "pause n1", "n1 is paused already"},
		{"pause c1", "pause c1", "c1 is paused already"},
		{"", "timeout n1", "n1 is the leader: its election timer does not run"},
		{"crash n2; crash n3; member add n4", "restart n4", "n4 is no member yet: add it first, with member add n4"},
		{"", "wipe n1", "n1 is running: its directory is in use"},
		{"crash n2; wipe n2", "wipe n2", "n2 has an empty directory"},
		{"crash n2; wipe n2", "restart n2 --force-new-cluster", "there is nothing to make a cluster of"},
		{restore, "etcdutl defrag --data-dir d", "both have a directory d: restart one of them from another, or wipe it"},
		{"", "member add n6", "the next member is n4"},
		{"cut n1 > n2", "cut n1 > n2", "n1 > n2 is cut already"},
		{"", "mend n1 > n2", "n1 > n2 is not cut; a split is healed with heal"},
		{"latency n1 > n2 5ms", "latency n1 > n2 5ms", "n1 > n2 takes that long already"},
		{"", "heal", "nothing is cut"},
		{"", "split n1 | n2", "n3 is on no side: name every member"},
		{"", "drop vote n1 > n3", "no vote is on its way from n1 to n3"},
		{"", "drop m1", "message m1 is not on its way"},
		{"put a 1; run until n1.sending answer > 0 within 1s", "duplicate answer n1 > c1",
			"it comes over one connection, once"},
		{"", "interrupt", "c1 keeps doing nothing"},
		{"compactor start", "compactor start", "c1 runs a compactor already"},
		{"", "compactor stop", "c1 runs no compactor"},
		{"load 5/s", "load 5/s", "c1 has this already: load 5/s"},
		{"check perf; run 1s", "check perf", "c1 does this already"},
		{"", "watch a --fragment --watchers 2", "do not put pieces together"},
		{"apiserver add; apiserver add; apiserver add", "apiserver add", "there are a1 to a3 already"},
		{"", "informer add pods", "there is no API server: begin with apiserver add"},
		{"apiserver add; informer add pods; informer pause", "informer pause", "informer 1 of c1 is paused already"},
	} {
		r, err := run.New(config.Default(), nil)
		if err != nil {
			t.Fatal(err)
		}
		x := New(r)
		if err := x.Line("timeout n1\nrun 1s\n" + strings.ReplaceAll(c.setup, "; ", "\n")); err != nil {
			t.Errorf("%s: %v", c.setup, err)
			continue
		}
		if err := x.Line("expect error " + script.Word(c.former) + " from " + c.command); err != nil {
			t.Error(err)
		}
		command, err := script.Parse(c.command)
		if err != nil {
			t.Fatal(err)
		}
		if err := r.Do(command); err != nil {
			provoked[msg.Of(err).Template] = true
		}
	}
	for _, w := range formerWording {
		if !provoked[w.now] {
			t.Errorf("no command was refused with %q", w.now)
		}
	}
}
