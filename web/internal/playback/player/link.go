package player

import (
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Decode reads a link's fragment, which has to hold its whole run.
func Decode(fragment string) (link.Run, error) {
	return link.Decode(fragment, func(string) bool { return false })
}

// LinkOf returns the link to the start of a run.
func LinkOf(cfg config.Config, tape []world.Timed) link.Run {
	l := link.Run{Model: version.Model, Config: link.ConfigOf(cfg)}
	for _, t := range tape {
		l.Tape = append(l.Tape, link.Timed(t))
	}
	return l
}

func tapeOf(l link.Run) (tape []world.Timed) {
	for _, t := range l.Tape {
		tape = append(tape, world.Timed(t))
	}
	return tape
}

// BeginLink replaces the run with that of a link, at its start.
func (p *Player) BeginLink(l link.Run) error {
	cfg, err := l.Settings()
	if err != nil {
		return err
	}
	if p.Run != nil {
		cfg.Memory = p.Run.Config().Memory
	}
	return p.Begin(cfg, tapeOf(l))
}

// Resume plays the run on to the moment of a link to it, and checks that it replays as it was recorded. An exact replay
// is announced unless the link is one that the browser saved.
func (p *Player) Resume(l link.Run, saved bool) {
	p.Run.Retape(tapeOf(l), p.Run.World().Now(), 0)
	p.opened, p.Job = recording{open: true, made: l, saved: saved}, p.runTo(l.At)
	p.Job.Opens = true
}

// CheckModel warns that the run may differ if another model version recorded it. It is for a run that has no digest
// because it is still growing, such as a teacher's.
func (p *Player) CheckModel(l link.Run) {
	if l.OtherModel() {
		p.opened = recording{made: link.Run{Model: l.Model}, verdict: wire.ReplayDiffers}
	}
}

// recording is a link that has been opened, and whether it replays as it was recorded.
type recording struct {
	made                  link.Run
	open, saved, compared bool
	verdict               wire.Replay
	notified              bool // the embedding document has been told that it differs
}

// Changed forgets the link that was opened, because the user has changed the run.
func (p *Player) Changed() { p.opened = recording{} }

func (r *recording) warning() string {
	if r.verdict != wire.ReplayDiffers {
		return ""
	}
	return tr.Lookup(r.made.Warning())
}

// LinkNotices returns the event for the embedding document, once for each run that differs.
func (p *Player) LinkNotices() []wire.Notice {
	r := &p.opened
	if r.verdict != wire.ReplayDiffers || r.notified {
		return nil
	}
	r.notified = true
	return []wire.Notice{{Kind: wire.RunDiffers, At: int64(r.made.At), Text: r.warning()}}
}

// compare compares the replay with the recording, once it has reached the recorded moment.
func (p *Player) compare() {
	r, w := &p.opened, p.Run.World()
	if !r.open || r.compared || w.Now() != r.made.At && w.Broken() == nil {
		return
	}
	r.compared = true
	unversioned := r.made.Hash == "" && r.made.Model == ""
	switch {
	case r.made.Differs(w.Hash()), unversioned && w.Missed() != nil:
		r.verdict = wire.ReplayDiffers
		p.Note(r.warning())
		if c := w.Missed(); c != nil {
			p.Note(tr.T(
				"The command %q had no effect. It names a message that no longer exists, because the model has changed since.",
				c.String()))
		}
	case r.made.Hash != "" && !r.saved:
		r.verdict = wire.ReplayExact
		p.Note(tr.T("This link replays exactly as it was recorded."))
	}
}

// Digest returns the digest for a link to the moment that is shown. A link leads to the end of its instant.
func (p *Player) Digest() string {
	end := p.Run.World()
	if next, ok := end.NextTurn(); ok && next <= end.Now() { // A needless clone keeps seeks from reusing the journal.
		end = end.Clone()
		end.Advance(end.Now(), 1<<30)
	}
	return link.Digest(end.Hash())
}

// Stamp adds the model version and the digest to a run that is about to be saved. Saving must not turn a run that
// differs into one that looks exact, so such a run keeps what it was recorded with until the user changes it.
func (p *Player) Stamp(l *link.Run) {
	switch r := &p.opened; {
	case r.verdict == wire.ReplayDiffers:
		l.Model, l.Hash = r.made.Model, r.made.Hash
	case r.open && !r.compared: // The user interrupted the replay.
		l.Model = r.made.Model
	default:
		l.Hash = p.Digest()
	}
}
