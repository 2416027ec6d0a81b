// Command worker is snapshot.wasm. It answers the messages of static/snapshot/reading.js, which describes them.
package main

import (
	"errors"
	"runtime/debug"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/present/inspector"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
)

// maxUnpacked is how large a compressed file's content may be. Unlike a plain file, it has to fit into memory.
const maxUnpacked = 1 << 30

type worker struct {
	session *inspector.Session
	page    *remote.Page
}

func main() {
	debug.SetGCPercent(30) // Most of the heap is the index, and WebAssembly never gives memory back.
	w := worker{page: remote.NewPage()}
	remote.Serve(func(request js.Value) {
		w.page.Send(w.answer(request)) // The page sends nothing more until it has the answer.
	})
}

func (w *worker) answer(request js.Value) remote.Message {
	reply := remote.Message{}
	if file := request.Get("file"); file.Truthy() {
		name := file.Get("name").String()
		db, err := read(file)
		if err != nil {
			return remote.Message{"error": tr.T("Couldn't read %s: %s.", name, tr.Error(err))}
		}
		w.session = inspector.New(name, db)
	}
	s := w.session
	s.Width, s.Guide = max(request.Get("width").Float(), 200), request.Get("guide").String()
	effect := s.Do(request.Get("line").String())
	w.page.Paint("snapshot-report", s.Report())
	w.page.Paint("snapshot-panel", s.Panel())
	reply["focus"] = effect.Focus
	if effect.FileName != "" {
		reply["save"] = js.Global().Get("File").New([]any{array(effect.File)}, effect.FileName)
	}
	if r := effect.Rehearsal; r != nil {
		reply["rehearsal"] = remote.Message{"view": "disk", "script": r.Script, "fix": r.Fix, "shows": r.Shows,
			"fixed": r.Fixed}
	}
	return reply
}

// progress returns a function that tells the page about each further percent of some work.
func progress(label string, total int64) func(done int64) error {
	shown := int64(-1)
	return func(done int64) error {
		if percent := 100 * done / max(total, 1); percent != shown {
			shown = percent
			remote.Post(remote.Message{"status": label, "percent": percent})
		}
		return nil
	}
}

func read(file js.Value) (_ *snapshot.DB, err error) {
	content := newBlob(file)
	var o snapshot.Options
	if snapshot.IsArchive(content) {
		var unpacked blobWriter
		o.Archive, err = snapshot.Unpack(&unpacked, &readAhead{blob: content,
			progress: progress(tr.T("Unpacking…"), content.size)}, content.size, maxUnpacked)
		if errors.Is(err, snapshot.ErrTooLarge) {
			err = errUnpackFirst
		}
		if err != nil {
			return nil, err
		}
		content = unpacked.blob()
	}
	if snapshot.HasChecksum(content.size) {
		remote.Post(remote.Message{"verify": content.value})
	}
	o.Progress = progress(tr.T("Reading…"), content.size)
	db, err := snapshot.Read(content, content.size, o)
	content.closeStream()
	if errors.Is(err, errUnreadable) && !content.value.Equal(file) { // The browser had no room for it.
		err = errUnpackFirst
	}
	return db, err
}

var errUnpackFirst = msg.Errorf("it is too large to unpack in the browser. Unpack it yourself, and open the result")
