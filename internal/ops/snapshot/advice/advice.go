// Package advice says what a snapshot shows and what to do about it, for both the page and the command line. Its texts
// have code in backticks.
package advice

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
)

// suggestedMaximum is the largest quota that etcd's documentation suggests.
const suggestedMaximum = 8 * gibibyte

const (
	gibibyte         = 1 << 30
	etcdDefaultQuota = 2 * gibibyte
)

// DefaultQuota returns the quota that a cluster has unless someone has changed it. A snapshot does not record it.
func DefaultQuota(db *snapshot.DB) int64 {
	if db.OpenShift {
		return suggestedMaximum
	}
	return etcdDefaultQuota
}

// Report is the conclusions about a database.
type Report struct {
	ID      string // of the finding; docs/snapshot.md lists them
	Finding msg.Text
	Subject *snapshot.Key // if one key has most of the history

	Urgency msg.Text
	Urgent  bool
	Steps   []msg.Text
	Recipe  *runbook.Recipe // may be nil

	Checks   []Check
	Patterns []Pattern

	db       *snapshot.DB
	secrets  secrets
	deletion deletion
}

// Cautions go before the recipe. They are marked for translation.
func (r *Report) Cautions() (cautions []string) {
	if r.FreesSpace() && r.Recipe != &runbook.Defragment && r.deletedKeys() > 0 {
		cautions = append(cautions, msg.Mark("If you need any deleted keys back, recover them before you compact."))
	}
	if r.Recipe == &runbook.NoSpace && r.shrinksLittle() {
		cautions = append(cautions, msg.Mark("Step 1 will free little, so first check the quota, as in step 2."))
	}
	if r.FreesSpace() && len(r.db.Members) == 1 {
		cautions = append(cautions, msg.Mark("Your cluster has only one member, so etcd is unavailable while it "+
			"defragments."))
	}
	if !r.db.Kubernetes {
		return append(cautions, msg.Mark("These commands need bash, jq and etcdctl."))
	}
	return append(cautions, msg.Mark("These commands need bash, jq and etcdctl. On Talos or OpenShift, use the "+
		"distribution's own procedure."))
}

// FittedRecipe returns the recipe as it is shown, which has Kubernetes' steps only for Kubernetes' data.
func (r *Report) FittedRecipe() *runbook.Recipe {
	if r.db.Kubernetes {
		return r.Recipe
	}
	return r.Recipe.WithoutKubernetes()
}

// FreesSpace reports whether the recipe makes the file smaller.
func (r *Report) FreesSpace() bool {
	return r.Recipe == &runbook.Compact || r.Recipe == &runbook.Defragment || r.Recipe == &runbook.NoSpace
}

// FileSize returns the size of the file.
func FileSize(db *snapshot.DB) msg.Text {
	if db.Archive != nil {
		return msg.New("%s unpacked", byteSize(db.FileBytes))
	}
	return byteSize(db.FileBytes).Text()
}

// Origin says which file in an archive was read, or that etcd was running. It may be empty.
func Origin(db *snapshot.DB) msg.Text {
	switch a := db.Archive; {
	case db.Live:
		return msg.New("etcd is writing to this file, so the report lacks its latest writes.")
	case a == nil || a.Path == "":
		return msg.Text{}
	case a.Others > 0:
		return msg.New("This is `%s`, the largest of %d databases in the archive. Unpack it to check the others.",
			code(a.Path), a.Others+1)
	default:
		return msg.New("This is `%s` in the archive.", code(a.Path))
	}
}

// For draws the conclusions.
func For(db *snapshot.DB) *Report {
	r := &Report{db: db, secrets: countSecrets(db), deletion: massDeletion(db)}
	r.check()
	if db.Damage != nil {
		r.findDamage()
		return r
	}
	r.warnOfLeases()
	r.findLargestPart()
	r.weighUrgency()
	r.warnOfDeletion()
	r.findPatterns()
	for i := range r.Patterns {
		if p := &r.Patterns[i]; r.ID == "current-data" && 2*p.bytes > db.Total.LiveValueBytes {
			r.Steps, p.IsStep = slices.Insert(r.Steps, len(r.Steps)-1, p.Says), true
		}
	}
	return r
}

// code returns a name from the file for use between backticks.
func code(name string) string { return strings.ReplaceAll(object.Label(name), "`", `\x60`) }

// Percent writes a share. It never rounds to none or all.
func Percent(part, whole int64) string {
	percent := (200*part + whole) / max(2*whole, 1) // rounded to the nearest
	switch {
	case percent == 0 && part > 0:
		return "<1%"
	case percent == 100 && part < whole:
		return ">99%"
	}
	return text.Decimal(percent) + "%"
}

