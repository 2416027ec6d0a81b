package registry_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/disk"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// These tests do what a new user is asked to do, starting from the first screen and using nothing but what a view
// offers.

func TestLoseQuorumAndRegainIt(t *testing.T) {
	u := open(t, "quorum")
	u.click("Start a new cluster with 5")
	u.sees("Writes succeed", "can lose 2")
	u.click("Crash a member")
	u.click("Crash a member")
	u.sees("Writes succeed", "One more failure")
	u.click("Crash a member")
	u.sees("No quorum", "2 of 5")
	u.click("Repair all")
	u.sees("Writes succeed", "5 of 5")
	u.noErrors()
}

func TestCrashTheLeaderFromTheFirstScreen(t *testing.T) {
	u := open(t, "cluster")
	u.run("run until leader\nrun 1s")
	u.click("Crash leader")
	u.sees("term 3", "down")
	u.click("Repair all")
	u.sees("3 of 3 confirmed")
	u.noErrors()
}

func TestReadThePastAndDragToCompact(t *testing.T) {
	u := open(t, "keys")
	u.click("Write some example keys")
	u.click("Read the keys at revision 3")
	u.sees("A read at revision 3")
	if !slices.Contains(u.console, "release\nv1\nsize\nS") {
		t.Errorf("the console does not show the read: %q", u.console)
	}
	stop := u.draw(desktop).Handle.Stops[3]
	u.perform(stop.Preview)
	u.sees("compact at 5", "kept")
	if h := u.draw(desktop).Handle; h.Current != 3 {
		t.Errorf("the handle is at stop %d", h.Current)
	}
	u.perform(stop.Release)
	u.sees("compacted at 5", "v1")
	u.noErrors()
	u.click("Read the keys at revision 3")
	u.sees("Revision 3 can't be read", "required revision has been compacted")
}

func TestZoomInOnAPrefixAndPageThroughHistory(t *testing.T) {
	u := open(t, "keys")
	u.run("run until leader\nput /config/color red\nrun 1s\nload 100/s\nrun 3s\nload off\nrun 1s")
	if strings.Contains(u.shown(), "/config/color") {
		t.Fatal("the old key is already in sight")
	}
	u.click("/config/")
	u.sees("/config/color", "red")
	u.click("latest")
	u.click("Show the revisions up to")
	u.sees(" 50 ")
	u.click("Older revisions")
	u.sees(" 30 ")
}

func TestLeaseExpiresInTheKeysView(t *testing.T) {
	u := open(t, "keys")
	u.click("Write a key that expires")
	u.sees("session", "lease: 5 s")
	u.run("run 6s")
	u.sees("deleted")
}

func TestWatcherCatchesUpOrMissesHistory(t *testing.T) {
	u := open(t, "watches")
	u.click("Start a watch")
	u.sees("up to date", "PUT · rev 4")
	u.click("watcher c2", "Disconnect")
	u.click("Write keys")
	u.sees("3 events behind")
	u.click("watcher c2", "Reconnect")
	u.sees("up to date", "PUT · rev 7")

	u.click("watcher c2", "Disconnect")
	u.click("Write keys")
	u.click("Compact")
	u.sees("c2 missed history: it needs revision 8")
	u.noErrors()
	u.click("watcher c2", "Reconnect")
	u.sees("etcd canceled the watch")
	if !strings.Contains(strings.Join(u.errors, ""), "required revision has been compacted") {
		t.Errorf("the watch did not fail as the picture predicted: %q", u.errors)
	}
}

func TestInformersFallOutOfTheCache(t *testing.T) {
	u := open(t, "watches")
	u.click("Add a Kubernetes API server")
	u.sees("1,000 informers on c2", "up to date", "ADDED")
	u.click("1,000 informers", "Disconnect")
	u.click("Update pods", "For 5 seconds")
	u.sees("events behind", "The cache still has them")
	u.click("Update pods", "For 3 minutes")
	u.sees("410 Gone")
	u.click("1,000 informers", "Reconnect")
	u.sees("only by relisting", "relisted at", "skipping the events")
	u.click("Restart API server")
	u.noErrors()
}

