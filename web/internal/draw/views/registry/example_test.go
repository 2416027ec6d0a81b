package registry_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// openPage opens a view on the run that the page starts with.
func openPage(t *testing.T, id string) *user {
	u := &user{t: t, engine: engine.New([]view.Panel{{ID: "log"}})}
	u.engine.Tick(wire.Tick{Version: wire.Version, Page: true, NoTables: true})
	u.send(wire.Action{Kind: wire.Panel, Text: id})
	return u
}

func TestEveryViewShowsTheExampleInCoolColors(t *testing.T) {
	for _, v := range registry.All {
		u := openPage(t, v.ID)
		for _, size := range slices.Concat(sizes, lectureSizes) {
			p := u.draw(size)
			checkLegible(t, p, size)
			isLectured := !v.Occasional || v.ID == "raft"
			if isLectured && slices.Contains(lectureSizes, size) && p.Size.H > size.H+0.5 {
				t.Errorf("%s has to scroll at %v", v.ID, size)
			}
			isEmpty := shapeOf(p, "invitation").ID != "" && v.ID != "certificates" && v.ID != "access" // It has no TLS or users.
			if isEmpty || regexp.MustCompile("--warn|--danger").MatchString(fmt.Sprint(p.Shapes)) {
				t.Errorf("%s is empty or has a warm color at %v", v.ID, size)
			}
		}
	}
}

func TestASliderShowsTheStopThatWasChosen(t *testing.T) {
	u := openPage(t, "cluster")
	for i, slider := range u.draw(desktop).Sliders {
		for k := range slices.Backward(slider.Stops) {
			stop := u.draw(desktop).Sliders[i].Stops[k]
			run, _ := stop.Action.(action.Run)
			u.run(run.Script)
			if now := u.draw(desktop).Sliders[i]; now.Current != k || now.Value != stop.Label ||
				!slices.Contains(u.console, run.Script) {
				t.Errorf("after %q, %s is at stop %d, %s", run.Script, now.Label, now.Current, now.Value)
			}
		}
	}
	if len(u.console) < 20 || open(t, "cluster").draw(desktop).Sliders != nil {
		t.Error("the page must have sliders, and an embed must not")
	}
}

func TestButtonsStayAndRepairAllRepairsEverything(t *testing.T) {
	labels := func(u *user) (all []string) {
		for _, c := range u.draw(desktop).Controls {
			all = append(all, c.Label)
		}
		return all
	}
	for _, v := range registry.All {
		u := openPage(t, v.ID)
		before := labels(u)
		u.run("crash n3\npause n1\ndisk n2 stall\nsplit n1 | n2,n3\nlatency all 1s\nlatency c1 > n1 1s\ndrift n1 +9%\nrun 3s")
		if after := labels(u); !slices.Equal(before, after) {
			t.Errorf("the buttons of %s change from %q to %q", v.ID, before, after)
		}
		u.send(wire.Action{Kind: wire.Panel, Text: "cluster"})
		u.click("Repair all")
		u.noErrors()
		if header.Verdict(u.frame) != "Healthy" || !u.draw(desktop).Controls[3].Disabled {
			t.Fatalf("something is still broken: %v", u.frame.Health)
		}
	}
}

func TestRepairAllStartsAMemberThatTheVerdictSaysToStart(t *testing.T) {
	for want, script := range map[string]string{
		"Start n4": "member add n4",
		"Start n2 with --initial-cluster-state existing": "crash n2\nwipe n2\nmember remove n2\nrun 6s\nmember add n2",
	} {
		u := openPage(t, "cluster")
		u.run("run 6s\n" + script + "\nrun 2s")
		if repair := u.frame.Story.Verdict.Repair; !strings.Contains(repair, want) {
			t.Fatalf("the repair is %q, want %q", repair, want)
		}
		u.click("Repair all")
		u.run("run 2s")
		u.noErrors()
		if repair := u.frame.Story.Verdict.Repair; repair != "" {
			t.Errorf("after %q, the repair is still %q", want, repair)
		}
	}
}