func (r *Report) step(t msg.Text) { r.Steps = append(r.Steps, t) }

func (r *Report) findDamage() {
	r.ID, r.Finding = "damaged", msg.New("This file is damaged. Don't rely on it as a backup.")
	r.Recipe = &runbook.Backup
	if r.db.Checksum == snapshot.Matches && r.db.Incomplete {
		r.step(msg.New("The checksum matches, so the damage was already in the member that made this snapshot. Take one " +
			"from another member and check it, then replace the damaged member."))
		return
	}
	switch {
	case r.db.Live:
		r.Finding = msg.New("This running member's database is damaged.")
		r.step(msg.New("etcd's writes do not explain the damage, because it was still there when the file was read " +
			"again. Take a snapshot from another member and check it, then replace this member."))
		return
	case r.db.MayBeTorn():
		r.Finding = msg.New("This file is damaged, or was copied while etcd was writing to it.")
		r.step(msg.New("A copy or an archive of a running member's file is often unusable, although the member is fine. " +
			"To check the member, run `etcdscope inspect` on its data directory, which is safe while it runs."))
	default:
		r.step(msg.New("If this is a copy, compare its size and its `sha256sum` with the original's."))
	}
	r.step(msg.New("If the cluster still runs, take a new snapshot and check it. Otherwise, try an older backup."))
	if r.db.Incomplete {
		r.step(msg.New("If a stopped member's own file is damaged and the others have a quorum, replace that member."))
	} else {
		r.step(msg.New("Keep this file, because every key in it can still be read. As a last resort, restore it with " +
			"`--skip-hash-check`, but a changed value would go unnoticed."))
		if r.db.Archive != nil {
			r.step(msg.New("A restore needs the unpacked file. If `gunzip` fails, `gzip -dc` still writes what it can."))
		}
	}
}

// nearlyFills reports whether a size is more than four fifths of a quota.
func nearlyFills(size, quota int64) bool { return 5*size > 4*quota }

func (r *Report) weighUrgency() {
	size, quota := r.db.Space.Database, DefaultQuota(r.db)
	farBelowQuota := 20*size < quota
	switch share := Percent(size, quota); {
	case r.db.HasAlarm("CORRUPT"):
		r.ID, r.Finding = "corrupt-alarm", msg.New("The CORRUPT alarm was on, so this file may have the wrong data.")
		r.Urgent, r.Recipe, r.Subject = true, &runbook.Corrupt, nil
		r.Urgency = msg.New("The members' data differed, and the file does not say which member it came from.")
		r.Steps = []msg.Text{msg.New("Compare the members, and take a new snapshot from one that agrees with the " +
			"majority. If no majority agrees, use a backup from before the alarm.")}
	case r.db.HasAlarm("NOSPACE"):
		r.Urgent, r.Recipe = true, &runbook.NoSpace
		r.Urgency = msg.New("The NOSPACE alarm was on, so the cluster was rejecting writes. A cluster restored from this " +
			"file would too.")
		first := msg.New("Compact, defragment and disarm the alarm, which would leave about %s. "+
			"The file does not record your quota, so check that `--quota-backend-bytes` is well above that.",
			byteSize(r.db.Space.Compacted))
		if r.shrinksLittle() {
			first = msg.New("There is little space to free. Unless `--quota-backend-bytes` is already well above %s, raise "+
				"it on one member at a time. Then disarm the alarm.", byteSize(size))
		}
		r.Steps = slices.Insert(r.Steps, 0, first)
	case size > quota:
		r.Urgent = nearlyFills(size, suggestedMaximum)
		r.Urgency = msg.New("This is more than the default quota of %d GiB, so compare it with your "+
			"`--quota-backend-bytes`. etcd suggests at most 8 GiB.", quota>>30)
	case 2*size > quota:
		r.Urgent = nearlyFills(size, quota)
		r.Urgency = msg.New("This is %s of the default quota of %d GiB. Unless you have raised it, etcd rejects writes "+
			"at that size.", share, quota>>30)
	case farBelowQuota && r.FreesSpace() && r.isCompacting() && r.Subject == nil && r.deletion.keys == 0:
		r.Urgency = msg.New("This is %s of the default quota of %d GiB. Unless it keeps growing or your quota is much "+
			"lower, you can leave it as it is.", share, quota>>30)
	case r.ID != "empty":
		r.Urgency = msg.New("This is %s of the default quota of %d GiB. The file does not record your own quota.",
			share, quota>>30)
	}
}
