package registry_test

import (
	"strings"
	"testing"
)

func TestViewsPromiseDisksOnlyIfRepliesWaitForThem(t *testing.T) {
	for view, claim := range map[string]string{
		"kubernetes": "Quorum on disk",
		"latency":    "A member replies once a quorum has the write on disk",
	} {
		u := open(t, view)
		u.run("run until leader\ncontrolplane start\nrun 3s\nkubectl create deployment web --image=nginx\nput a b\nrun 2s")
		u.sees(claim)
		u.run("rule off persist-before-reply")
		if strings.Contains(u.shown(), claim) {
			t.Errorf("%s still says %q", view, claim)
		}
	}
}
