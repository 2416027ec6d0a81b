package topic

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
)

// File is a member's database file, in bytes.
type File struct {
	Member            sim.Host
	Size, Free, Quota int64
}

// Quota is a number of bytes, which is also shown as the flag would give it.
type Quota int64

func (q Quota) String() string { return say.Size(q).String() + " (" + config.Size(int64(q)) + ")" }

// HasRoom reports whether the file is clearly below its quota.
func (f File) HasRoom() bool { return f.Quota <= 0 || f.Size < f.nearlyFull() }

func (f File) nearlyFull() int64 { return f.Quota * 9 / 10 }

func (f File) sized() claim.Claim { return claim.Is(f.Member, claim.FileSize, f.Size) }

func noSpace(member sim.Host) claim.Claim {
	return claim.Has(member, claim.Alarm).For(int64(api.AlarmNoSpace))
}

// EmptyDatabase is for a member that has never stored a key.
func EmptyDatabase(member sim.Host) say.Line {
	return say.That(claim.All{claim.Is(member, claim.Keys, 0), claim.Is(member, claim.OldVersions, 0)},
		"The database is empty.").Plain()
}

// Compacting is for a member that is in the middle of a compaction.
func Compacting(member sim.Host) say.Line {
	compacts := claim.Has(member, claim.IsCompacting)
	return say.That(compacts, "Compaction is turning history into free pages.").Plain().
		With(say.That(compacts, "That does not shrink the file."))
}

// Disarmed is for a member without an alarm, in a cluster that can write.
func Disarmed(member sim.Host) say.Line {
	return say.That(claim.All{claim.Is(member, claim.AlarmCount, 0), claim.Writable{}},
		"The alarm is off, so writes work again.").Plain()
}

// Full is for a file without room, while a member has the NOSPACE alarm and the cluster cannot write.
func (f File) Full(alarmed sim.Host) say.Line {
	full := claim.All{noSpace(alarmed), unwritable, claim.Is(f.Member, claim.Quota, f.Quota),
		claim.AtLeast(f.Member, claim.FileSize, f.nearlyFull())}
	return say.That(full, "The database is full, so etcd raised NOSPACE and rejects writes, except deletes.").Bad()
}

// Recovery is for a full file that has enough history to make room.
func (f File) Recovery() say.Sentence {
	return say.That(claim.AtMost(f.Member, claim.SizeAfterBoth, f.Quota-1),
		"To recover: compact, defragment each member, then disarm the alarm.")
}

// MostlyCurrent is for a full file that has little history and few free pages.
func (f File) MostlyCurrent() say.Sentence {
	return say.That(claim.All{f.sized(), claim.AtLeast(f.Member, claim.SizeAfterBoth, f.Size/2)},
		"Most of it is current data. Delete keys, then compact, defragment and disarm the alarm.")
}

// StillAlarmed is like Full, for a file that has room again.
func (f File) StillAlarmed(alarmed sim.Host) say.Line {
	stuck := claim.All{noSpace(alarmed), unwritable, f.sized(), claim.AtLeast(f.Member, claim.Quota, f.Size+1)}
	return say.That(stuck, "The file is down to %s, but writes still fail.", say.Size(f.Size)).Bad().
		With(say.That(stuck, "The alarm stays on until you disarm it."))
}

// Undiminished is for a file after a large delete, which no compaction, defragmentation or growth has followed.
func (f File) Undiminished(deletion *Request) say.Line {
	wasNoLarger := claim.PastAt{At: deletion.Called - 1,
		Claim: claim.Not{Claim: claim.AtLeast(f.Member, claim.FileSize, f.Size+1)}}
	kept := claim.All{deletion.made(f.Member, true), claim.AtMost(f.Member, claim.Compacted, deletion.Revision-1)}
	same := claim.All{kept, f.sized(), wasNoLarger, status.NotGrownSince(f.Member, f.Size, deletion.Revision)}
	return say.That(same, "The delete did not shrink the file, which is still %s.", say.Size(f.Size)).Plain().
		With(say.That(claim.All{kept, claim.AtMost(f.Member, claim.SizeAfterBoth, f.Size-1)},
			"etcd keeps deleted values as history. To get the space back, compact and then defragment."))
}

// HistoryAndFreePages is for a file that has much of both.
func (f File) HistoryAndFreePages() say.Line {
	both := claim.All{claim.AtLeast(f.Member, claim.OldVersions, 1), claim.AtLeast(f.Member, claim.FreeBytes, 1)}
	return say.That(both, "The file has both history and free pages.").Plain().
		With(say.That(both, "Compact first, so that defragmenting gives back both."))
}

// Fragmented is for a file with many free pages.
func (f File) Fragmented() say.Line {
	return say.That(claim.All{f.sized(), claim.Is(f.Member, claim.FreeBytes, f.Free)},
		"%s has %s of free pages, but its file is still %s.", f.Member, say.Size(f.Free), say.Size(f.Size)).Plain().
		With(say.That(claim.AtMost(f.Member, claim.SizeAfterDefrag, f.Size-1),
			"The quota applies to the file size. Defragment to give the space back."))
}

// Written is for a file after a write that succeeded.
func (f File) Written(write *Request) say.Line {
	return say.That(claim.All{write.ended(), f.sized()}, "The write succeeded. The file is %s.", say.Size(f.Size)).Plain().
		With(f.keepsHistory())
}

// Measured is true of any file.
func (f File) Measured(hasAlarm bool) say.Line {
	text := say.That(claim.All{f.sized(), claim.Is(f.Member, claim.Quota, f.Quota)},
		"The file is %s, and the quota is %s.", say.Size(f.Size), Quota(f.Quota))
	if !hasAlarm {
		text = text.And(say.That(claim.Is(f.Member, claim.AlarmCount, 0), "There is no alarm."))
	}
	return text.Plain().With(f.keepsHistory())
}

func (f File) keepsHistory() say.Sentence {
	return say.That(f.sized(), "Old values take up space until you compact.")
}
