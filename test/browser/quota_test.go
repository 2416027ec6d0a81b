//go:build measure

package browser

import (
	"fmt"
	"testing"
	"time"
)

// TestMeasureQuota fills the default quota with values of 1 MiB, recovers from the alarm, and checks how much memory
// the engine has taken. WebAssembly never gives memory back, so the last figure is the peak.
func TestMeasureQuota(t *testing.T) {
	const patience, limitMB = 5 * time.Minute, 512
	for _, members := range []string{"3", "5"} {
		t.Run(members, func(t *testing.T) {
			s := loaded(t, "#v=1&members="+members+"&clients=2&preset=etcd&seed=1", "load 50/s --val-size 1048576")
			began := time.Now()
			s.playTo(45*time.Second, patience)
			t.Logf("measure: %s members: filling took %v", members, time.Since(began).Round(time.Second))
			s.command("load off")
			s.play()
			for _, step := range [][2]string{
				{"alarm list", "alarm:NOSPACE"},
				{"get /load/7 -w fields", `"ModRevision" : `},
				{"snapshot save full.db", "Snapshot saved"},
				{"compaction 1500 --physical", "compacted revision 1500"},
				{"defrag --cluster --command-timeout 5m", "Finished defragmenting"},
				{"alarm disarm -w json", `"alarms":[`},
				{"put color red -w json", `"revision":`},
			} {
				s.printed(step[0], step[1])
			}
			s.pause()
			line, taken := s.printed("measure memory", "memory: "), 0
			t.Logf("measure: %s members: %s", members, line)
			if _, err := fmt.Sscanf(line, "memory: %d MB", &taken); err != nil || taken > limitMB {
				t.Errorf("the engine has taken %d MB, want at most %d (%v)", taken, limitMB, err)
			}
		})
	}
}
