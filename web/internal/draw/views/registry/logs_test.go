package registry_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/scene"
)

func TestFilterTheLogAndFollowALineToItsCause(t *testing.T) {
	u := open(t, "logs")
	u.click("Stall a disk")
	u.sees("slow fdatasync")
	u.run("run 20s")
	u.sees("There has been no warning for")
	u.click("Warnings and errors")
	u.sees("slow fdatasync")
	if shown := u.shown(); strings.Contains(shown, "peer became active") {
		t.Errorf("info lines are shown: %s", shown)
	}
	u.click("n1 warn: slow fdatasync")
	u.sees("This measures the disk directly", `{"level":"warn"`)
	u.click("Go to when it began")
	u.sees("There are no warnings", "This measures the disk directly")
	u.noErrors()
}

func TestTheLogIsFilteredByMemberAndScrolls(t *testing.T) {
	u := open(t, "logs")
	u.run("run until leader\ncrash n2\ncrash n3\nrun 20s")
	if strings.Contains(u.shown(), "starting an etcd server") {
		t.Fatal("the first line is already in sight")
	}
	for i := 0; u.draw(desktop).Scroll.Up != nil; i++ {
		u.perform(u.draw(desktop).Scroll.Up)
		if i > 200 {
			t.Fatal("scrolling does not end")
		}
	}
	u.sees("starting an etcd server")
	u.click("Show the newest lines")
	if u.draw(desktop).Scroll.Down != nil {
		t.Error("the newest line is not shown")
	}
	u.click("n2")
	if shown := u.shown(); !strings.Contains(shown, "name=n2") || strings.Contains(shown, "prober") {
		t.Errorf("the log of n2 is: %s", shown)
	}
}

func TestFillEtcdWithEventsAndFindThem(t *testing.T) {
	u := open(t, "kubernetes")
	u.click("Start Kubernetes")
	u.click("Fill etcd with Events")
	u.sees("etcd ran out of space")
	u.click("Count keys by resource")
	if first, _, _ := strings.Cut(u.console[len(u.console)-1], "\n"); !strings.HasSuffix(first, " events") {
		t.Errorf("the console shows %q", u.console[len(u.console)-1])
	}
	u.noErrors()
}

func TestTheLogOffersNoTimeTravelOnCall(t *testing.T) {
	u := open(t, "logs")
	u.click("Stall a disk")
	u.click("n1 warn: slow fdatasync")
	u.frame.Lesson.OnCall = true
	u.sees("Close")
	if strings.Contains(u.shown(), "Go to when") {
		t.Error("the button is offered")
	}
}

func TestTheLogShowsAllOfWhyAMemberExited(t *testing.T) {
	for fault, want := range map[string]string{"wipe n2": "has already been bootstrapped",
		"member remove n2 --endpoint n1": "permanently removed from the cluster"} {
		u := open(t, "logs")
		u.run("timeout n1\nrun 6s\ncrash n2\n" + fault + "\nrun 5s\nrestart n2\nrun 5s")
		u.click("n2")
		for _, width := range []float64{390, 714} {
			shown := ""
			for _, l := range labelsOf(u.draw(scene.Size{W: width, H: 700})) {
				shown += l.text + " "
			}
			if !strings.Contains(shown, want) {
				t.Errorf("at a width of %v, the log is: %s", width, shown)
			}
		}
	}
}