func TestSlowHardwareIsNotHealthy(t *testing.T) {
	for fault, want := range map[string]string{"disk n2 slow 50": "Degraded", "disk n1 stall": "Degraded",
		"latency all 250ms": "Degraded", "latency all 1ms": "Healthy", "disk all stall": "Writes stalled",
		"disk n3 stall": "Writes stalled"} {
		u := openPage(t, "cluster")
		u.run(fault)
		if header.Verdict(u.frame) != want {
			t.Errorf("after %s, the cluster is %s", fault, header.Verdict(u.frame))
		}
	}
}

func TestBackgroundWritesOutlastFaultsButNotRequests(t *testing.T) {
	for command, loads := range map[string]int{"crash n1": 1, "put replicas 5": 0, "load off": 0, "load 100/s": 1,
		"load 2/s --update image --client c2\nput replicas 5": 1} {
		u := openPage(t, "cluster")
		u.run(command + "\nrun 1s")
		if len(u.frame.Loads) != loads || u.frame.Run.Example {
			t.Errorf("after %q, the loads are %v", command, u.frame.Loads)
		}
	}
}

func TestTheScreenReaderDoesNotDescribeAnEarlierCommand(t *testing.T) {
	const worked = "tells kubectl that it worked"
	u := openPage(t, "kubernetes")
	u.click("Start Kubernetes")
	u.click("Scale", "6 pods")
	if text := u.draw(desktop).Text; !strings.Contains(text, worked) {
		t.Fatalf("after a command, it says: %s", text)
	}
	u.run("pause a1\nkubectl scale deployment web --replicas=2\nrun 2s")
	if text := u.draw(desktop).Text; strings.Contains(text, worked) {
		t.Errorf("while kubectl hangs, it says: %s", text)
	}
}

func TestACommandIsStuckAtThePartThatIsBroken(t *testing.T) {
	for _, c := range [][4]string{
		{"API server a1", "Crash", "Request", "failed"}, {"kubectl", "Cut off", "Request", "cut off"},
		{"n1", "Cut off", "Request", "can't use n1"}, {"Controller manager", "Crash", "Controller", "down"},
		{"Scheduler", "Pause", "Scheduler", "paused"}, {"node2", "Crash", "Kubelet", "down"},
		{"node2", "Cut off", "Kubelet", "node2: cut off"}, {"Scheduler", "Cut off", "Scheduler", "cut off"},
	} {
		u := openPage(t, "kubernetes")
		u.click("Start Kubernetes")
		u.click(c[0], c[1])
		u.click("Scale", "6 pods")
		if got := textOf(shapeOf(u.draw(desktop), "stage "+c[2])); !strings.Contains(got, c[3]) {
			t.Errorf("%v: the stage says %s in: %s", c, got, u.shown())
		}
		u.click("Repair all")
		u.send(wire.Action{Kind: wire.Do, Text: "run 70s"})
		u.click("Scale", "5 pods")
		u.sees("5 of 5 pods are running")
	}
}

