package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// TestDrillNoticesLostWrites includes losses that the load has overwritten, and false alarms.
func TestDrillNoticesLostWrites(t *testing.T) {
	const (
		rescue  = "etcdctl snapshot save rescue.db --endpoints=$left:2379; crash $left; etcdutl snapshot restore "
		stale   = "etcdctl snapshot save old.db; crash n1\ncrash n2\ncrash n3; etcdutl snapshot restore old.db"
		bump    = " --bump-revision 1000000 --mark-compacted"
		start   = "; restart n1; restart n2; restart n3; "
		compact = "etcdctl compaction $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')"
	)
	for _, c := range tier.Every(3, []struct {
		name, id, commands string
		lost, forGood      bool
	}{
		{"the survivor's data", "O5", rescue + "rescue.db" + start, false, false},
		{"the backup", "O5", rescue + "backup.db" + start, true, true},
		{"the backup, patched up", "O5",
			rescue + "backup.db" + bump + start + "put /config/image web:1.5; put /config/replicas 3", true, true},
		{"a snapshot that is seconds old", "O3", stale + start, true, true},
		{"the same, bumped and compacted", "O3", stale + bump + start + compact, true, true},
		{"a deleted key", "O3", "del /load/7; get /load/7; " + compact, true, true},
		{"a deleted key that nobody writes", "O3", "load off --client c2; del /load/7", true, false},
		{"the same, overwritten and compacted", "O3", "load off --client c2; del /load/7; put /load/7 x; " + compact,
			true, false},
		{"a deleted namespace", "O7", "del /registry/namespaces/kube-public", true, false},
		{"a key that was put back", "O3", "del /config/replicas; put /config/replicas 3", false, false},
		{"the user's own key", "O3", "put /config/probe 1; del /config/probe", false, false},
		{"writes that timed out", "O3", "disk all stall; ; ; ; ; disk all ok; " + compact, false, false},
	}) {
		l := onCallIn(t, c.id, 1)
		l.types(strings.Split(l.drill().Fill(c.commands), "; ")...)
		asked := lessonIn(t, builtIn, c.id)
		l.says("hint", 0) // Any action saves the run.
		asked.Run = l.kept
		for i, l := range []*learner{l, takes(t, asked)} {
			passed := l.handsBack(l.drill().Cause)
			if d := l.card().Drill; passed[len(passed)-1] == c.lost || (d.Lost != nil) != c.lost || d.LostForGood != c.forGood {
				t.Errorf("%s, after %d reloads: the checks are %v; lost %q, for good: %v", c.name, i, passed, d.Lost, d.LostForGood)
			}
		}
	}
}
