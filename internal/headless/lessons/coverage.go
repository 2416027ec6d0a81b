package lessons

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
)

// Claims are what the article that the simulator goes with speaks of: A1 to A25. The last one is the tracks themselves.
var Claims = [...]string{
	"the path of a write: leader, replication, fsync, quorum, commit, apply", "failures tolerated by 1, 3, 5 or 7 members",
	"leader election", "the log: one order, with an uncommitted tail", "snapshots replace old entries",
	"every member sees changes in the same order", "watch events: ADDED, MODIFIED, DELETED",
	"one etcd watch serves many clients", "watches skip no events", "watches resume from a revision",
	"history grows without compaction", "what compaction removes", "a watcher that falls too far behind must relist",
	"size limits for keys, values and objects", "how large the database gets", "write latency and its causes",
	"write throughput", "watch latency", "a member fails", "the leader fails with writes pending",
	"a network partition", "choosing the cluster size", "what to monitor", "backups and practicing restores",
	"debug, predict, tune, plan",
}

// Covered returns the lessons that are about each claim, by its number less one.
func Covered(list []*Lesson) (rows [len(Claims)][]string) {
	for _, l := range list {
		for _, row := range l.Rows {
			if n, err := strconv.Atoi(strings.TrimPrefix(row, "A")); err == nil && n >= 1 && n < len(Claims) {
				rows[n-1] = append(rows[n-1], l.ID)
			}
		}
	}
	for _, track := range lesson.Tracks {
		if slices.ContainsFunc(list, func(l *Lesson) bool { return l.Track == track }) {
			rows[len(rows)-1] = append(rows[len(rows)-1], "track "+string(track))
		}
	}
	return rows
}

// Verdict says what came of all lessons, in one line.
func Verdict(list []*Lesson, results []Result) string {
	solved, idle := 0, 0
	for _, r := range results {
		if r.Solved {
			solved++
		}
		if r.Idle {
			idle++
		}
	}
	var empty []string
	for i, ids := range Covered(list) {
		if len(ids) == 0 {
			empty = append(empty, "A"+strconv.Itoa(i+1))
		}
	}
	rows := fmt.Sprintf("rows A1–A%d covered", len(Claims))
	if empty != nil {
		rows = "no lesson on " + strings.Join(empty, ", ")
	}
	return fmt.Sprintf("lessons: %d lessons, %d solved, %d unsolved by doing nothing, %s", len(list), solved, idle, rows)
}
