package export_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// oneByOne returns a run in which each command has ended before the next starts.
func oneByOne(t *testing.T, commands ...string) *export.Run {
	t.Helper()
	r := lively(t)
	r.Tape, r.To = nil, sim.Second
	for _, text := range commands {
		command, err := script.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		r.Tape = append(r.Tape, world.Timed{At: r.To, Command: command})
		r.To += 200 * sim.Millisecond
	}
	return r
}

// Elle reports a cycle if a read returns nil after a write, and gives up if two writes to a key have the same value.
func TestElleSeesEachWriteOnce(t *testing.T) {
	steps := [][2]string{
		{"get k", `[:r "k" nil]`},
		{"del k", `[:r "k" nil]`},
		{"put k red", `[:w "k" "red"]`},
		{"del k", `[:w "k" :deleted-2]`},
		{"del k", `[:r "k" :deleted-2]`},
		{"get k", `[:r "k" :deleted-2]`},
		{"txn then 'get k' 'put k red' 'get k'", `[:r "k" :deleted-2] [:w "k" ["red" 2]] [:r "k" ["red" 2]]`},
		{`txn if 'value("k") = "blue"' then 'put k red' else 'del k' 'get k'`, `[:w "k" :deleted-4] [:r "k" :deleted-4]`},
		{"put k red", `[:w "k" ["red" 4]]`},
		{"get k", `[:r "k" ["red" 4]]`},
		{"get k --min-mod-rev 99", "left out"},
		{"del k --prefix", "left out"},
		{"get k", ""},
		{`put $'\xfe' $'\xff'`, `[:w "\udcfe" "\udcff"]`},
	}
	var commands, want, got []string
	for _, s := range steps {
		commands = append(commands, s[0])
		if s[1] != "left out" {
			want = append(want, s[1])
		}
	}
	text := written(t, export.Elle, oneByOne(t, commands...))
	for _, m := range regexp.MustCompile(`:type :ok, .* :value \[(.*)\]\}`).FindAllStringSubmatch(text, -1) {
		got = append(got, m[1])
	}
	if got, want := strings.Join(got, "\n"), strings.Join(want, "\n"); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestElleKnowsTheWritesInStartingLogs(t *testing.T) {
	r := oneByOne(t, "get /entry/1")
	r.Config, _ = config.Parse([]config.Pair{{Key: "preset", Value: "raft"}, {Key: "n1.log", Value: "1"},
		{Key: "n2.log", Value: "1"}})
	var out strings.Builder
	if err := export.Elle(&out, r); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`[:w "/entry/1" "term-1"]`, `[:r "/entry/1" "term-1"]`} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%s is not in:\n%s", want, &out)
		}
	}
}
