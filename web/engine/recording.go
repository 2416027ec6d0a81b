package engine

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A recording of `etcdscope cluster` arrives in pieces. A file replaces the run once all of it has been read. A running
// cluster replaces it at once, and live.go follows it. Neither is saved in the browser: it has real programs' data, and
// is soon too large for a link.

// incoming is a recording that is being read.
type incoming struct {
	reader *recording.Reader
	name   string // of its file
}

// feed takes the next piece.
func (e *Engine) feed(f *wire.Feed) *wire.Fed {
	if f.First {
		e.leaveCluster()
		e.incoming = incoming{reader: new(recording.Reader), name: f.Name}
	}
	in := e.incoming
	if in.reader == nil {
		return &wire.Fed{} // The user has started another run, or the recording had a mistake.
	}

	err := in.reader.Read(f.Text)
	if err == nil && f.Closed {
		err = in.reader.Close()
	}
	fed := &wire.Fed{More: true}
	switch {
	case err != nil:
	case in.name == "":
		fed, err = e.followCluster(in.reader, f)
	case f.Closed:
		fed, err = e.openRecording(in)
	case f.First:
		fed.Notice = tr.T("Reading %s…", in.name)
	}

	if err != nil {
		e.leaveCluster()
		fed = &wire.Fed{IsError: true, Notice: tr.T("Couldn't read %s: %s.", in.name, sentence(err))}
		if in.name == "" {
			fed.Notice = tr.T("Cannot follow the cluster: %s.", sentence(err))
		}
	}
	e.incoming = in
	if !fed.More {
		e.incoming = incoming{}
	}
	return fed
}

// beginRecorded begins the run of a recording, and returns it as a link without commands.
func (e *Engine) beginRecorded(r *recording.Reader, source wire.Source) (link.Run, error) {
	l := player.LinkOf(*r.Config, nil)
	l.Model = r.Model
	if err := e.begun(e.play.BeginLink(l)); err != nil {
		return l, err
	}
	e.source = source
	e.lens.Lesson.Guide(-1)
	return l, nil
}

// openRecording replays a file to its end.
func (e *Engine) openRecording(in incoming) (*wire.Fed, error) {
	r := in.reader
	l, err := e.beginRecorded(r, wire.Recording)
	if err != nil {
		return nil, err
	}

	l.At = r.Known
	notice := tr.T("%s stops without its last line, so the replay cannot be checked against it.", in.name)
	if r.End != nil {
		state, _ := strconv.ParseUint(r.End.State, 16, 64) // If it is damaged, the replay differs.
		l.Hash = link.Digest(state)
		notice = tr.T("Opened %s. Drag the timeline to see what its programs did. It is not saved in your browser.", in.name)
	}
	e.play.Resume(l, true)
	e.run.Head().Follow(r.Tape)
	return &wire.Fed{Notice: notice}, nil
}

// isRequest reports whether a command is a real program's, which the user has not given.
func isRequest(t world.Timed) bool {
	_, is := t.Command.(script.RPC)
	return is
}