func TestAViewSaysWhatAFaultHasDone(t *testing.T) {
	const (
		split  = "split n1,n2 | n3\nrun 8s"
		slow   = "load 500/s\ndisk n2 slow 100\nrun 5s"
		outage = "load 100/s\nrun 2s\ncrash n2\ncrash n1\nrun 8s"
	)
	for _, c := range []struct{ view, script, says, not string }{
		{"cluster", split, "still reaches each side", "etcdserver: no leader"},
		{"cluster", "load 100/s\nrun 100ms", "follower applied", "canary not set"},
		{"cluster", "lock job\nrun 1s\ninterrupt\nrun 1s", "job is free", "not set"},
		{"cluster", "watch role --client c3\nrun 1s\nput role db\nrun 1s\nwatch quiet --client c3\nrun 100ms",
			"watch quiet no events yet", "watch quiet at revision"},
		{"kubernetes", action.KubernetesExample(3, nil) + "\nrun 5s\nkubectl get pods\nrun 1s", "get pods", "Raft log after"},
		{"watches", split, "etcd canceled the watch of c3", "No client is watching"},
		{"latency", slow, "Writes sent to n2 take", "longest step"},
		{"latency", outage, "no response", "p50"},
		{"latency", outage, "waits for a leader 5.0 s", "has not received"},
		{"latency", outage, "100 writes failed or timed out, and 0 succeeded", "4.9 s"},
		{"latency", "crash n1\ncrash n2\nload 1/s\nrun 5500ms", "leader n3", "forward to the leader"},
		{"cluster", outage, "The cluster cannot write", "the request has to wait"},
		{"cluster", slow, "writing", "receives 1 watch event"},
		{"cluster", "load 100/s\nrun 3s", "no new events", "watch image at revision"},
		{"keys", split, "to n3", "Click a revision"},
		{"latency", split, "only the writes that succeeded", "follower n3"},
		{"quorum", slow, "n2 slow disk", "n1 n2 n3"},
		{"quorum", "disk n3 stall", "A stalled disk blocks writes", "Writes succeed"},
		{"metrics", outage, "etcdNoLeader", "etcdMembersDown"},
		{"metrics", slow, "etcd_disk_backend_commit", "database size"},
		{"metrics", outage, "Writes that wait for a leader don't count", "short outage"},
		{"metrics", "crash n3\nrun 5s", "can miss a short outage", "don't count"},
		{"cluster", split, "2 waiting some succeed", "oldest"},
		{"cluster", slow, "any member", "c1 → n2"},
		{"quorum", "load 100/s\nrun 1s\nsplit n1,n2 | n3\nrun 4s", "sent to n3 are still waiting", "n1, n2"},
		{"kubernetes", action.KubernetesExample(3, nil) + "\nrun 5s\ndisk all slow 200\n" +
			"kubectl scale deployment web --replicas=9\nrun 1500ms", "slow disk on 3 members). 4 of 9 pods", "on n1"},
		{"kubernetes", action.KubernetesExample(3, nil) + "\nrun 5s\ncrash n2\ncrash n3", "Scheduler can't write through a1",
			"nothing to place"},
		{"cluster", "config quota=1MiB\nrun until leader\nload 50/s --val-size 50000\nrun 3s\nload off\nrun 1s",
			"still full", "alarm raise"},
		{"quorum", "run 1s", "can lose 1 member", "1 more"},
		{"sequence", outage, "timed out after 5.0 s", "older put"},
		{"sequence", outage, "waits for a leader", "fsync"},
		{"sequence", split, "cut off", "One write"},
		{"cluster", outage, "unconfirmed", "=303 on disk"},
		{"cluster", outage, "needs 2 pre-votes", "to lead"},
		{"quorum", split, "Writes succeed on one side", "Click a member"},
		{"latency", slow, "via n2", "leader's disk"},
		{"sequence", outage, "n2 · down", "n2 · follower"},
		{"sequence", outage, "n3 · pre-candidate", "n3 · follower"},
		{"quorum", outage, "pre-candidate", "electing"},
		{"sequence", "split n1,n2 | n3\nrun 3s\nput image v9 --endpoint n3 --command-timeout 20s\nrun 7100ms",
			"sent 5.0 s ago times out", "older put"},
		{"logs", outage, "is starting a new election", "No warnings"},
		{"watches", split, "canceled; missed 5 events", "…"},
		{"kubernetes", action.KubernetesExample(3, nil) + "\nrun 5s", "4/4 ready", "Pending"},
		{"kubernetes", action.KubernetesExample(3, nil) + "\nrun 5s\ncontroller cut --client c3\n" +
			"kubectl scale deployment web --replicas=6\nrun 3s", "node2, node3: cut off", "node1, node2"},
		{"kubernetes", "crash n2\n" + action.KubernetesExample(3, nil), "Its log ends at entry", "not started"},
	} {
		u := openPage(t, "quorum")
		u.run(c.script)
		u.send(wire.Action{Kind: wire.Panel, Text: c.view})
		if c.view == "metrics" {
			u.click("All metrics")
		}
		u.sees(c.says)
		if strings.Contains(u.shown(), c.not) {
			t.Errorf("%s says %q after %q", c.view, c.not, c.script)
		}
	}
}