func TestTheDisksButtonsWriteDeleteCompactAndDefragment(t *testing.T) {
	u := open(t, "disk")
	file := func() wire.Database {
		m, err := registry.Decode(u.frame)
		if err != nil {
			t.Fatal(err)
		}
		return m.(*disk.Model).Files[0]
	}
	press := func(label string) wire.Database {
		u.click(label)
		u.run("run 30s")
		return file()
	}

	full := press("Fill the database")
	if deleted := press("Delete all keys"); deleted.InUse < full.InUse/100*99 || !slices.Contains(u.console, "200") {
		t.Errorf("the delete left %+v of %+v, and printed %q", deleted, full, u.console)
	}
	if compacted := press("Compact"); compacted.Size < full.Size || compacted.InUse > full.InUse/50 {
		t.Errorf("compaction left %+v of %+v", compacted, full)
	}
	if defragmented := press("Defragment"); defragmented.Size > full.Size/50 {
		t.Errorf("defragmentation left %+v of %+v", defragmented, full)
	}
	press("Disarm alarm")
	u.click("Fill the database")
}

func TestFillTheDiskAndRecover(t *testing.T) {
	u := open(t, "disk")
	u.click("Fill the database")
	for _, step := range []string{"Compact", "Defragment", "Disarm alarm"} {
		u.sees("NOSPACE alarm")
		controls := u.draw(desktop).Controls
		if i := slices.IndexFunc(controls, func(c action.Control) bool { return c.Primary }); i < 0 ||
			controls[i].Label != step {
			t.Fatalf("%s is not the next step in %+v: %s", step, controls, u.shown())
		}
		u.click(step)
		u.run("run 30s")
	}
	u.sees("writes work again")
	u.run("put color red\nrun until done\nexpect c1.last == acknowledged")
	u.sees("The write succeeded")
}

func TestSlowDisksBecomeTheBottleneck(t *testing.T) {
	u := open(t, "latency")
	u.click("Time some writes")
	u.click("Disks", "Slow down one follower")
	u.sees("not needed")
	u.click("Load", "100 writes")
	u.click("Disks", "Slow down every disk")
	u.run("run 10s")
	u.sees("longest step: leader's disk")
	u.click("Disks", "Restore")
	u.click("Network", "30 ms")
	u.run("run 10s")
	u.sees("longest step: waiting for followers")
}

func TestGetPodsRunning(t *testing.T) {
	u := open(t, "kubernetes")
	u.click("Start Kubernetes")
	u.sees("4 of 4 pods are running", "web: 4 replicas", "/registry/deployments/default/web")
	u.click("Delete a pod")
	u.click("List pods")
	u.sees("4 of 4 pods are running", "get pods")
	u.click("Scale", "1 pod")
	u.run("run 40s")
	u.sees("1 of 1 pod", "deletes 3 pods")
	u.click("Delete deployment")
	u.run("run 40s")
	u.sees("with no pods", "delete Deployment")
	u.noErrors()
}

func TestAPIServerMetricsAreCharted(t *testing.T) {
	u := open(t, "metrics")
	u.click("All metrics")
	u.click("API server")
	u.click("Start the control plane")
	u.sees("22/s requests", "etcd_request_duration_seconds")
	for _, size := range sizes {
		checkLegible(t, u.draw(size), size)
	}
	u.run("crash a1\nrun 2s")
	u.sees("– requests")
	u.run("restart a1\nrun 20s")
	u.sees("/s requests")
}

func TestSequenceScrollsFromEndToEnd(t *testing.T) {
	u := open(t, "sequence")
	u.run("run until leader\nload 20/s\nrun 3s\nload off\nrun 1s")
	scroll := func(way func() action.Action) (steps int) {
		for ; way() != nil; steps++ {
			u.perform(way())
			if steps > 1000 {
				t.Fatal("scrolling does not end")
			}
		}
		return steps
	}
	up := scroll(func() action.Action { return u.draw(desktop).Scroll.Up })
	u.sees("term 2")
	down := scroll(func() action.Action { return u.draw(desktop).Scroll.Down })
	u.sees("ack 68")
	if up < 10 || down < 10 {
		t.Errorf("it took %d steps up and %d down", up, down)
	}
}

func TestOtherViewsSignalACommandUntilTheyAreShown(t *testing.T) {
	u := open(t, "keys")
	u.run("run until leader\nput color red\nwatch color\ncrash n2")
	if got := strings.Join(u.frame.Signals, " "); got != "watches cluster" {
		t.Errorf("the signals are %q", got)
	}
	u.send(wire.Action{Kind: wire.Panel, Text: "watches"})
	if got := strings.Join(u.frame.Signals, " "); got != "cluster" {
		t.Errorf("after Watches was shown, the signals are %q", got)
	}
}

