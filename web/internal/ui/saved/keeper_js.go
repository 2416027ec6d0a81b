package saved

import (
	"cmp"
	"strconv"
	"strings"
	"syscall/js"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Keeper makes sure that no run is lost. Each entry of the browser's history holds its run, which therefore survives a
// reload, a crash of the tab and the Back button. A run with commands is also written to the database, once for each
// branch, because a link holds only one. Only the page that has the document's address keeps its run.
type Keeper struct {
	env  *ui.Env
	open func(fragment string, saved bool)
	db   database

	current  run
	branch   int
	branches map[int]run // the current run's other branches
	next     run         // the saved run that is being opened, if its ID is set
	push     bool        // the next run gets its own history entry
	changed  bool        // since it was written
	timer    *dom.Timer
	lesson   string // the fragment of the open lesson, which the address shows instead of the run

	list           list
	askedToPersist bool
}

const (
	writeAfter = 500  // ms for which changes are gathered; browsers limit how often a page may write its history
	maxAddress = 4000 // characters; a longer address is of no use to anyone who copies it
	lastKey    = "run"
)

// NewKeeper returns the keeper of a page. Open opens a link, and inform shows a notice.
func NewKeeper(env *ui.Env, open func(fragment string, saved bool), inform func(string)) *Keeper {
	k := &Keeper{env: env, open: open, db: database{env: env, inform: inform}}
	k.timer = env.NewTimer(k.write)
	env.On(env.El("dlg-runs"), "change", func(e dom.Event) {
		if field := e.Target(); field.HasAttribute("data-run") {
			k.rename(field.GetAttribute("data-run"), field.Field().Value())
		}
	})
	if !env.Options.Address {
		k.db.opened(js.Null())
		return k
	}
	k.db.open()
	env.OnWindow("pagehide", func(dom.Event) { k.write() })
	env.OnWindow("beforeprint", func(dom.Event) {
		env.SetText("printed", dom.Location("origin")+dom.Location("pathname")+k.current.Link)
	})
	env.OnWindow("popstate", func(dom.Event) { k.OpenAddress() }) // At hashchange, a timer may have rewritten the entry.
	env.OnWindow("hashchange", func(dom.Event) {
		if !history().Get("state").Truthy() && runInAddress() == "" && !strings.HasPrefix(dom.Location("hash"), "#class=") {
			k.record(false) // The link leads to a place on the page, so the run continues.
		}
	})
	return k
}

func history() js.Value { return js.Global().Get("history") }

func newID() string {
	return strconv.FormatInt(time.Now().UnixMilli(), 36) + strconv.FormatInt(int64(dom.Random()*1e6), 36)
}

// runInAddress returns the address's fragment, unless it names a place on the page, a class or a plan.
func runInAddress() string {
	hash := dom.Location("hash")
	if len(hash) < 2 || strings.HasPrefix(hash, "#class=") || strings.HasPrefix(hash, "#plan=") ||
		dom.ByID(hash[1:]).Exists() {
		return ""
	}
	return hash
}

// OpenAddress opens the run of the current history entry or of the address, and reports whether there is one.
func (k *Keeper) OpenAddress() bool {
	if !k.env.Options.Address {
		return false
	}
	fragment, saved := runInAddress(), k.readHistory()
	if saved && !strings.HasPrefix(fragment, LessonPrefix) {
		fragment = k.next.Link
	}
	if fragment != "" {
		k.open(fragment, saved)
	}
	return fragment != ""
}

// readHistory makes the run of the current history entry the next one. Browsers ignore changes to the entry while they
// leave a page, so what the tab wrote last may be newer.
func (k *Keeper) readHistory() bool {
	state := history().Get("state")
	if !state.Truthy() || state.Get("etcdscope").Type() != js.TypeString {
		return false
	}
	var ok bool
	if k.next, ok = parse(state.Get("etcdscope").String()); !ok {
		k.next = run{Link: state.Get("etcdscope").String()} // Earlier versions stored only the link.
		return true
	}
	dom.Try(func() {
		last, ok := parse(dom.Storage("sessionStorage").Call("getItem", k.env.Options.StorageKey(lastKey)).String())
		if ok && last.family() == k.next.family() {
			k.next = last
		}
	})
	return true
}

// Link returns the fragment of the current run's link.
func (k *Keeper) Link() string { return k.current.Link }

// ExpectNewRun gives the run that starts next its own history entry, so that Back returns to this one.
func (k *Keeper) ExpectNewRun() { k.push = true }

// CancelNewRun forgets the run that was expected, because the engine has rejected it.
func (k *Keeper) CancelNewRun() { k.next, k.push = run{}, false }

// ExpectLesson makes the address name a lesson from its next change on. An empty fragment ends that.
func (k *Keeper) ExpectLesson(fragment string) { k.lesson = fragment }

// ShowLesson is ExpectLesson, and changes the address at once.
func (k *Keeper) ShowLesson(fragment string) {
	k.lesson = fragment
	k.record(false)
}

// Keep takes the current state of the run from the engine.
func (k *Keeper) Keep(kept *wire.Kept) {
	if !k.env.Options.Address {
		return
	}
	if kept.New {
		k.begin(kept)
		return
	}
	if kept.Branch != k.branch {
		k.write()
		k.branches[k.branch] = k.current
		family := k.current.family()
		k.current, k.branch = k.branches[kept.Branch], kept.Branch
		k.current.ID = cmp.Or(k.current.ID, family)
	}
	k.current.Link = kept.Link
	if kept.Commands > 0 {
		k.current.About = Summary(k.env.Frame, kept)
	}
	if !k.changed {
		k.changed = true
		k.timer.Start(writeAfter)
	}
}

func (k *Keeper) begin(kept *wire.Kept) {
	if k.push {
		k.write()
	} else if k.changed {
		k.store() // Back has already left the run's history entry.
	}
	k.current, k.next = k.next, run{}
	id := cmp.Or(k.current.ID, newID())
	k.current.ID, k.current.Link = id, kept.Link
	k.branch, k.branches, k.changed = kept.Branch, map[int]run{}, false
	k.record(k.push)
	k.push = false
	k.db.read(id, func(found []run) {
		if len(found) == 1 && k.current.ID == id {
			k.current.Name = found[0].Name // It may have been renamed since the history entry was written.
		}
	})
}

func (k *Keeper) write() {
	if k.changed {
		k.changed = false
		k.store()
		k.record(false)
	}
}

// store writes the run to the database, if it has any commands.
func (k *Keeper) store() {
	if k.current.About == "" || !k.env.Options.Storage {
		return
	}
	k.db.replace(k.current.renew(newID(), time.Now().UnixMilli()), &k.current)
	// Firefox prompts the user, which would make no sense in the middle of a run.
	if !strings.Contains(dom.Navigator().Get("userAgent").String(), "Firefox/") {
		k.askToPersist()
	}
	dom.Try(func() {
		dom.Storage("sessionStorage").Call("setItem", k.env.Options.StorageKey(lastKey), k.current.String())
	})
}

// record writes the run to the current history entry, or to a new one. The address follows while the run is paused.
func (k *Keeper) record(push bool) {
	if !k.env.Options.Address {
		return
	}
	address, follows := dom.Location("href"), k.current.About != "" && k.env.Frame != nil && !k.env.Frame.Playback.Playing
	if follows || push || k.lesson != "" || strings.Contains(address, LessonPrefix) {
		address = dom.Location("pathname")
	}
	if k.lesson != "" {
		address += k.lesson
	} else if follows && len(k.current.Link) <= maxAddress {
		address += k.current.Link
	}
	method := "replaceState"
	if push {
		method = "pushState"
	}
	dom.Try(func() { history().Call(method, map[string]any{"etcdscope": k.current.String()}, "", address) })
}

// Inform shows a notice about a run that is being opened. Unlike a warning, it stays once the run is open.
func (k *Keeper) Inform(notice string) { k.db.inform(notice) }
