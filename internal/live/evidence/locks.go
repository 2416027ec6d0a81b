package evidence

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
)

// locks finds writes that have relied on a lock or an election whose key had expired.
//
// A contender creates a leased key if that does not exist. Either the key is named after its lease, and the oldest in
// its directory holds the lock, or all compete for one key. Nothing says which keys a lock protects, so that is learned
// from what its holders do. A late write counts if it has no condition, and if another machine has written the same
// key as a holder, or this one has read it as a holder. That leaves out a status key that a leader happens to write.
type locks struct {
	byName   map[string]*lock
	unlocked map[string]int // how often each key has been written by a client that had nothing to do with any lock
}

type lock struct {
	queue     []contender            // the first holds it
	isQueue   bool                   // its keys are named after their leases
	isCertain bool                   // it is not just a registration that is careful not to overwrite another
	lost      [sim.MaxClients]Change // the expiry of a client's key, until the client holds the lock again
	places    [sim.MaxClients]Place  // that those keys had
	uses      map[string]*use
	late      []Suspicion // writes that nothing has shown to be protected so far
}

type contender struct {
	key         string
	client      sim.Host
	isCandidate bool // its key has a value, as in an election
}

// use is what the holders of a lock have done with a key.
type use struct {
	readBy  sim.Set
	written [sim.MaxClients]Change // each one's latest
}

const (
	// maxLocks is low because each write is compared with all locks. Those that nobody has lost are dropped once
	// they are free.
	maxLocks = 200
	maxUses  = 1000 // of one lock
	maxLate  = 100  // likewise

	// Programs often write a key's first value without the lock.
	maxUnlockedWrites = 1
)

var lockNames = regexp.MustCompile(`(?i)(^|[^b])lock|mutex|leader|elect|master|primary|owner`)

func newLocks() locks { return locks{byName: map[string]*lock{}, unlocked: map[string]int{}} }

// createsIfAbsent reports whether one of a call's conditions is that a key does not exist.
func createsIfAbsent(call api.Call, key string) bool {
	txn, _ := call.(api.Txn)
	return slices.ContainsFunc(txn.Compare, func(c api.Compare) bool {
		return c.Key == key && c.Number == 0 && c.Target != api.CompareValue && c.Target != api.CompareLease
	})
}

// of returns the lock that a key is for, or nil.
func (ls *locks) of(key string) *lock {
	if l := ls.byName[key]; l != nil && !l.isQueue {
		return l
	}
	if l := ls.byName[parent(key)]; l != nil && l.isQueue {
		return l
	}
	return nil
}

// isLock reports whether a key is there only to hold a lock. A candidate's key is more like a registration: without
// it, the program can never lead.
func (ls *locks) isLock(key string) bool {
	l := ls.of(key)
	return l != nil && l.isCertain && !slices.ContainsFunc(l.queue, func(c contender) bool {
		return c.key == key && c.isCandidate
	})
}

// isRivalsKey reports whether a client that watches a key is merely waiting for its turn.
func (ls *locks) isRivalsKey(by sim.Host, key string) bool {
	l := ls.of(key)
	if l == nil || !l.isQueue {
		return false
	}
	isInLine := slices.ContainsFunc(l.queue, func(c contender) bool { return c.client == by })
	return isInLine || l.lost[by.Number()-1].Key != ""
}

func (l *lock) holder() sim.Host {
	if len(l.queue) == 0 {
		return 0
	}
	return l.queue[0].client
}

// onReply learns that a single key is a lock when somebody fails to get it.
func (ls *locks) onReply(call api.Call, reply api.Body) {
	txn, _ := call.(api.Txn)
	if result, _ := reply.(api.TxnReply); result.Succeeded {
		return
	}
	for _, c := range txn.Compare {
		if l := ls.byName[c.Key]; l != nil && createsIfAbsent(call, c.Key) {
			l.isCertain = true
		}
	}
}

func (ls *locks) onRead(by sim.Host, read api.Range) {
	if read.End != "" || ls.of(read.Key) != nil {
		return
	}
	for _, l := range ls.byName {
		if l.holder() == by {
			l.useOf(read.Key).readBy |= by.Bit()
		}
	}
}

func (l *lock) useOf(key string) *use {
	u := l.uses[key]
	if u == nil {
		u = &use{}
		if len(l.uses) < maxUses {
			l.uses[key] = u
		}
	}
	return u
}

