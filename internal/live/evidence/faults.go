package evidence

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/repair"
)

// faults divides a run into trouble and quiet spells. It reads the run's commands, so it does not matter whether they
// have come from --chaos, a script or the page.
//
//	crash n1        restart n1      n1 serves again
//	────┃━━━━━━━━━━━━━━━┃┅┅┅┅┅┅┅┅┅┅┅┅┅┅┅┃────────────────────┃━━━━
//	  Begin            End          recovered    quiet     Begin
type faults struct{ all []*fault }

type fault struct {
	Fault
	revision    int64 // the store's, when it began
	awaits      bool  // a drop-next-answer has yet to take effect, which will end it
	isRecovered bool
	recovered   sim.Time
	effects     [sim.MaxClients]*Effects
}

// sameFault is the longest pause between two commands of one fault.
const sameFault = sim.Second

func (fs *faults) latest() *fault {
	if len(fs.all) == 0 {
		return nil
	}
	return fs.all[len(fs.all)-1]
}

func (fs *faults) onCommand(now sim.Time, revision int64, c script.Command) {
	if !isFault(c) {
		return
	}
	f := fs.latest()
	if f == nil || f.isRecovered && now > f.End+sameFault {
		f = &fault{Fault: Fault{Begin: now}, revision: revision}
		fs.all = append(fs.all, f)
	}
	f.Causes = append(f.Causes, world.Timed{At: now, Command: c})
	f.IsRepaired, f.isRecovered = false, false
}

// isFault tells the commands that cause trouble from repairs and requests.
func isFault(c script.Command) bool {
	if _, isMove := c.(script.Place); isMove || repair.EndsFault(c) {
		return false
	}
	category := script.CategoryOf(c.String())
	return category == script.Processes || category == script.Network || category == script.Messages
}

// update is called after each turn.
func (fs *faults) update(w *world.World, records []journal.Record) {
	f := fs.latest()
	if f == nil || f.isRecovered {
		return
	}

	// Looking for faults after every turn would be slow.
	hasDropped := f.awaits && !w.AwaitsAnswer()
	f.awaits = w.AwaitsAnswer()
	isCommand := func(r journal.Record) bool { return r.Kind == journal.Commanded }
	if !f.IsRepaired && (hasDropped || slices.ContainsFunc(records, isCommand)) {
		f.IsRepaired = len(repair.Commands(w)) == 0 && repair.Stopping(w) == 0
		f.End = w.Now()
	}
	if f.IsRepaired && isWhole(w) {
		f.isRecovered, f.recovered = true, w.Now()
	}
}

// isWhole reports whether every member that runs would serve a request.
func isWhole(w *world.World) bool {
	leader := w.Leader()
	if leader == nil || w.Obstacle() == observer.NoQuorum {
		return false
	}
	for i, m := range w.Members() {
		_, isStarting := w.Starting(sim.Member(i + 1))
		if isStarting || m.Up() && !follows(m, leader) {
			return false
		}
	}
	return true
}

func follows(m, leader *etcd.Member) bool { return m.Serving() && m.Node().Lead() == leader.ID() }

// effectsSince returns the place for a client's effects if there has been trouble since some time, and otherwise nil.
func (fs *faults) effectsSince(since sim.Time, h sim.Host) *Effects {
	f := fs.latest()
	if f == nil || f.isRecovered && f.recovered < since {
		return nil
	}
	return f.effectsOn(h)
}

func (f *fault) effectsOn(h sim.Host) *Effects {
	effects := &f.effects[h.Number()-1]
	if *effects == nil {
		*effects = &Effects{Client: h}
	}
	return *effects
}

// effectsOfError is effectsSince for something that has failed. Expired tokens and a compaction leave the cluster
// whole, and bite whenever a program next runs into them.
func (fs *faults) effectsOfError(since sim.Time, h sim.Host, err string) *Effects {
	var cause script.Command
	switch {
	case strings.HasSuffix(err, api.ErrInvalidAuthToken): // A watch gets it with gRPC's code in front.
		cause = script.ExpireTokens{}
	case err == api.ErrCompacted:
		cause = script.AutoCompact{}
	default:
		return fs.effectsSince(since, h)
	}
	for _, f := range slices.Backward(fs.all) {
		if slices.ContainsFunc(f.Causes, func(t world.Timed) bool { return t.Command == cause }) {
			return f.effectsOn(h)
		}
	}
	return fs.effectsSince(since, h)
}

// onReturned counts a request that has suffered. If it has failed, it returns where.
func (fs *faults) onReturned(r *journal.Record, op *client.Operation) *Effects {
	took := op.Return - op.Call
	if op.Err == "" && took >= Slow {
		if effects := fs.effectsSince(op.Call, r.Where); effects != nil {
			effects.Delayed = append(effects.Delayed, r.Seq)
			effects.Longest = max(effects.Longest, took)
		}
	}
	if !isTrouble(op.Err, took) {
		return nil
	}

	effects := fs.effectsOfError(op.Call, r.Where, op.Err)
	if effects != nil {
		effects.Failed = append(effects.Failed, r.Seq)
		effects.Error = cmp.Or(effects.Error, op.Err)
	}
	return effects
}

// isTrouble tells errors that a fault can cause from those that a program would have got anyway.
func isTrouble(err string, took sim.Time) bool {
	switch err {
	case "":
		return false
	case api.ErrCanceled:
		return took >= Slow
	case api.ErrInvalidAuthToken, api.ErrCompacted, api.ErrProposalDropped, api.ErrNotPrimary:
		return true
	}
	code := api.CodeOf(err)
	return code == api.Unavailable || code == api.DeadlineExceeded
}

// quietSince returns the longest time that the cluster has been whole since an instant.
func (fs *faults) quietSince(since, now sim.Time) (longest sim.Time) {
	end := now
	for _, f := range slices.Backward(fs.all) {
		if f.isRecovered {
			longest = max(longest, end-max(f.recovered, since))
		}
		end = f.Begin
		if end <= since {
			return longest
		}
	}
	return max(longest, end-since)
}

// overlaps reports whether there has been trouble between two instants.
func (fs *faults) overlaps(from, to sim.Time) bool {
	return slices.ContainsFunc(fs.all, func(f *fault) bool {
		return f.Begin <= to && (!f.isRecovered || f.recovered >= from)
	})
}

// latestBy returns the index of the last fault that had begun at an instant, or -1.
func (fs *faults) latestBy(at sim.Time) int {
	for i, f := range slices.Backward(fs.all) {
		if f.Begin <= at {
			return i
		}
	}
	return -1
}

func (fs *faults) list(now sim.Time) (list []Fault) {
	for _, f := range fs.all {
		shown := f.Fault
		if !f.IsRepaired {
			shown.End = now
		}
		for _, effects := range f.effects {
			if effects != nil {
				shown.Effects = append(shown.Effects, *effects)
			}
		}
		list = append(list, shown)
	}
	return list
}
