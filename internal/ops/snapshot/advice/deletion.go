package advice

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
)

// deletion is the sum of the largest bursts of deletes.
type deletion struct {
	bursts            []snapshot.Deletion
	keys, storedBytes int64
	readable          bool // not all of them have been compacted
}

// massDeletion returns the zero value unless so much is gone that it may have been an accident.
func massDeletion(db *snapshot.DB) deletion {
	d, valueBytes := deletion{bursts: db.Deletions(3)}, int64(0)
	for _, b := range d.bursts {
		d.keys, d.storedBytes, valueBytes = d.keys+b.Keys, d.storedBytes+b.StoredBytes, valueBytes+b.ValueBytes
		d.readable = b.After >= db.CompactRevision
	}
	if 4*d.keys < db.Total.LiveKeys-db.KeysWithLease && 4*valueBytes <= db.Total.LiveValueBytes {
		return deletion{}
	}
	return d
}

func (r *Report) deletedKeys() int64 { return int64(len(r.db.Keys)) - r.db.Total.LiveKeys }

func (r *Report) manyAreGone() bool { return r.deletedKeys() >= max(20, r.db.Total.LiveKeys/4) }

func recreated(db *snapshot.DB) (count int64) {
	for _, k := range db.Keys {
		if !k.Deleted && k.Tombstones > 0 {
			count++
		}
	}
	return count
}

// deleted counts all deleted keys, because an accident does not always look like a burst.
func (r *Report) deleted() (msg.Text, State) {
	n := r.deletedKeys()
	if n == 0 || r.db.Incomplete {
		return msg.Text{}, Neutral
	}
	return msg.Plural(n, "At least %s, which stays deleted after a restore. Search for `deleted` to find it.",
		"At least %s, which stay deleted after a restore. Search for `deleted` to list them.", grouped(n)), Neutral
}

// isRecoverableLoss reports whether a burst is large for this database and has not been compacted.
// A burst that is only a minor part of all the deleted keys is taken for churn.
func (r *Report) isRecoverableLoss(b snapshot.Deletion) bool {
	isLarge := b.Keys > 0 && 4*b.Keys >= r.db.Total.LiveKeys-r.db.KeysWithLease
	isChurn := r.manyAreGone() && 2*b.Keys < r.deletedKeys()
	return isLarge && !isChurn && b.After >= r.db.CompactRevision
}

func describeBurst(b snapshot.Deletion) msg.Text {
	if len(b.Prefix) > 1 {
		return msg.New("%s keys were deleted after revision %d, mainly in `%s`.", grouped(b.Keys), b.After, code(b.Prefix))
	}
	return msg.New("%s keys were deleted after revision %d.", grouped(b.Keys), b.After)
}

func howToRead(b snapshot.Deletion) msg.Text {
	return msg.New("You can still read the deleted values from this file with "+
		"`etcdscope inspect FILE --key KEY --rev %d`, or from the cluster with `etcdctl get KEY --rev %d` "+
		"until it compacts.", b.After, b.After)
}

// warnOfDeletion puts its step before any that would compact.
func (r *Report) warnOfDeletion() {
	if r.deletion.keys == 0 {
		if b := r.db.LargestDeletion(); r.isRecoverableLoss(b) {
			r.Steps = slices.Insert(r.Steps, 0, msg.Join([]msg.Text{
				describeBurst(b),
				howToRead(b),
				msg.New("If you need any deleted keys back, recover them before you compact."),
			}, " "))
		} else if r.manyAreGone() {
			r.Steps = slices.Insert(r.Steps, 0, msg.New("%s keys were deleted or expired, which may be routine. If you "+
				"need any back, keep this file and recover them first, because compaction discards their values.",
				grouped(r.deletedKeys())))
		}
		return
	}
	var sentences []msg.Text
	say := func(t msg.Text) { sentences = append(sentences, t) }
	for _, b := range r.deletion.bursts {
		say(describeBurst(b))
		if b.After < r.db.CompactRevision {
			say(msg.New("That revision has been compacted, so getting them back takes an older backup."))
		} else if b.Changed > 0 {
			say(msg.New("That revision lacks the last value of %s of them.", grouped(b.Changed)))
		}
		if since := b.After - r.db.CompactRevision; r.db.CompactRevision > 0 && since >= 0 && since < 20 {
			say(msg.New("The deletion may have begun before the last compaction. Keys lost before it need an older backup."))
		}
	}
	if n := recreated(r.db); n > 0 {
		say(msg.Plural(n, "%s more was deleted and created again, perhaps with another value.",
			"%s more were deleted and created again, perhaps with other values.", grouped(n)))
	}
	if others := r.deletedKeys() - r.deletion.keys; others > 0 {
		say(msg.Plural(others, "%s other key was deleted or expired.", "%s other keys were deleted or expired.",
			grouped(others)))
	}
	if r.deletion.readable {
		last := r.deletion.bursts[len(r.deletion.bursts)-1]
		say(howToRead(last))
		say(msg.New("If the deletion was a mistake, keep this file and recover the keys first, because the next "+
			"compaction discards their values. Restore the file on a test machine without `--bump-revision` or "+
			"`--mark-compacted`, and read at the revision before the deletion, as with `--rev=%d`.", last.After))
	}
	says := msg.Join(sentences, " ")
	r.Steps = slices.Insert(r.Steps, 0, says)
	r.Patterns = append(r.Patterns, Pattern{ID: "mass-deletion", Says: says, IsStep: true})
}
