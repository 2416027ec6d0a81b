package compare

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

const (
	ash = "8211f1d0f64f3269, started, ash, http://10.0.1.1:2380, http://10.0.1.1:2379, false\n"
	elm = "1bc3c398fb3c146, started, elm, http://10.0.1.2:2380, http://10.0.1.2:2379, false\n"
	oak = "fd422379fda50e48, started, oak, http://10.0.1.3:2380, http://10.0.1.3:2379, false\n"

	ownLease = "27789b76daa80001"
)

func status(host, leads string) string {
	return host + ":2379, 8211f1d0f64f3269, 3.6.16, 3.6.0, 20 kB, 16 kB, 20%, 2.1 GB, " + leads +
		", false, 2, 9, 9, , , false\n"
}

// The whole of a page is tested by the tutorial package's mutation test. These are the ways in which pages abridge.
var cases = map[string]struct {
	command, printed string
	same, different  []string
}{
	"a value": {"etcdctl get a", "a\n3.14  m\n",
		[]string{"a\n3.14  m   # the value", "  a\n\n3.14  m", "a\n...", "a\n3.1..."},
		[]string{"a\n3.14 m", "a", "a\n3.14  m\nb", "3.14  m\na", "a\n3.2..."}},
	"a value that looks like a remark": {"etcdctl get a", "a\nx # 1\n",
		[]string{"a\nx # 1"}, []string{"a\nx # 2", "a\nx"}},
	"a value beside a status": {"date; etcdctl get a", "a\n2026-01-01 10:00:00\n", nil,
		[]string{"a\n2027-01-01 10:00:00"}},
	"a JSON value": {"etcdctl get a --print-value-only", `{"revision":1,"s":"a b"}`,
		[]string{"{\n  \"revision\": 1,\n  \"s\": \"a b\"\n}"},
		[]string{`{"revision":2,"s":"a b"}`, `{"revision":1,"s":"ab"}`}},
	"abridged JSON": {"etcdctl get a -w json | jq .", `{"header":{"revision":2},"kvs":[{"version":1}],"count":1}`,
		[]string{"{\n\"header\": {\n...\n},\n...\n\"count\": 1\n}", `{"header":{"revision":7},"kvs":[...],"count":1}`},
		[]string{`{"header":{...},"kvs":[{"version":2}],"count":1}`}},
	"a key with this run's lease": {"etcdctl get --prefix l", "l/" + ownLease + "\nl/0123456789abcdef\n",
		[]string{"l/694d77aa9e38260f\nl/0123456789abcdef"}, []string{"l/694d77aa9e38260f\nl/0123456789abcdee"}},
	"a lease of the user's choice": {"curl localhost:2379/v3/lease/grant", `{"ID":"1000"}`, nil, []string{`{"ID":"1001"}`}},
	"members": {"sudo etcdctl member list", ash + elm + oak,
		[]string{oak + ash + elm, elm + "...", "...\n" + ash, oak + "...\n" + ash},
		[]string{ash + elm, ash + ash + oak, strings.Replace(ash+elm+oak, "ash", "fir", 1)}},
	"members, twice": {"etcdctl member list; echo again; etcdctl member list", ash + elm + "again\n" + ash + elm,
		[]string{elm + ash + "again\n" + ash + elm}, []string{ash + ash + "again\n" + elm + elm}},
	"the leader": {"etcdctl endpoint status", status("a", "true") + status("b", "false") + status("c", "false"),
		[]string{status("a", "false") + status("b", "true") + status("c", "false")},
		[]string{status("a", "true") + status("b", "true") + status("c", "false"),
			status("a", "false") + status("b", "false") + status("c", "false")}},
	"an address of the simulator's": {"etcdctl endpoint health", "http://n1:2379 is healthy: took = 1ms",
		[]string{"10.1.1.1:22379 is healthy: took = 9.5ms"}, []string{"10.1.1.1:2380 is healthy: took = 1ms"}},
	"a lease's keys": {"etcdctl lease timetolive 1 --keys", "lease " + ownLease + " granted, attached keys([a b])",
		[]string{"lease 694d77aa9e38260f granted, attached keys([b a])"},
		[]string{"lease 694d77aa9e38260f granted, attached keys([b c])"}},
	"a property that varies": {"etcdctl endpoint status -w json | jq .[0].Status.dbSize", "20480",
		[]string{"24576"}, nil},
	"a property that does not": {"etcdctl get a -w json | jq .kvs[0].version", "2", nil, []string{"3"}},
	"health checks": {"curl localhost:2379/readyz?verbose", "[+]a ok\n[+]b ok\nok", []string{"[+]b ok\n[+]a ok\nok"},
		[]string{"[+]a ok\n[-]b failed\nok"}},
	"nothing": {"etcdctl get a", "a\n1", nil, []string{""}},
	"pods": {"kubectl get pods", "NAME   READY   AGE\nweb-7854ff8877-abcde   1/1   3s\n",
		[]string{"NAME READY AGE\nweb-5d59d67564-x2k9p  1/1  2d4h"}, []string{"NAME READY AGE\nweb-5d59d67564-x2k9p 0/1 3s"}},
}

func TestMatches(t *testing.T) {
	for name, c := range cases {
		context := Context{Calls: new(codeblock.Scope).Follow(codeblock.Parse(c.command)), IDs: []string{ownLease},
			Members: 3, IsFixed: func(address string) bool { return strings.HasPrefix(address, "10.0.1.") }}
		for want, pages := range map[bool][]string{true: c.same, false: c.different} {
			for _, shown := range pages {
				if Matches(strings.Split(shown, "\n"), []Piece{{Text: c.printed}}, context) != want {
					t.Errorf("%s: want %v for\n%s", name, want, shown)
				}
			}
		}
	}
}

func FuzzMatches(f *testing.F) {
	for _, c := range cases {
		f.Add(c.command, c.printed)
	}
	f.Fuzz(func(t *testing.T, command, printed string) {
		context := Context{Calls: new(codeblock.Scope).Follow(codeblock.Parse(command))}
		Matches([]string{command}, []Piece{{Text: printed}}, context)
		if !Matches(strings.Split(printed, "\n"), []Piece{{Text: printed}}, context) {
			t.Errorf("%q does not match itself after %q", printed, command)
		}
	})
}
