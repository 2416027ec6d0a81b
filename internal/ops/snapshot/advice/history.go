package advice

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
)

// kinds names the resources whose objects are most often rewritten. The finding is in the JSON, so it takes the name
// from the key and not from the value.
var kinds = map[string]string{"configmaps": "ConfigMap", "secrets": "Secret", "leases": "Lease", "pods": "Pod",
	"minions": "Node", "endpointslices": "EndpointSlice", "deployments": "Deployment", "events": "Event"}

func (r *Report) findHistory(history int64) {
	db, s := r.db, r.db.Space
	r.explainHistory(history)
	r.shrink()
	switch k := r.Subject; {
	case k != nil:
		share := Percent(k.History(), s.Database)
		r.ID, r.Finding = "hot-key", msg.New("One key's history is %s of this database.", share)
		if resource, _ := db.Resource(k.Name); kinds[resource] != "" {
			r.Finding = msg.New("One %s's history is %s of this database.", kinds[resource], share)
		}
	case 2*r.deletion.storedBytes > s.History:
		r.ID, r.Finding = "deleted-keys", msg.New("The old values of %s deleted keys are %s of this database.",
			grouped(r.deletion.keys), Percent(r.deletion.storedBytes, s.Database))
	case db.CompactRevision == 0:
		r.ID, r.Finding = "never-compacted", msg.New("This database has never been compacted, and history with its "+
			"overhead is %s of it.", Percent(history, s.Database))
	default:
		r.ID, r.Finding = "history", msg.New("History with its overhead is %s of this database.",
			Percent(history, s.Database))
	}
}

// explainHistory adds the steps that keep the history from coming back.
func (r *Report) explainHistory(history int64) {
	const minHotRevisions = 4
	db := r.db
	top := db.Top(1, (*snapshot.Key).History)
	if len(top) == 1 && 2*top[0].History() > history && top[0].Revisions >= minHotRevisions {
		r.Subject = top[0]
		r.explainHotKey(top[0])
	}
	switch {
	case !db.Kubernetes && db.CompactRevision == 0:
		r.step(msg.New("Turn on compaction, for example with `--auto-compaction-retention=1h` on every member. Without " +
			"it, even routine writes fill the database."))
	case 2*r.deletion.storedBytes > db.Space.History && db.CompactRevision > 0: // The deletion explains it.
	case !db.Kubernetes:
		r.step(msg.New("Set or shorten `--auto-compaction-retention`, unless your clients need this much history."))
	case db.Compactor == nil:
		r.step(msg.New("There is no sign of automatic compaction. Unless the cluster is new, check that the API " +
			"server's `--etcd-compaction-interval` is not 0."))
	case r.isCompacting():
		r.step(msg.New("The API server has been compacting. By default it keeps the last five to ten minutes, so this " +
			"much history comes back unless clients write less. Frequent writes to Leases are normal."))
	default:
		r.step(msg.New("The API server should compact this history within ten minutes. If a later snapshot still has " +
			"it, check that `--etcd-compaction-interval` is not 0, and look for compaction errors in the API server's log."))
	}
}

// isCompacting reports whether the API server's compactor looks healthy. It writes its key, and then compacts up to
// its previous write. So the key has few revisions, and most of the history is not newer than the last of them.
func (r *Report) isCompacting() bool {
	const maxCompactorRevisions = 4
	const maxIntervalsSince = 3 // the writes since its last run, in multiples of those in the interval before it
	db, k := r.db, r.db.Compactor
	return k != nil && db.CompactRevision > 0 && k.Revisions <= maxCompactorRevisions &&
		db.Revision-k.Revision <= maxIntervalsSince*(k.Revision-db.CompactRevision)
}

func (r *Report) explainHotKey(k *snapshot.Key) {
	name := k.Name
	if resource, prefix := r.db.Resource(name); kinds[resource] != "" {
		name = name[len(prefix):]
	}
	switch {
	case k.Deleted && k.Tombstones == 1:
		r.step(msg.New("`%s` has been deleted, so its history goes with the next compaction.", code(name)))
	case strings.HasPrefix(r.db.Short(k.Name), "leases/"): // Renewing a Lease less often would lose it.
	case !r.db.Kubernetes && r.db.CompactRevision == 0: // It may be a heartbeat, too.
	default:
		sample, writes := r.db.Sample(k)
		often := msg.New("`%s` has %s stored revisions.", code(name), grouped(int64(k.Revisions)))
		if seconds := duration(sample); seconds > 0 {
			const microsPerSecond = 1e6
			often = msg.New("`%s` was written %s times in about %s.", code(name), grouped(writes),
				timeSpan(seconds*microsPerSecond))
		}
		writer := msg.New("Find its writer and slow it down if you can, or the history will come back.")
		if manager := usualManager(sample); manager != "" {
			writer = msg.New("Slow down its usual writer, the field manager `%s`, or the history will come back.",
				code(manager))
		}
		r.step(msg.Join([]msg.Text{often, writer}, " "))
	}
}

// duration returns the seconds between the first and the last of some writes, or 0 if their timestamps cannot be
// trusted. Not every write updates the time in managedFields, so most of them must have.
func duration(writes []object.Object) int64 {
	const longest = 10 * 365 * 24 * 3600 // ten years
	advances := 0
	for i, o := range writes {
		if o.ManagedAt <= 0 || i > 0 && o.ManagedAt < writes[i-1].ManagedAt {
			return 0
		} else if i > 0 && o.ManagedAt > writes[i-1].ManagedAt {
			advances++
		}
	}
	if seconds := writes[len(writes)-1].ManagedAt - writes[0].ManagedAt; 2*advances > len(writes) && seconds < longest {
		return seconds
	}
	return 0
}

// usualManager returns the field manager of most of some writes. The last one may be someone who only added a label.
func usualManager(writes []object.Object) string {
	counts := map[string]int{}
	for _, o := range writes {
		counts[o.Manager]++
		if 3*counts[o.Manager] > 2*len(writes) {
			return o.Manager
		}
	}
	return ""
}
