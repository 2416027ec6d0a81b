package engine

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/wire"
)

// reads gives a command, and returns what the console shows within some seconds, and whether it then says "running".
func (l *learner) reads(command string, seconds sim.Time) (shown string, running bool) {
	end := l.now() + seconds*sim.Second
	for r := l.tick(0, wire.Action{Kind: wire.Do, Text: command, N: 1}); ; r = l.tick(100 * time.Millisecond) {
		for _, line := range r.Lines {
			shown += line.Text + "\n"
		}
		if l.now() >= end {
			return shown, r.Running
		}
	}
}

func TestDeletingManyEvents(t *testing.T) {
	const command = "kubectl delete events --all -A"
	seed := 1 + slices.IndexFunc(variations(t, "O7"), func(d *lesson.Drill) bool {
		return strings.Contains(d.Fault.Commands[0], "events 10/s")
	})
	l := onCallIn(t, "O7", uint64(seed))
	l.types("requests remove --client c3")
	shown, running := l.reads(command, 2)
	if n := strings.Count(shown, "c1 · "+command); n != 1 || strings.Count(shown, "deleted") < 2 || !running {
		t.Errorf("the command is named %d times, and running is %v", n, running)
	}
	shown, _ = l.reads("etcdctl alarm list", 2)
	if !strings.Contains(shown, "NOSPACE\nc1 · "+command) {
		t.Errorf("after another command's output, the console shows %q", shown)
	}
	_, running = l.reads("", 50)
	if running { // After its last line, kubectl checks that each Event is gone.
		t.Error("the command does not end")
	}
}

func TestAFailedReadIsNotCalledALoss(t *testing.T) {
	l := onCallIn(t, "O1", 1)
	l.types("crash n1")
	l.types("crash n2")
	if passed := l.handsBack(0); passed[len(passed)-1] || !l.card().Drill.Unread {
		t.Errorf("without a quorum, the checks give %v and %+v", passed, l.card().Drill)
	}
	l.types("restart n1")
	l.types("restart n2")
	l.reads("", 10)
	l.reads("etcdctl del /config/image", 5)
	l.handsBack(0)
	if l.card().Drill.Unread || l.card().Drill.Lost == nil {
		t.Errorf("a key is gone, but the checks give %+v", l.card().Drill)
	}
}

func TestSilentCommandsAreConfirmedOnCall(t *testing.T) {
	for id, commands := range map[string][]string{
		"O6": {"mend n1 - n2", "mend n2 - n3", "disk n1 ok", "crash n2", "restart n2"},
		"O7": {"requests remove --client c3"},
	} {
		l := onCallIn(t, id, 1)
		for _, command := range commands {
			if shown, _ := l.reads(command, 1); !strings.HasPrefix(shown, command+"\nDone.") {
				t.Errorf("%s shows %q", id, shown)
			}
		}
		for _, command := range []string{"etcdctl alarm list", "restart n7"} {
			if shown, _ := l.reads(command, 1); strings.Contains(shown, "Done.") {
				t.Errorf("%s shows %q", id, shown)
			}
		}
	}
}

func TestTimelineTellsChecksFromTheUsersCommands(t *testing.T) {
	l := onCallIn(t, "O1", 1)
	began := int64(l.now())
	l.handsBack(0)
	l.types("etcdctl alarm list")
	l.says("hint", 0) // Any action saves the run.
	asked := lessonIn(t, builtIn, "O1")
	asked.Run = l.kept
	for i, l := range []*learner{l, takes(t, asked)} {
		l.says("show", 0)
		var labels []string
		for _, m := range l.tick(0).Frame.Timeline.Marks {
			if m.At > began && !strings.HasSuffix(m.Label, "elected") {
				labels = append(labels, m.Label)
				if m.Yours != (m.Label == "alarm list") {
					t.Errorf("after %d reloads, the timeline has %+v", i, m)
				}
			}
		}
		if !slices.Equal(labels, []string{"repair checked", "alarm list"}) {
			t.Errorf("after %d reloads, the timeline has %q", i, labels)
		}
	}
}

func TestAFailedCheckMentionsTheAlarm(t *testing.T) {
	for _, id := range []string{"O2", "O7", "O8"} {
		l := onCallIn(t, id, 1)
		l.handsBack(0)
		if l.card().Goal[0].Met || !strings.Contains(l.card().Goal[0].Text, "alarm") {
			t.Errorf("%s has the checks %+v", id, l.card().Goal)
		}
	}
}

func TestOnlyTheSlowDiskLogsSlowFdatasync(t *testing.T) {
	all := variations(t, "O1")
	for i, d := range tier.Choose(all[:3], all) {
		l := onCallIn(t, "O1", uint64(i+1))
		for _, member := range []string{"n1", "n2", "n3"} {
			shown, _ := l.reads("kubectl logs etcd-"+member+" | grep fdatasync", 1)
			if slow := strings.Contains(d.Fault.Commands[0], member); slow != strings.Contains(shown, "slow fdatasync") {
				t.Errorf("after %s, %s logs %q", d.Fault.Commands[0], member, shown)
			}
		}
	}
}

func TestAnAlarmDoesNotCountAsStoppingTheGrowth(t *testing.T) {
	l := onCallIn(t, "O7", 1)
	l.types("export ETCDCTL_ENDPOINTS=n1:2379")
	l.handsBack(0)
	if l.card().Goal[1].Met {
		t.Errorf("%q holds before any repair", l.card().Goal[1].Text)
	}
	if shown, _ := l.reads("requests remove --client c3", 1); !strings.Contains(shown, "Done.") {
		t.Errorf("after a failed check, a repair shows %q", shown)
	}
}

func TestOnlyARequestWithAnEffectHasAnUnknownOutcome(t *testing.T) {
	for command, unknown := range map[string]bool{"member list": false, "alarm list": false, "put image v2": true,
		"compaction 2": true} {
		l := onCallIn(t, "O3", 1)
		l.types("split n1 | n2 | n3")
		shown, _ := l.reads("etcdctl "+command, 12)
		if strings.Contains(shown, "outcome unknown") != unknown || strings.Contains(shown, "· failed") == unknown {
			t.Errorf("without a quorum, the console shows %q", shown)
		}
	}
}

func TestTheDebriefExplainsAnAlertThatOutlastsTheRepair(t *testing.T) {
	l := onCallIn(t, "O6", 1)
	l.do("load 1/s --key-space-size 2 --client c3 --endpoint n2") // n2 is the member without a leader.
	l.do("run 6m")
	l.waits(1)
	if l.card().Drill.Alert != "" {
		t.Error("an alert is called a leftover before the repair")
	}
	l.types(l.drill().Repair.Commands...)
	l.handsBack(l.drill().Cause)
	if l.card().Drill.Alert != "etcdHighNumberOfFailedGRPCRequests" {
		t.Errorf("the debrief has %+v", l.card().Drill)
	}
	l.do("run 8m")
	l.tick(time.Second)
	if !l.card().Drill.Moved {
		t.Errorf("the checks' leader changes are not explained: %+v", l.card().Drill)
	}
}