func TestALateReplyNamesItsRequest(t *testing.T) {
	u := openPage(t, "sequence")
	u.run("disk n2 stall\nput image v8 --endpoint n2 --command-timeout 1s\nrun 800ms")
	u.run("put image v9 --endpoint n2\nrun 100ms\nlatency n2 > c1 300ms\ndisk n2 ok")
	u.send(wire.Action{Kind: wire.Do, Text: "run 400ms"}) // The first put times out while its reply is on the way.
	u.sees("for an older put, sent 1.2 s ago")
}

func TestRepairAllRestartsAWatchThatLostItsLeader(t *testing.T) {
	u := openPage(t, "cluster")
	u.run("split n1,n2 | n3\nrun 8s")
	u.click("Repair all")
	u.sees("watch image received v")
}

func TestACanceledWatchResumesWithoutAGap(t *testing.T) {
	u := openPage(t, "watches")
	u.run("split n1,n2 | n3\nrun 4s\nload off --client c2\nput image last --endpoint n1\nrun 4s")
	for _, c := range u.draw(desktop).Controls {
		if c.Primary != (c.Label == "Reconnect") {
			t.Errorf("%s: highlighted is %v", c.Label, c.Primary)
		}
	}
	u.click("Reconnect")
	u.sees("image=last")
}

func TestAStaleMemberIsNotHealthy(t *testing.T) {
	u := openPage(t, "cluster")
	u.run("split n1 | n2,n3\nrun 4s")
	u.send(wire.Action{Kind: wire.Do, Text: "heal"})
	if header.Verdict(u.frame) != "Degraded" {
		t.Errorf("the cluster is %s before n1 has caught up", header.Verdict(u.frame))
	}
	u.run("run 2s")
	if header.Verdict(u.frame) != "Healthy" {
		t.Errorf("the cluster stays %s", header.Verdict(u.frame))
	}
}

func TestOneNodeCanLoseItsNetworkAlone(t *testing.T) {
	for _, fault := range []string{"Cut off", "Slow down"} {
		u := openPage(t, "kubernetes")
		u.click("Start Kubernetes")
		u.click("node2", fault)
		u.run("kubectl scale deployment web --replicas=6\nrun 50ms")
		if got := textOf(shapeOf(u.draw(desktop), "stage Kubelet")); !strings.Contains(got, "node2: ") {
			t.Errorf("after %s, the stage says %s", fault, got)
		}
		u.run("run 5s")
		if fault == "Cut off" {
			u.sees("5 of 6 pods are running")
		}
		u.click("Repair all")
		u.run("run 10s")
		u.sees("6 of 6 pods are running")
	}
}

func TestComponentsMoveToAnotherAPIServer(t *testing.T) {
	for _, start := range []string{action.KubernetesExample(3, nil), "controlplane start"} {
		u := openPage(t, "kubernetes")
		u.run(start + "\napiserver add\nrun 5s\ncrash a1")
		parts := []string{"Controller manager", "Scheduler", "node1"}
		if strings.Contains(start, "node2") {
			parts = append(parts, "node2", "node3")
		}
		for _, part := range parts {
			u.click(part, "Restart it with API server a2")
		}
		u.run("run 20s") // The Leases of the former processes have to expire.
		u.click("Scale", "6 pods")
		u.sees("6 of 6 pods are running")
	}
}

func TestTheTimelineShowsWhenWritesCouldNotSucceed(t *testing.T) {
	for fault, why := range map[string]string{"crash n1\ncrash n2": "no quorum", "split n3 | n1,n2": "no quorum",
		"disk all stall": "stalled disk", "pause n3": "no leader", "crash n1": "", "disk n1 stall": "",
		"config quota=1MiB\nrun until leader\nload 50/s --val-size 50000\nrun 3s": "NOSPACE alarm"} {
		u := openPage(t, "quorum")
		u.run(fault + "\nrun 100ms")
		line, got := &u.frame.Timeline, ""
		if len(line.Outages) > 0 {
			got = line.Outages[0].Why
		}
		if got != why {
			t.Errorf("after %q, the outages are %v", fault, line.Outages)
		}
	}
}