// onChange takes any change. By is nil unless a real program has made it.
func (ls *locks) onChange(c Change, stored mvcc.Change, by *write, isExpiry bool) {
	isLeased := stored.KV.Lease != 0
	switch l := ls.of(c.Key); {
	case by != nil && isLeased && stored.Created() && createsIfAbsent(by.call, c.Key):
		ls.enqueue(c, stored.KV)
	case l != nil && c.IsDeleted:
		l.dequeue(c, isExpiry)
	case l == nil && by != nil && !isLeased: // A write with a lease fails once that has expired.
		ls.onWrite(c, by.call)
	}
}

func (ls *locks) enqueue(c Change, kv mvcc.KeyValue) {
	// Most libraries write the lease's ID in hexadecimal, but Node's etcd3 writes it in decimal.
	name := c.Key
	last := strings.TrimPrefix(c.Key, parent(c.Key))
	isQueue := last == strconv.FormatInt(kv.Lease, 16) || last == strconv.FormatInt(kv.Lease, 10)
	if isQueue {
		name = parent(c.Key)
	}

	l := ls.byName[name]
	if l == nil && ls.makeRoom() {
		l = &lock{isQueue: isQueue, isCertain: isQueue || lockNames.MatchString(name), uses: map[string]*use{}}
		ls.byName[name] = l
	}
	if l != nil {
		l.queue = append(l.queue, contender{key: c.Key, client: c.By, isCandidate: isQueue && kv.Value != ""})
		l.noteHolder()
	}
}

// makeRoom reports whether there is room for another lock.
func (ls *locks) makeRoom() bool {
	if len(ls.byName) == maxLocks {
		maps.DeleteFunc(ls.byName, func(_ string, l *lock) bool {
			return len(l.queue) == 0 && l.lost == [sim.MaxClients]Change{}
		})
	}
	return len(ls.byName) < maxLocks
}

func (l *lock) dequeue(deletion Change, isExpiry bool) {
	i := slices.IndexFunc(l.queue, func(c contender) bool { return c.key == deletion.Key })
	if i < 0 {
		return
	}
	if isExpiry {
		loser := l.queue[i].client.Number() - 1
		l.lost[loser], l.places[loser] = deletion, l.placeOf(i)
	}
	l.queue = slices.Delete(l.queue, i, i+1)
	l.noteHolder()
}

func (l *lock) placeOf(position int) Place {
	switch {
	case position > 0:
		return Waiter
	case l.queue[0].isCandidate:
		return Leader
	}
	return Holder
}

func (l *lock) noteHolder() {
	if holder := l.holder(); holder != 0 {
		l.lost[holder.Number()-1] = Change{}
	}
}

func (ls *locks) onWrite(c Change, call api.Call) {
	txn, _ := call.(api.Txn)
	isGuarded := len(txn.Compare) > 0
	isInvolved := false
	for _, l := range ls.byName {
		lost := l.lost[c.By.Number()-1]
		switch {
		case !l.isCertain:
			continue
		case l.holder() == c.By:
			l.useOf(c.Key).written[c.By.Number()-1] = c
		case lost.Key == "":
			continue
		case !isGuarded:
			s := Suspicion{Kind: UnguardedWrite, Client: c.By, At: lost.At, Key: c.Key, Loss: lost, Write: c}
			s.Place = l.places[c.By.Number()-1]
			l.noteLate(s)
		}
		isInvolved = true
	}

	if _, has := ls.unlocked[c.Key]; !isInvolved && (has || len(ls.unlocked) < maxEntries) {
		ls.unlocked[c.Key]++
	}
}

func (l *lock) noteLate(s Suspicion) {
	isKnown := slices.ContainsFunc(l.late, func(k Suspicion) bool { return k.Key == s.Key && k.Loss == s.Loss })
	if !isKnown && len(l.late) < maxLate {
		if u := l.uses[s.Key]; u != nil {
			s.Rival = u.rivalOf(s.Client) // What it has overwritten says more than any later write.
		}
		l.late = append(l.late, s)
	}
}

// suspicions returns the late writes to keys that have turned out to be protected. It judges them anew each time,
// because a key that looked protected may since have been written without the lock.
func (ls *locks) suspicions() (list []Suspicion) {
	for _, l := range ls.byName {
		for _, s := range l.late {
			u := l.uses[s.Key]
			if u == nil || ls.unlocked[s.Key] > maxUnlockedWrites {
				continue
			}
			s.Rival = cmp.Or(s.Rival, u.rivalOf(s.Client))
			if s.Rival.Key != "" || u.readBy.Has(s.Client) {
				list = append(list, s)
			}
		}
	}
	slices.SortFunc(list, byBeginning)
	return list
}

// rivalOf returns the latest write of a holder on another machine.
func (u *use) rivalOf(h sim.Host) (latest Change) {
	for _, c := range u.written {
		if c.By != h && c.Revision > latest.Revision {
			latest = c
		}
	}
	return latest
}
