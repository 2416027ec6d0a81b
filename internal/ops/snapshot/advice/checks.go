package advice

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
)

// Check is a fact that bears on whether the file is a good backup.
type Check struct {
	Name, Says msg.Text
	State      State
}

// State is whether a fact is good news.
type State string

// The states.
const (
	Neutral State = "neutral"
	Passed  State = "passed"
	Notable State = "notable"
	Failed  State = "failed"
)

// Soundness sums up the checks in a few words.
func Soundness(db *snapshot.DB) (msg.Text, State) {
	switch {
	case db.Damage != nil:
		return msg.New("Damaged"), Failed
	case db.HasAlarm("CORRUPT"):
		return msg.New("CORRUPT alarm"), Failed
	case db.Alarms != nil:
		return msg.New("Readable, but the NOSPACE alarm is on"), Notable
	case db.Total.LiveKeys == 0:
		return msg.New("Readable, but has no keys"), Notable
	case db.Checksum == snapshot.Matches:
		return msg.New("The file is intact"), Passed
	case db.Checksum == snapshot.Absent:
		return msg.New("Readable, but has no checksum"), Notable
	}
	return msg.New("Readable, but the checksum is not verified"), Neutral
}

// Verdict answers whether the file is a good backup.
func (r *Report) Verdict() msg.Text {
	switch db := r.db; {
	case db.Damage != nil:
		return msg.New("No, it is damaged.")
	case db.HasAlarm("CORRUPT"):
		return msg.New("Not unless you know that it came from a member with the right data.")
	case db.Total.LiveKeys == 0:
		return msg.New("Only if the cluster is meant to be empty.")
	case db.Checksum == snapshot.Absent:
		return msg.New("Only as a last resort, because it can lack the latest writes. If etcd still runs, use " +
			"`etcdctl snapshot save` instead. The recipes reject this file unless you add `--skip-hash-check` " +
			"after `etcdutl snapshot restore`.")
	case db.Checksum == snapshot.Unchecked:
		return msg.New("It is readable, but its checksum has not been verified.")
	case r.deletion.keys > 0:
		return msg.New("It is intact, but it was taken after many keys were deleted, so keep your older backups too.")
	case db.Alarms != nil:
		return msg.New("Its data is intact, but after restoring it you would have to disarm the alarm, and perhaps " +
			"free space first.")
	case r.manyAreGone():
		return msg.New("It is intact. Check that its deleted keys were meant to go, and restore it on a test machine.")
	}
	return msg.New("Yes, as far as the file can show. It is stale if its member was cut off from the others. To be " +
		"sure, restore it on a test machine.")
}

// age uses the timestamps of the last objects that were written, because etcd stores none.
func (r *Report) age() (msg.Text, State) {
	const latestKeys = 20
	var newest int64
	for _, k := range r.db.Top(latestKeys, func(k *snapshot.Key) int64 {
		if k.Deleted {
			return 0
		}
		return k.Revision
	}) {
		newest = max(newest, r.db.Latest(k).ManagedAt)
	}
	if newest == 0 {
		return msg.New("Unknown, because etcd does not record times."), Neutral
	}
	return msg.New("On or after %s UTC, going by the last objects that were written.",
		time.Unix(newest, 0).UTC().Format("2006-01-02 15:04")), Neutral
}

// Coverage explains why the totals are not those of the whole file. It is empty if they are.
func Coverage(db *snapshot.DB) msg.Text {
	switch {
	case db.Salvaged:
		return msg.New("The keys below were recovered from loose pages. Some may be missing, out of date or deleted.")
	case db.Incomplete:
		return msg.New("Below is what could be read. Some keys may be missing, out of date or deleted.")
	case 20*db.FileBytes > 21*db.Space.Database: // The file is more than 5% larger.
		return msg.New("The database is the first %s of this file. The rest is reserved for growth, and does not count "+
			"toward the quota.", byteSize(db.Space.Database))
	}
	return msg.Text{}
}

