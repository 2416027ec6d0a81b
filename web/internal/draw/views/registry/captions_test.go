package registry_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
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

func TestADeleteIsNotBlamedForWhatWasWrittenAfterIt(t *testing.T) {
	u := openPage(t, "disk")
	u.run("put /app/image v1\nrun 1s\ndel /app/ --prefix\nrun 1s")
	u.click("Fill the database")
	u.sees("The database is full")
}

func TestARejectedWriteIsNewerThanTheDeleteBeforeIt(t *testing.T) {
	u := open(t, "disk")
	u.run("config preset=etcd quota=1MiB\nrun until leader\nload 40/s --val-size 30000 --key-space-size 8\nrun 3s")
	u.run("load off\nrun 1s\ndel /load/ --prefix\nrun 1s")
	u.sees("The delete did not shrink the file")

	u.send(wire.Action{Kind: wire.Do, Text: "put image v2\nrun 1s"})
	u.sees("The database is full")
}

func TestTheDiskViewCountsAVersionForEachDeletedKey(t *testing.T) {
	u := open(t, "disk")
	u.run("config preset=etcd\nrun until leader\nput /app/image v1\nrun 1s\nput /app/replicas 3\nrun 1s")
	u.run("del /app/ --prefix\nrun 1s")
	u.sees("The file holds 4 key versions.", "one for each key")
}
