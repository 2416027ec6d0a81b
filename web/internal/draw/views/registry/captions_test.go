package registry_test

import (
	"strings"
	"testing"
)

func TestTheDiskViewSaysWhyADeleteDidNotShrinkTheFile(t *testing.T) {
	u := open(t, "disk")
	u.run("config preset=etcd\nrun until leader\nload 100/s --val-size 100000 --key-space-size 200\nrun 1s\nload off")
	u.run("run 1s\ndel /load/ --prefix\nrun 1s")
	u.sees("The delete did not shrink the file", "compact and then defragment")

	u.click("Compact")
	u.sees("of free pages, but its file is still")
}

func TestAPausedLeaderCountsNothing(t *testing.T) {
	u := open(t, "cluster")
	u.run("run until leader\nrun 300ms\npause leader\nrun 2s\ncrash leader\nrun 10s")
	if shown := u.shown(); strings.Contains(shown, "confirmed it") {
		t.Error(shown)
	}
}