// isMembersFile reports whether the file looks like member/snap/db. A snapshot that was cut off has no checksum either.
func isMembersFile(db *snapshot.DB) bool {
	return db.Checksum == snapshot.Absent && (db.Damage == nil || db.MayBeTorn())
}

// Scope says what the report cannot tell about a member. It is empty for a snapshot.
func Scope(db *snapshot.DB) msg.Text {
	if !isMembersFile(db) {
		return msg.Text{}
	}
	return msg.New("Only the database was read, not the write-ahead log (WAL), so this does not show that " +
		"the member can start.")
}

func (r *Report) check() {
	for _, c := range []struct {
		name msg.Text
		says func() (msg.Text, State)
	}{{msg.New("Checksum"), r.checksum}, {msg.New("Structure"), r.tree}, {msg.Raw("WAL"), r.wal},
		{msg.New("Alarms"), r.alarms}, {msg.New("Taken"), r.age}, {msg.New("Deleted keys"), r.deleted},
		{msg.New("Version"), r.version}, {msg.New("Revision"), r.revision}, {msg.New("Members"), r.members},
		{msg.New("Leases"), r.leases}, {msg.Raw("Secrets"), r.encryption}, {msg.New("Authentication"), r.auth},
		{msg.New("Server token"), r.token}} {
		if says, state := c.says(); !says.IsZero() {
			r.Checks = append(r.Checks, Check{c.name, says, state})
		}
	}
}

func (r *Report) checksum() (msg.Text, State) {
	switch c := r.db.Checksum; {
	case c == snapshot.Matches:
		return msg.New("The SHA-256 matches."), Passed
	case c == snapshot.Differs:
		return msg.New("The SHA-256 does not match."), Failed
	case c == snapshot.Unchecked:
		return msg.New("Not verified."), Neutral
	case r.db.Damage != nil:
		return msg.New("None found."), Neutral
	}
	return msg.New("None, as in a copy of `member/snap/db`, so a changed value would go unnoticed."), Notable
}

func (r *Report) tree() (msg.Text, State) {
	if r.db.Incomplete {
		return msg.New("Damaged or incomplete."), Failed
	}
	return msg.New("Every page of the database is in place, and every stored revision can be read."), Passed
}

func (r *Report) wal() (msg.Text, State) {
	if !isMembersFile(r.db) {
		return msg.Text{}, Neutral
	}
	return msg.New("Not read. If the member won't start, give its log to Diagnose."), Notable
}

func (r *Report) alarms() (msg.Text, State) {
	var list []msg.Text
	for _, a := range r.db.Alarms {
		if a.Member == 0 {
			list = append(list, msg.New("%s, and etcd could not tell on which member", a.Type))
			continue
		}
		name := fmt.Sprintf("%x", a.Member)
		for _, m := range r.db.Members {
			if m.ID == a.Member {
				name = cmp.Or(m.Name, name)
			}
		}
		list = append(list, msg.New("%s on `%s`", a.Type, code(name)))
	}
	switch {
	case list != nil:
		return msg.Join(list, ", "), Failed
	case r.db.Incomplete:
		return msg.New("None in what could be read."), Neutral
	}
	return msg.New("None."), Passed
}

func (r *Report) version() (msg.Text, State) {
	storage, cluster := strings.TrimSuffix(r.db.StorageVersion, ".0"), strings.TrimSuffix(r.db.ClusterVersion, ".0")
	switch {
	case storage != "":
		return msg.New("The format of etcd %s (its storage version).", storage), Neutral
	case cluster != "":
		return msg.New("etcd %s. The file has no storage version, which etcd records from 3.6 on.", cluster), Neutral
	}
	return msg.New("None found."), Neutral
}

func (r *Report) revision() (msg.Text, State) {
	switch revision := grouped(r.db.Revision); {
	case r.db.Incomplete:
		return msg.New("At least %s.", revision), Neutral
	case r.db.CompactionIsUnfinished():
		return msg.New("%s. A compaction to %s had not finished, so older history is still here. etcd resumes it when it "+
			"starts.", revision, grouped(r.db.CompactRevision)), Neutral
	case r.db.CompactRevision == 0:
		return msg.New("%s, and never compacted.", revision), Neutral
	default:
		return msg.New("%s, last compacted at %s.", revision, grouped(r.db.CompactRevision)), Neutral
	}
}

