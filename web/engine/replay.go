package engine

import (
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// replay is a link, a saved run or a lesson's progress that has been opened, and whether it replays as it was recorded.
type replay struct {
	open     bool
	made     link.Run
	saved    bool // it comes from this browser's storage
	compared bool
	verdict  wire.Replay
	notified bool // the embedding document has been told that the run differs
}

// leave forgets the recording, because the user has changed the run.
func (r *replay) leave() { *r = replay{} }

// warning returns what has to be shown with the run, or "" if it does not differ.
func (r *replay) warning() string {
	if r.verdict != wire.ReplayDiffers {
		return ""
	}
	return tr.Lookup(r.made.Warning())
}

// notices returns the event for the embedding document, once for each run that differs.
func (r *replay) notices() []wire.Notice {
	if r.verdict != wire.ReplayDiffers || r.notified {
		return nil
	}
	r.notified = true
	return []wire.Notice{{Kind: wire.RunDiffers, At: int64(r.made.At), Text: r.warning()}}
}

// arrive compares the replay with the recording, once it has reached the recorded moment.
func (e *Engine) arrive() {
	r, w := &e.link, e.run.World()
	if !r.open || r.compared || w.Now() != r.made.At && w.Broken() == nil {
		return
	}
	r.compared = true
	unversioned := r.made.Hash == "" && r.made.Model == ""
	switch {
	case r.made.Differs(w.Hash()), unversioned && w.Missed() != nil:
		r.verdict = wire.ReplayDiffers
		e.printf(wire.LineNote, "%s", r.warning())
		if c := w.Missed(); c != nil {
			e.say(wire.LineNote,
				"The command %q had no effect. It names a message that no longer exists, because the model has changed since.",
				c.String())
		}
	case r.made.Hash != "" && !r.saved:
		r.verdict = wire.ReplayExact
		e.say(wire.LineNote, "This link replays exactly as it was recorded.")
	}
}

// digest returns the digest for a link to the moment that is shown. A link leads to the end of its instant.
func (e *Engine) digest() string {
	w := e.run.World()
	end := w.Clone()
	end.Advance(w.Now(), 1<<30)
	return link.Digest(end.Hash())
}

// stamp adds the model version and the digest to a run that is about to be saved. Saving must not turn a run that
// differs into one that looks exact, so such a run keeps what it was recorded with until the user changes it.
func (e *Engine) stamp(run *link.Run) {
	if r := &e.link; r.verdict == wire.ReplayDiffers {
		run.Model, run.Hash = r.made.Model, r.made.Hash
	} else if r.open && !r.compared { // The user interrupted the replay.
		run.Model = r.made.Model
	} else {
		run.Hash = e.digest()
	}
}