func TestOldPanelNamesOpenTheirViews(t *testing.T) {
	for panel, want := range map[string]string{"start": "cluster", "log": "cluster", "keys": "keys", "leases": "keys",
		"watches": "watches", "kubernetes": "kubernetes", "stores": "disk", "metrics": "metrics", "diagram": "sequence",
		"clients": "cluster", "tape": "cluster", "checks": "cluster", "quorum": "quorum"} {
		u := open(t, "cluster")
		u.send(wire.Action{Kind: wire.Open, Text: "#v=1&members=3&panel=" + panel})
		if u.frame.View != want {
			t.Errorf("panel=%s opens %s, want %s", panel, u.frame.View, want)
		}
	}
}

func TestSequenceHidesMessagesThatSayNothingNew(t *testing.T) {
	u := open(t, "sequence")
	u.run("config preset=article\nrun until leader\nrun 1s\nput color red\nrun 100ms")
	u.sees("append 9", "commit 9")
	if strings.Contains(u.shown(), "commit 8") {
		t.Errorf("a repeated commit index is shown: %s", u.shown())
	}
	u.click("Show repeated messages")
	u.sees("commit 8")
}

func TestAPhoneShowsWhatCompactionRemoved(t *testing.T) {
	u := open(t, "keys")
	u.click("Write some example keys")
	u.run("compaction 4\nrun until done")
	drawn := func() string { return u.draw(scene.Size{W: 390, H: 500}).Text }
	if got := drawn(); !strings.Contains(got, "release at revision 4") || strings.Contains(got, "size at revision 8") {
		t.Errorf("the window is not at the compaction point: %s", got)
	}
	u.run("put release v4\nrun until done")
	if got := drawn(); !strings.Contains(got, "release at revision 9") {
		t.Errorf("the window has not gone back to the newest revision: %s", got)
	}
}

func TestTheCaptionExplainsAWriteWithoutQuorum(t *testing.T) {
	u := open(t, "cluster")
	u.run("run until leader\nrun 1s\ncrash n1\ncrash n3\nrun 1s")
	u.perform(action.Run{Script: "put color red --endpoint n2\nrun 10s"})
	u.sees("The cluster cannot write", "color=red was not stored", "outcome unknown")
	if strings.Contains(u.shown(), "…") {
		t.Errorf("something is cut off: %s", u.shown())
	}
}

func TestAnUnansweredRequestIsNotOnItsWayForever(t *testing.T) {
	u := open(t, "kubernetes")
	u.run("run until leader\ncontrolplane start\napiserver add\nrun 3s\nlatency a1 > n1 5s")
	u.send(wire.Action{Kind: wire.Do, Text: "kubectl create namespace web"})
	u.run("run 1s")
	u.sees("has not reached etcd's leader yet")
	u.send(wire.Action{Kind: wire.Do, Text: "pause a1\nrun 10s"})
	u.sees("a1 is not responding")
}

func TestTheCaptionSaysWhyKubernetesIsDownDespiteAQuorum(t *testing.T) {
	const stranded, down = "etcd has a quorum, but a1 uses only n1. ", "a1 is not responding"
	for fault, want := range map[string]string{
		"crash n1": stranded + "n1 is down.", "pause n1": stranded + "n1 is paused",
		"split n1 | n2,n3": stranded + "n1 is cut off", "cut a1 > n1": stranded + "a1 cannot reach n1",
		"crash a1": down, "pause a1": down,
		"crash n2":                "The control plane is running",
		"apiserver add\ncrash n1": "no load balancer",
	} {
		t.Run(fault, func(t *testing.T) {
			u := open(t, "kubernetes")
			u.run("run until leader\ncontrolplane start\nrun 2s\n" + fault + "\nrun 1s")
			u.sees(want)
			if shown := u.shown(); strings.Contains(shown, "a1: ready") != (fault == "crash n2") {
				t.Errorf("the state of a1 is wrong: %s", shown)
			}
		})
	}
}

func TestAnAPIServerIsNotReadyWithoutAQuorum(t *testing.T) {
	u := open(t, "kubernetes")
	u.run("run until leader\ncontrolplane start\nrun 2s\ncrash n2\ncrash n3\nrun 1s")
	u.sees("a1: etcd unavailable")
	u.run("restart n2\nrun 20s")
	u.sees("a1: ready")
}

func TestAStepThatLagsBehindThePodsSaysSo(t *testing.T) {
	u := open(t, "kubernetes")
	u.run("run until leader\ncontrolplane start\nrun 2s")
	u.run("kubectl create deployment web --image=nginx --replicas=3")
	lagged := false
	for range 400 {
		u.run("run 100us")
		if shown := u.shown(); strings.Contains(shown, "3 in etcd") && !strings.Contains(shown, "creates 3 pods") {
			lagged = true
			u.sees("More writes are unconfirmed.")
		}
	}
	u.run("run 10s")
	if !lagged || strings.Contains(u.shown(), "unconfirmed") {
		t.Errorf("lagged: %v; in the end: %s", lagged, u.shown())
	}
}

