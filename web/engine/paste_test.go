package engine

import (
	"strings"
	"testing"
)

func TestTheConsoleRunsPastedBlocks(t *testing.T) {
	for block, want := range map[string]string{
		"$ etcdctl put tea green\nOK\n$ etcdctl get tea\ntea\ngreen": "3 lines looked like output",
		"etcdctl put tea green\nOK":                                  "1 line looked like output",
		"# etcdctl put tea green":                                    "out OK",
		"1 $ etcdctl put tea green\n2 OK":                            "out OK",
		"$ etcdctl put tea green\nOK\n$ split n1,n2,n3,c1 | c2":      "in split",
		"alias e=etcdctl\ne put tea green":                           "out OK",
		"$ etcdctl txn -i\ncompares:\nversion(\"tea\") = \"0\"\n\nsuccess requests (get, put, del):\nput tea green\n\n" +
			"failure requests (get, put, del):\n\nSUCCESS\n\nOK": "out SUCCESS",
	} {
		got := typeLines(t, block, "etcdctl get tea --print-value-only")
		if !strings.Contains(got, want) || !strings.HasSuffix(got, "out green\n") || strings.Contains(got, "\nerr ") {
			t.Errorf("pasting\n%s\nprints\n%s", block, got)
		}
	}
}

func TestTheConsolePointsOutAPastedID(t *testing.T) {
	got := typeLines(t, "$ etcdctl lease grant 20\nlease 32695410dcc0ca06 granted with TTL(20s)\n"+
		"$ etcdctl lease revoke 32695410dcc0ca06")
	if !strings.Contains(got, "32695410dcc0ca06 is an ID from the author's run") {
		t.Error(got)
	}
}
