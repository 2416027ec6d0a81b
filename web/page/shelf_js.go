package page

import (
	"slices"
	"strings"
	"syscall/js"
)

// shelf is the database in which the browser keeps runs, each under its ID: localStorage holds 5 MB for a whole site.
// Nothing waits for it but the list of runs.
//
// A browser may drop a transaction when the page is left, even a committed one. So each change is first noted in a
// storage that is written at once, and stays there until its transaction is complete. Whoever reads next repeats it.
type shelf struct {
	*instance
	db      js.Value // undefined while it is being opened, null if the browser refuses
	waiting []func() // for it
	warn    func(text string)
	warned  bool
}

// pending is a change that the database may not have yet: the run with this ID is this text. "": it is deleted.
type pending struct{ id, text string }

// pendingStorages are where changes are noted: the first outlives the tab, the second has room when the first is full.
var pendingStorages = [...]string{"localStorage", "sessionStorage"}

// runsStore is the only store of that database.
const runsStore = "runs"

func (s *shelf) open() {
	if !s.options.Storage {
		s.opened(js.Null())
		return
	}
	defer func() {
		if recover() != nil {
			s.opened(js.Null())
		}
	}()
	request := storage("indexedDB").Call("open", s.options.storageKey(runsStore), 1)
	request.Set("onupgradeneeded", s.callback(func(js.Value) {
		request.Get("result").Call("createObjectStore", runsStore)
	}))
	request.Set("onsuccess", s.callback(func(js.Value) { s.opened(request.Get("result")) }))
	request.Set("onerror", s.callback(func(js.Value) { s.opened(js.Null()) }))
}

func (s *shelf) opened(db js.Value) {
	s.db = db
	for _, do := range s.waiting {
		do()
	}
	s.waiting = nil
}

// use does something with the store as soon as it can; refused is done instead if the browser keeps nothing.
func (s *shelf) use(mode string, do func(transaction, store js.Value), refused func()) {
	if s.db.IsUndefined() {
		s.waiting = append(s.waiting, func() { s.use(mode, do, refused) })
		return
	}
	defer func() {
		if recover() != nil {
			refused()
		}
	}()
	t := s.db.Call("transaction", runsStore, mode)
	do(t, t.Call("objectStore", runsStore))
}

// exchange puts a run in the place of the one with an ID, in one step. Either may be missing.
func (s *shelf) exchange(id string, k *keptRun) {
	var changes []pending
	if k != nil {
		changes = append(changes, pending{k.ID, k.String()}) // first: no deletion is noted without what replaces it
	}
	if id != "" {
		changes = append(changes, pending{id: id})
	}
	s.write(changes)
	if s.warned {
		return // nothing would remove the notes
	}
	for _, where := range pendingStorages {
		if s.note(where, changes) {
			return
		}
	}
}

// write makes changes in one transaction, and removes their notes when it is complete.
func (s *shelf) write(changes []pending) {
	s.use("readwrite", func(transaction, store js.Value) {
		var onEnd js.Func
		onEnd = js.FuncOf(func(_ js.Value, args []js.Value) any {
			onEnd.Release()
			if args[0].Get("type").String() == "abort" {
				s.refuse()
				return nil
			}
			for _, where := range pendingStorages {
				s.removeNotes(where, changes)
			}
			return nil
		})
		transaction.Set("onabort", onEnd)
		transaction.Set("oncomplete", onEnd)
		for _, c := range changes {
			if r, ok := pendingKept(c.id, c.text); ok {
				store.Call("put", r.String(), c.id)
			} else if c.text == "" {
				store.Call("delete", c.id)
			}
		}
		transaction.Call("commit") // a page that closes waits for no answers
	}, s.refuse)
}

// note notes changes in a storage, unless that is full or forbidden.
func (s *shelf) note(where string, changes []pending) (ok bool) {
	defer func() { _ = recover() }()
	for _, c := range changes {
		storage(where).Call("setItem", s.options.storageKey(pendingPrefix+c.id), c.text)
	}
	return true
}

// notes returns the changes that are noted in a storage.
func (s *shelf) notes(where string) (changes []pending) {
	defer func() { _ = recover() }() // it may be forbidden: there are none
	all := storage(where)
	for i := range all.Length() {
		name := all.Call("key", i).String()
		if id, ours := strings.CutPrefix(name, s.options.storageKey(pendingPrefix)); ours {
			changes = append(changes, pending{id, all.Call("getItem", name).String()})
		}
	}
	return changes
}

// removeNotes removes the notes of changes. That of a later change of the same run stays.
func (s *shelf) removeNotes(where string, changes []pending) {
	for _, c := range s.notes(where) {
		if slices.Contains(changes, c) {
			storage(where).Call("removeItem", s.options.storageKey(pendingPrefix+c.id))
		}
	}
}

// read reads the run with an ID, or all if it is undefined. If the browser keeps nothing, there are none.
func (s *shelf) read(id any, then func([]keptRun)) {
	for _, where := range pendingStorages {
		if s.db.IsNull() {
			break
		}
		if changes := s.notes(where); changes != nil {
			s.write(changes)
		}
	}
	var onRead js.Func
	onRead = js.FuncOf(func(_ js.Value, args []js.Value) any {
		onRead.Release()
		var runs []keptRun
		for found, i := args[0].Get("target").Get("result"), 0; i < found.Length(); i++ {
			if r, ok := parseKept(found.Index(i).String()); ok {
				runs = append(runs, r)
			}
		}
		then(runs)
		return nil
	})
	s.use("readonly", func(_, store js.Value) { store.Call("getAll", id).Set("onsuccess", onRead) }, func() { then(nil) })
}

// refuse says, once, that the browser keeps no runs.
func (s *shelf) refuse() {
	if !s.warned {
		s.warned = true
		s.warn(keptNot)
	}
}