func TestKeysAreCountedWhenNoneIsListed(t *testing.T) {
	u := open(t, "kubernetes")
	u.run("run until leader\nput color red\nrun 1s\napiserver add --endpoint n2\ncrash a1\nrun 1s")
	u.sees("1 key")
	if strings.Contains(u.shown(), "more key") {
		t.Errorf("no key is listed, but the view shows: %s", u.shown())
	}
}

func TestTheStepsCountOnlyWritesThatSucceeded(t *testing.T) {
	const deploy = "kubectl create deployment web --image=nginx --replicas=3"
	u := open(t, "kubernetes")
	u.run("run until leader\ncontrolplane start\nrun 3s")
	u.send(wire.Action{Kind: wire.Do, Text: deploy + "\nrun 800ms\ncrash n1\nrun 10s"})
	u.sees("assigns 3 pods", "Pending")
	if shown := u.shown(); strings.Contains(shown, "kubelets start") {
		t.Errorf("the pods are pending, but the view shows: %s", shown)
	}
	u.send(wire.Action{Kind: wire.Do, Text: "restart n1\nrun 60s"})
	u.sees("3 of 3 pods are running", "The kubelets start 3 pods")
}

func TestTheStepsDoNotTakeALaterWriteForTheCommand(t *testing.T) {
	commit := regexp.MustCompile(`commits the write as revision \d+`)
	deploy := func(then string) string {
		u := open(t, "kubernetes")
		u.run("config preset=article\nrun until leader\ncontrolplane start\nrun 3s") // A write takes 20 to 50 ms.
		u.send(wire.Action{Kind: wire.Do, Text: "kubectl create deployment web --image=nginx\n" + then + "\nrun 20s"})
		return u.shown()
	}
	want, uncertain := commit.FindString(deploy("")), 0
	for _, host := range []string{"n1", "a1"} {
		for ms := 20; ms < 50; ms += 3 {
			shown := deploy(fmt.Sprintf("run %dms\ncrash %s\nrun 2s\nrestart %[2]s", ms, host))
			if got := commit.FindString(shown); got != "" && got != want {
				t.Errorf("%s crashes after %d ms: the view says %q, want %q", host, ms, got, want)
			}
			if strings.Contains(shown, "may have committed") && strings.Contains(shown, "1 of 1 pod") {
				uncertain++
			}
		}
	}
	if want == "" || uncertain == 0 {
		t.Errorf("no run had a write that succeeded although kubectl got an error (%q)", want)
	}
}

func TestTheQuotaIsDrawnOnlyIfTheChartReachesIt(t *testing.T) {
	for writes, want := range map[int]bool{1: false, 2: true} { // The first rounds up to more than a 16th of the quota.
		u := open(t, "disk")
		u.run("config quota=24MiB\nrun until leader" + strings.Repeat("\nput big --size 1100000\nrun 2s", writes))
		if shown := u.shown(); strings.Contains(shown, "writes stop here") != want {
			t.Errorf("after %d writes, the view shows: %s", writes, shown)
		}
	}
}

func TestARestoredClusterShowsItsKeys(t *testing.T) {
	u := open(t, "cluster")
	u.run("config members=1\nrun until leader\nput color red\nrun 1s\nsnapshot save b.db\nrun 1s\ncrash n1\nrun 1s")
	if shown := u.shown(); strings.Contains(shown, "term 0") {
		t.Errorf("with every member down, the view shows: %s", shown)
	}
	u.run("rm -r /var/lib/etcd\netcdutl snapshot restore b.db --data-dir /var/lib/etcd --bump-revision 100 " +
		"--mark-compacted\nrestart n1\nrun 2s\nendpoint health\nrun 1s")
	u.sees("= red", "list")
}

func TestTheCaptionQuotesAShellsLine(t *testing.T) {
	u := open(t, "cluster")
	u.run("run until leader\nrun 5s\nssh n2")
	u.sees("You ran: ssh n2")
}

func TestTheDiskViewShowsTheFileThatIsFull(t *testing.T) {
	u := open(t, "disk")
	u.run("config n2.quota-backend-bytes=1000000\nrun until leader\nload 20/s --val-size 10000\nrun 10s")
	u.sees("NOSPACE alarm", "Database file of n2")
}
