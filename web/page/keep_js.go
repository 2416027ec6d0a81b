package page

import (
	"slices"
	"strconv"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// keeper sees to it that no run is lost. Each entry of the browser's history holds its run, so that it survives a
// reload, a crash of the tab, and Back, without a question to the database. A run in which something was done also
// stands there, for the list of runs; so does each of its branches, since a link holds one. Only the page that has the
// address keeps its run.
type keeper struct {
	*instance
	shelf       shelf
	persistence persistence
	run         keptRun // the one that is shown
	branch      int     // of the run, that is shown
	others      map[int]keptRun
	next        keptRun // the kept run that is being opened; its ID is "": the run that begins is another
	push        bool    // the run that begins gets an entry of the history of its own
	changed     bool    // since it was written
	list        []keptRun
	gone        *keptRun
	timer       js.Func
	lesson      string // the fragment of the lesson that is taken, which the address has then; "": none is
}

// writeAfter is how long changes are gathered before they are written, ms: browsers refuse too many entries.
const writeAfter = 500

func newKeeper(n *instance, warn func(string)) keeper {
	return keeper{instance: n, shelf: shelf{instance: n, warn: warn}}
}

// newID names what is written: nothing else has it.
func newID() string {
	chance := js.Global().Get("Math").Call("random").Float()
	return strconv.FormatInt(today(), 36) + strconv.FormatInt(int64(chance*1e6), 36)
}

// today is the time of day, ms since 1970.
func today() int64 { return int64(js.Global().Get("Date").Call("now").Float()) }

func (k *keeper) listen() {
	if !k.options.Address {
		return
	}
	k.shelf.open()
	k.timer = k.callback(func(js.Value) { k.write() })
	k.on(js.Global(), "pagehide", func(js.Value) { k.write() })
	k.on(js.Global(), "beforeprint", func(js.Value) {
		location := js.Global().Get("location")
		k.find("printed").Set("textContent",
			location.Get("origin").String()+location.Get("pathname").String()+k.run.Link)
	})
	k.on(js.Global(), "popstate", func(js.Value) {
		if link := k.inHistory(); link != "" {
			k.openSaved(link)
		} else if hash := runInAddress(); hash != "" { // not at hashchange: a timer may write the entry before it
			k.open(hash)
		}
	})
	k.on(js.Global(), "hashchange", func(js.Value) {
		hash := js.Global().Get("location").Get("hash").String()
		if !js.Global().Get("history").Get("state").Truthy() && runInAddress() == "" && !strings.HasPrefix(hash, "#class=") {
			k.mark(false) // a place on the page: the run goes on
		}
	})
}

// inHistory is the link of the run that the present entry of the history is of; "": none. Browsers do not change the
// entry while they leave the page: what it did last may be newer.
func (k *keeper) inHistory() string {
	state := js.Global().Get("history").Get("state")
	if !k.options.Address || !state.Truthy() || state.Get("etcdscope").Type() != js.TypeString {
		return ""
	}
	var ok bool
	if k.next, ok = parseKept(state.Get("etcdscope").String()); !ok {
		k.next.Link = state.Get("etcdscope").String() // earlier versions held no more
	} else if last, ok := k.last(); ok && last.run() == k.next.run() {
		k.next = last
	}
	if hash := runInAddress(); strings.HasPrefix(hash, lessonPrefix) {
		return hash
	}
	return k.next.Link
}

// last is what this tab has written last.
func (k *keeper) last() (r keptRun, ok bool) {
	defer func() { _ = recover() }() // it may be forbidden
	return parseKept(storage("sessionStorage").Call("getItem", k.options.storageKey(lastKey)).String())
}

// take takes the run as the engine has sent it to be kept.
func (k *keeper) take(r *wire.Kept) {
	if !k.options.Address {
		return
	}
	if r.New {
		if k.push {
			k.write()
		} else if k.changed {
			k.store() // Back has left its entry of the history
		}
		if k.run, k.next = k.next, (keptRun{}); k.run.ID == "" {
			k.run.ID = newID()
		}
		k.branch, k.others = r.Branch, map[int]keptRun{}
		k.run.Link, k.changed = r.Link, false
		k.mark(k.push)
		k.push = false
		id := k.run.ID
		k.shelf.read(id, func(found []keptRun) {
			if len(found) == 1 && k.run.ID == id {
				k.run.Name = found[0].Name // it may have got one since the entry of the history was written
			}
		})
		return
	}
	if r.Branch != k.branch {
		k.write()
		k.others[k.branch] = k.run
		run := k.run.run()
		if k.run, k.branch = k.others[r.Branch], r.Branch; k.run.ID == "" {
			k.run.ID = run
		}
	}
	k.run.Link = r.Link
	if r.Commands > 0 {
		k.run.About = aboutRun(k.frame, r.Commands, r.Branch)
	}
	if !k.changed {
		k.changed = true
		js.Global().Call("setTimeout", k.timer, writeAfter, 0) // a callback takes something
	}
}

// stay forgets what was to begin: the engine has refused it.
func (k *keeper) stay() { k.next, k.push = keptRun{}, false }

// write writes what has changed.
func (k *keeper) write() {
	if !k.changed {
		return
	}
	k.changed = false
	k.store()
	k.mark(false)
}

// lastKey is the name under which a tab remembers what it has written last.
const lastKey = "run"

// store writes the run into the database, once something was done in it.
func (k *keeper) store() {
	if k.run.About == "" || !k.options.Storage {
		return
	}
	k.shelf.exchange(k.run.renew(newID(), today()), &k.run)
	k.persistence.requestQuietly(k.instance, k.paintList)
	defer func() { _ = recover() }() // it may be forbidden: the entry of the history has nearly the same
	storage("sessionStorage").Call("setItem", k.options.storageKey(lastKey), k.run.String())
}

// addressMost is how long a link may be to stand in the address: a longer one is no use to anybody who copies it.
const addressMost = 4000

// mark writes the run into the present entry of the history, or into one of its own. The address follows while time
// stands.
func (k *keeper) mark(push bool) {
	defer func() { _ = recover() }() // a browser may refuse so many: the database has it
	location, how := js.Global().Get("location"), "replaceState"
	address := location.Get("href").String()
	follows := k.run.About != "" && !k.frame.Playback.Playing
	if follows || push || k.lesson != "" || strings.Contains(address, lessonPrefix) {
		address = location.Get("pathname").String()
	}
	if k.lesson != "" {
		address += k.lesson
	} else if follows && len(k.run.Link) <= addressMost {
		address += k.run.Link
	}
	if push {
		how = "pushState"
	}
	js.Global().Get("history").Call(how, map[string]any{"etcdscope": k.run.String()}, "", address)
}

// show lists the runs that are kept.
func (k *keeper) show() {
	k.write()
	k.shelf.read(js.Undefined(), k.showList)
}

func (k *keeper) showList(runs []keptRun) {
	if fresh := k.raw("dlg-fresh"); fresh.Get("open").Bool() {
		fresh.Call("close") // one dialog at a time
	}
	for i := range runs {
		if runs[i].ID == k.run.ID {
			runs[i].ID = "" // it gets others while the list is open
		}
	}
	if k.list = runs; len(runs) > 0 {
		k.persistence.request(k.instance, k.paintList)
	}
	k.paintList()
	if d := k.raw("dlg-runs"); !d.Get("open").Bool() {
		d.Call("showModal")
	}
}

func (k *keeper) paintList() {
	k.regions["runs-body"].paint(runsForm(k.list, k.gone, k.persistence.granted, func(at int64) string {
		day := js.Global().Get("Date").New(float64(at))
		style := map[string]any{"dateStyle": "medium", "timeStyle": "short"}
		return day.Call("toLocaleString", js.Undefined(), style).String()
	}))
}

// listed is the place of a run in the list.
func (k *keeper) listed(id string) int {
	return slices.IndexFunc(k.list, func(r keptRun) bool { return r.ID == id })
}

// reopen opens a run of the list; Back leads to the one that is shown.
func (k *keeper) reopen(id string) {
	k.write()
	k.next, k.push = k.list[k.listed(id)], true
	k.raw("dlg-runs").Call("close")
	k.openSaved(k.next.Link)
}

// forget deletes a run of the list, until it is wanted back.
func (k *keeper) forget(id string) {
	i := k.listed(id)
	gone := k.list[i]
	k.gone, k.list = &gone, slices.Delete(k.list, i, i+1)
	k.shelf.exchange(id, nil)
	k.paintList()
	focus(k.raw("runs-body").Call("querySelector", "[data-a=unforget]")) // the button that had the focus is gone
}

func (k *keeper) unforget() {
	k.shelf.exchange("", k.gone)
	k.list, k.gone = append(k.list, *k.gone), nil
	k.paintList()
}

// rename gives a run a name.
func (k *keeper) rename(id, name string) {
	r := &k.list[k.listed(id)]
	r.Name = name
	if id != "" {
		k.shelf.exchange("", r)
		return
	}
	k.run.Name, k.changed = name, true
	k.write()
}
