package saved

import (
	"slices"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// database keeps runs in IndexedDB, because localStorage holds only 5 MB for a whole site.
//
// A browser may drop a transaction when the page is left, even a committed one. So each change is first noted in a
// storage that is written at once, and stays there until its transaction completes. The next reader repeats it.
type database struct {
	env     *ui.Env
	db      js.Value // undefined while it is being opened; null if the browser refuses
	waiting []func()
	inform  func(string)
	refused bool
}

// change says that the run with an ID is now this text. An empty text deletes it.
type change struct{ id, text string }

// noteStorages are where changes are noted. The first outlives the tab; the second has room when the first is full.
var noteStorages = [...]string{"localStorage", "sessionStorage"}

const storeName = "runs"

func (d *database) open() {
	opening := d.env.Options.Storage && dom.Try(func() {
		request := dom.Storage("indexedDB").Call("open", d.env.Options.StorageKey(storeName), 1)
		request.Set("onupgradeneeded", d.env.Callback(func(js.Value) {
			request.Get("result").Call("createObjectStore", storeName)
		}))
		request.Set("onsuccess", d.env.Callback(func(js.Value) { d.opened(request.Get("result")) }))
		request.Set("onerror", d.env.Callback(func(js.Value) { d.opened(js.Null()) }))
	})
	if !opening {
		d.opened(js.Null())
	}
}

func (d *database) opened(db js.Value) {
	d.db = db
	for _, do := range d.waiting {
		do()
	}
	d.waiting = nil
}

// use runs a transaction as soon as it can. It calls failed instead if the browser stores nothing.
func (d *database) use(mode string, do func(transaction, store js.Value), failed func()) {
	if d.db.IsUndefined() {
		d.waiting = append(d.waiting, func() { d.use(mode, do, failed) })
		return
	}
	if !dom.Try(func() {
		transaction := d.db.Call("transaction", storeName, mode)
		do(transaction, transaction.Call("objectStore", storeName))
	}) {
		failed()
	}
}

// replace deletes the run with an ID and stores another, in one step. Either may be missing.
func (d *database) replace(id string, r *run) {
	var changes []change
	if r != nil {
		changes = append(changes, change{r.ID, r.String()}) // first, so that a deletion is never noted alone
	}
	if id != "" {
		changes = append(changes, change{id: id})
	}
	d.write(changes)
	if d.refused {
		return // Nothing would ever remove the notes.
	}
	for _, where := range noteStorages {
		if d.note(where, changes) {
			return
		}
	}
}

// write makes changes in one transaction, and removes their notes when it completes.
func (d *database) write(changes []change) {
	d.use("readwrite", func(transaction, store js.Value) {
		ended := d.env.Once(func(e js.Value) {
			if e.Get("type").String() == "abort" {
				d.refuse()
			} else {
				d.removeNotes(changes)
			}
		})
		transaction.Set("onabort", ended)
		transaction.Set("oncomplete", ended)
		for _, c := range changes {
			if r, ok := parsePending(c.id, c.text); ok {
				store.Call("put", r.String(), c.id)
			} else if c.text == "" {
				store.Call("delete", c.id)
			}
		}
		transaction.Call("commit") // A page that is closing doesn't wait for results.
	}, d.refuse)
}

func (d *database) noteKey(id string) string { return d.env.Options.StorageKey(pendingPrefix + id) }

func (d *database) note(where string, changes []change) bool {
	return dom.Try(func() {
		for _, c := range changes {
			dom.Storage(where).Call("setItem", d.noteKey(c.id), c.text)
		}
	})
}

func (d *database) notes(where string) (changes []change) {
	dom.Try(func() {
		storage := dom.Storage(where)
		for i := range storage.Length() {
			key := storage.Call("key", i).String()
			if id, ours := strings.CutPrefix(key, d.noteKey("")); ours {
				changes = append(changes, change{id, storage.Call("getItem", key).String()})
			}
		}
	})
	return changes
}

// removeNotes removes the notes of some changes. That of a later change to the same run stays.
func (d *database) removeNotes(changes []change) {
	for _, where := range noteStorages {
		for _, c := range d.notes(where) {
			if slices.Contains(changes, c) {
				dom.Storage(where).Call("removeItem", d.noteKey(c.id))
			}
		}
	}
}

// read reads the run with an ID, or all runs if the ID is undefined.
func (d *database) read(id any, then func([]run)) {
	for _, where := range noteStorages {
		if changes := d.notes(where); changes != nil && !d.db.IsNull() {
			d.write(changes)
		}
	}
	d.use("readonly", func(_, store js.Value) {
		request := store.Call("getAll", id)
		request.Set("onsuccess", d.env.Once(func(js.Value) {
			var runs []run
			for found, i := request.Get("result"), 0; i < found.Length(); i++ {
				if r, ok := parse(found.Index(i).String()); ok {
					runs = append(runs, r)
				}
			}
			then(runs)
		}))
	}, func() { then(nil) })
}

func (d *database) refuse() {
	if !d.refused {
		d.refused = true
		d.inform(tr.T("This browser can't save runs: its storage is full or blocked, as in a private window. " +
			"Delete some saved runs, or use Share to keep a link to this one."))
	}
}
