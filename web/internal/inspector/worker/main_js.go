// Command worker is snapshot.wasm. It answers the messages of static/snapshot/snapshot.js, which describes them.
package main

import (
	"errors"
	"runtime/debug"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/web/internal/inspector"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/internal/ui/patch"
)

// maxUnpacked is how large a compressed file's content may be. Unlike a plain file, it has to fit into memory.
const maxUnpacked = 1 << 30

type message = map[string]any

func post(m message) { js.Global().Call("postMessage", m) }

type worker struct {
	session       *inspector.Session
	diff          *patch.Diff
	report, panel *patch.Tree
	patch         string // that the page has yet to get
}

func main() {
	debug.SetGCPercent(30) // Most of the heap is the index, and WebAssembly never gives memory back.
	var w worker
	js.Global().Call("addEventListener", "message", js.FuncOf(func(_ js.Value, args []js.Value) any {
		request := args[0].Get("data")
		go func() { post(w.answer(request)) }() // The page sends nothing more until it has the answer.
		return nil
	}))
	select {}
}

func (w *worker) answer(request js.Value) message {
	reply := message{}
	if po := request.Get("catalog"); !po.IsUndefined() {
		catalog, _ := tr.Parse(po.String()) // The page has reported any error, and nil is English.
		tr.Use(catalog)
	}
	if file := request.Get("file"); file.Truthy() {
		name := file.Get("name").String()
		db, err := read(file)
		if err != nil {
			return message{"error": tr.T("Couldn't read %s: %s.", name, tr.Error(err))}
		}
		w.session = inspector.New(name, db)
		w.diff = patch.NewDiff(&options.Options{Name: request.Get("page").String()}, func(p string) { w.patch += p })
		var report, panel int
		w.report, report = w.diff.NewTree(false)
		w.panel, panel = w.diff.NewTree(false)
		reply["roots"] = []any{report, panel}
	}
	s := w.session
	s.Width, s.Guide = max(request.Get("width").Float(), 200), request.Get("guide").String()
	effect := s.Do(request.Get("line").String())
	w.report.Paint(s.Report())
	w.panel.Paint(s.Panel())
	w.diff.Flush()
	reply["patch"], reply["focus"], w.patch = w.patch, effect.Focus, ""
	if effect.FileName != "" {
		reply["save"] = js.Global().Get("File").New([]any{array(effect.File)}, effect.FileName)
	}
	if r := effect.Rehearsal; r != nil {
		reply["rehearsal"] = message{"script": r.Script, "fix": r.Fix, "shows": r.Shows, "fixed": r.Fixed}
	}
	return reply
}

// progress returns a function that tells the page about each further percent of some work.
func progress(label string, total int64) func(done int64) error {
	shown := int64(-1)
	return func(done int64) error {
		if percent := 100 * done / max(total, 1); percent != shown {
			shown = percent
			post(message{"status": label, "percent": percent})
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
		post(message{"verify": content.value})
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
