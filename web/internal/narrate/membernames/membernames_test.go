package membernames

import (
	"strings"
	"testing"
	"unicode/utf8"
)

func TestShow(t *testing.T) {
	const unchanged = "/nodes/n1 http://n1:2379 n1.etcd etcd-n1 n10 owner=n1 n4"
	for _, test := range []struct{ names, text, want string }{
		{"ash,elm,", "n1's log: n1,n2 | n3, n1→n2.", "ash's log: ash,elm | n3, ash→elm."},
		{"ash", unchanged, unchanged},
		{"ash,elm", "n1 stores " + Verbatim("n2"), "ash stores n2"},
		{"default,default", "n1 n2", "default (n1) default (n2)"},
		{"n2,n1", "n1 votes for n2", "n2 votes for n1"},
		{"n2,", "n1, n2", "n2 (n1), n2"},
	} {
		names := New(strings.Split(test.names, ","))
		if got := names.Show(names.In(test.text)); got != test.want {
			t.Errorf("%s: got %q, want %q", test.names, got, test.want)
		}
	}
}

func TestShortenedNamesDiffer(t *testing.T) {
	for _, list := range []string{"infra0 infra1 infra2", "ip-10-0-1-10 ip-10-0-1-11 ip-10-0-2-10", "default default",
		"controlplane controlplane2 node01", "etcd-a.example.com etcd-b.example.com", "db-a1 db-a2 db-b1 db-b2"} {
		names := New(strings.Fields(list))
		for length := shortest; length < longest; length++ {
			seen := map[string]bool{}
			for _, name := range names.shortened(length) {
				if seen[name] || utf8.RuneCountInString(name) > length {
					t.Errorf("%d characters: %q", length, names.shortened(length))
				}
				seen[name] = true
			}
		}
	}
}