func TestABurstOfMessagesHasFewLabels(t *testing.T) {
	u := openPage(t, "cluster")
	u.run("load 500/s --update image --client c2\ndisk n2 slow 100\nrun 1s")
	bursts := 0
	for range 1500 {
		if !tier.Full() && bursts >= 10 {
			break
		}
		u.send(wire.Action{Kind: wire.Seek, N: u.frame.Playback.Now + 200})
		if len(u.frame.Messages) > 12 {
			bursts++
			if strings.Count(u.shown(), "append ") > 2 {
				t.Fatalf("more than one append to each follower is labeled: %s", u.shown())
			}
		}
	}
	if bursts == 0 {
		t.Error("the slow member never forwarded a burst of writes")
	}
}

func TestAnEntryThatCouldNotBeAppliedIsMarked(t *testing.T) {
	u := openPage(t, "cluster")
	u.send(wire.Action{Kind: wire.Do, Text: "put image v8\nrun 1s\nput image v9 --lease 1234\nrun 1s"})
	if shown := u.shown(); strings.Count(shown, "image=v9 rejected") != 3 || strings.Contains(shown, "v8 rejected") {
		t.Errorf("only the write with an unknown lease must be marked, on every member: %s", shown)
	}
}

func TestAPodIsOnlyInEtcdUntilItsNodeCanKnowAboutIt(t *testing.T) {
	u := openPage(t, "kubernetes")
	u.run(action.KubernetesExample(3, nil) + "\nrun 5s\ndisk n1 slow 200\nkubectl scale deployment web --replicas=5")
	await := func(shown bool) {
		for step := 0; strings.Contains(u.shown(), "only in etcd") != shown; step++ {
			u.run("run 20ms")
			if step == 500 {
				t.Fatal(u.shown())
			}
		}
	}
	await(true)
	await(false)
	u.sees("4 of 5 pods")
}

func TestAnAPIServerWithoutAConnectionIsNotReading(t *testing.T) {
	u := openPage(t, "kubernetes")
	u.run("controlplane start\nrun 5s\ncrash n1\ncrash n2\nrun 150s\nrestart n1\nrestart n2\nrun 5s")
	u.send(wire.Action{Kind: wire.Do, Text: "kubectl create configmap settings\nrun 2s"})
	u.sees("connecting to etcd")
	u.doesNotSee("reading from etcd")
}

func TestAReadDoesNotReviveAFailedWrite(t *testing.T) {
	u := openPage(t, "kubernetes")
	u.run("controlplane start\nrun 1s\nkubectl create deployment web --image=nginx\nrun 5s")
	u.send(wire.Action{Kind: wire.Do, Text: "kubectl create deployment web --image=nginx -n missing"})
	u.send(wire.Action{Kind: wire.Do, Text: "run 1s"})
	u.sees("kubectl reported an error")
	u.send(wire.Action{Kind: wire.Do, Text: "kubectl get pods\nrun 1s"})
	u.sees("1 of 1 pod is running")
}

func TestAStaleReadDoesNotLookLikeASuccess(t *testing.T) {
	u := openPage(t, "cluster")
	readsInGreen := func() bool {
		u.run("get flag --consistency s --endpoints n1\nrun 200ms")
		return strings.Contains(fmt.Sprint(shapeOf(u.draw(desktop), "c1")), "var(--ok)")
	}
	u.run("put flag on\nrun 1s")
	if !readsInGreen() {
		t.Error("a current value is not green")
	}
	u.run("split n1 | n2,n3\nrun 4s\nput flag off --endpoints n3\nrun 1s")
	if readsInGreen() {
		t.Error("a stale value is green")
	}
}

func TestControllersStopInAnOutageAndComeBack(t *testing.T) {
	const stopped = "waiting for its Lease"
	u := openPage(t, "kubernetes")
	u.run(action.KubernetesExample(3, nil))
	u.send(wire.Action{Kind: wire.Do, Text: "crash n1\ncrash n2\nrun 15s"})
	u.sees(stopped)

	u.send(wire.Action{Kind: wire.Do, Text: "restart n1\nrestart n2\nrun 1m"})
	if strings.Contains(u.shown(), stopped) {
		t.Errorf("a controller has not come back: %s", u.shown())
	}
}
