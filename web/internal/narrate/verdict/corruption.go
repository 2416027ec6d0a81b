package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
)

// corruption reminds the user of a database that they have damaged. It is no part of the status, because etcd does not
// know about it, and finding it may be the point of an exercise.
func (j *judge) corruption() (findings []Finding) {
	for i, m := range j.w.Members() {
		h := sim.Member(i + 1)
		if !m.Up() || !j.w.Observer().Altered(h) || len(m.Alarms()) > 0 || j.now.Condition == status.Corrupt {
			continue
		}
		k := slices.IndexFunc(j.w.Commanded(), func(t world.Timed) bool {
			c, corrupts := t.Command.(script.Corrupt)
			return corrupts && t.At >= j.since && string(c.Member) == h.String()
		})
		if k < 0 {
			continue
		}

		given := j.w.Commanded()[k]
		unnoticed := claim.All{claim.Gave{At: given.At, Command: given.Command, Hosts: h.Bit()},
			claim.Is(h, claim.AlarmCount, 0)}
		line := say.That(unnoticed, "The database of %v was corrupted, and no alarm is on", h).Warn().
			With(say.That(unnoticed, "Reads that it serves can be wrong. By default, etcd does not compare its members' "+
				"data, but etcdctl endpoint hashkv does. To repair it, remove the member, delete its data and add it again."))
		findings = append(findings, Finding{Line: line})
	}
	return findings
}