func (r *Report) members() (msg.Text, State) {
	var list []msg.Text
	for _, m := range r.db.Members {
		name, urls := code(cmp.Or(m.Name, fmt.Sprintf("%x", m.ID))), code(strings.Join(m.PeerURLs, ","))
		if m.IsLearner {
			list = append(list, msg.New("`%s` (learner) at %s", name, urls))
		} else {
			list = append(list, msg.New("`%s` at %s", name, urls))
		}
	}
	if list == nil {
		return msg.New("None found."), Neutral
	} else if len(list) > 1 && r.db.StorageVersion == "" {
		return msg.New("%s. Before etcd 3.6, this list can include former members, for example after a restore.",
			msg.Join(list, ", ")), Neutral
	}
	return msg.Join(list, ", "), Neutral
}

func (r *Report) leases() (msg.Text, State) {
	db := r.db
	switch {
	case db.Leases == 0 && db.Incomplete:
		return msg.New("None in what could be read."), Neutral
	case db.Leases == 0:
		return msg.New("None."), Neutral
	}
	says := []msg.Text{msg.Plural(db.KeysWithLease, "%s, with %s key attached.", "%s, with %s keys attached.",
		grouped(db.Leases), grouped(db.KeysWithLease))}
	if db.Kubernetes {
		says = append(says, msg.New("These are etcd's leases, not Kubernetes' Lease objects."))
	}
	return msg.Join(says, " "), Neutral
}

func (r *Report) auth() (msg.Text, State) {
	if !r.db.AuthEnabled {
		return msg.Text{}, Neutral
	}
	return msg.New("On. A restored cluster has the same users and passwords."), Neutral
}

func (r *Report) token() (msg.Text, State) {
	if !r.db.Kubernetes || !r.db.Rancher {
		return msg.Text{}, Neutral
	}
	return msg.New("k3s and RKE2 can restore this only with the token in `/var/lib/rancher/*/server/token`. Back that " +
		"up separately."), Notable
}

// secrets is a count of Kubernetes' Secrets.
type secrets struct {
	live, plain  int64
	plainHistory bool
	helm         snapshot.Totals
}

const helmPrefix = "sh.helm.release.v1."

func countSecrets(db *snapshot.DB) (s secrets) {
	for _, k := range db.Keys {
		short := db.Short(k.Name)
		hasUnknownRoot := short == k.Name
		if !db.Kubernetes || !strings.HasPrefix(short, "secrets/") &&
			(!hasUnknownRoot || !strings.Contains(short, "/secrets/")) {
			continue
		}
		s.plainHistory = s.plainHistory || k.HasPlaintext
		if k.Deleted {
			continue
		}
		s.live++
		if !k.Encrypted {
			s.plain++
		}
		if strings.Contains(k.Name, "/"+helmPrefix) {
			s.helm.Add(k)
		}
	}
	return s
}

func (r *Report) encryption() (msg.Text, State) {
	switch s := r.secrets; {
	case s.live == 0 && !s.plainHistory:
		return msg.Text{}, Neutral
	case s.plain == s.live:
		return msg.New("Not encrypted at rest. Anyone who has this file can read them."), Notable
	case s.plain > 0:
		return msg.New("Only %s of %s are encrypted at rest. Restoring those needs the encryption keys, and anyone "+
			"who has this file can read the others.",
			grouped(s.live-s.plain), grouped(s.live)), Notable
	case s.plainHistory:
		return msg.New("Encrypted at rest, but the history still has unencrypted revisions. A restore also needs " +
			"the encryption keys."), Notable
	}
	return msg.New("Encrypted at rest, so a restore also needs the encryption keys. Free pages can hold older, " +
		"unencrypted copies until the member is defragmented."), Neutral
}
