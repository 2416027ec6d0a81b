package saved

import (
	"cmp"
	"strconv"
	"strings"
	"syscall/js"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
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

	place     Place
	arriving  bool // the history entry belongs to a run that has not begun yet
	isExample bool // the user has not touched the current run

	list           list
	askedToPersist bool
}

const writeAfter = 500 // ms for which changes are gathered; browsers limit how often a page may write its history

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
		env.SetText("printed", env.Options.Home+k.current.Link)
	})
	env.OnWindow("pageshow", func(e dom.Event) {
		// While this page was in the back/forward cache, another one may have continued its run or lesson.
		if e.Get("persisted").Truthy() && env.IsSitePage() && k.isBehind() {
			k.OpenAddress()
		}
	})
	env.OnWindow("popstate", func(dom.Event) { k.traversed() }) // At hashchange, a timer may have rewritten the entry.
	return k
}

func newID() string {
	return strconv.FormatInt(time.Now().UnixMilli(), 36) + strconv.FormatInt(int64(dom.Random()*1e6), 36)
}

// Arriving reports whether the address names a run that has not begun yet.
func (k *Keeper) Arriving() bool { return k.arriving }

// RunID identifies the current run, whatever is added to it.
func (k *Keeper) RunID() string { return k.current.family() }

// Link returns the fragment of the current run's link.
func (k *Keeper) Link() string { return k.current.Link }

// ExpectNewRun gives the run that starts next its own history entry, so that Back returns to this one.
func (k *Keeper) ExpectNewRun() { k.push = true }

// CancelNewRun forgets the run that was expected, because the engine has rejected it.
func (k *Keeper) CancelNewRun() {
	k.next = run{}
	k.push = false
	k.arriving = false
}

// Follow takes the run's place and, unless kept is nil, its new state. It reports whether a lesson has ended.
func (k *Keeper) Follow(kept *wire.Kept, place Place) (moved bool) {
	switch {
	case !k.env.Options.Address:
		return false
	case kept != nil && (kept.New || k.current.ID == ""):
		justSetUp := kept.HasStart && k.push && k.next.ID == ""
		k.begin(kept, place)
		if justSetUp {
			k.update(kept) // It opens paused, so no later change would save it.
		}
		return false
	case k.arriving:
		return false
	}

	moved = place.Lesson != k.place.Lesson
	if moved {
		k.write()
	}
	if place != k.place {
		k.moveTo(place)
		k.record(moved)
	}
	if kept != nil {
		k.update(kept)
	}
	return moved
}

func (k *Keeper) update(kept *wire.Kept) {
	k.isExample = k.env.Frame.Run.Example
	if kept.Branch != k.branch {
		k.write()
		k.branches[k.branch] = k.current
		family := k.current.family()
		k.current, k.branch = k.branches[kept.Branch], kept.Branch
		k.current.ID = cmp.Or(k.current.ID, family)
	}
	k.current.Link = kept.Link
	if kept.Commands > 0 || kept.HasStart {
		k.current.About = Summary(k.env.Frame, kept)
	}
	if !k.changed {
		k.changed = true
		k.timer.Start(writeAfter)
	}
}

func (k *Keeper) begin(kept *wire.Kept, place Place) {
	k.write()
	k.push = !k.arriving && (k.push || place.Lesson != k.place.Lesson)
	k.arriving = false
	k.isExample = k.env.Frame.Run.Example
	k.moveTo(place)

	k.current, k.next = k.next, run{}
	id := cmp.Or(k.current.ID, newID())
	k.current.ID, k.current.Link = id, kept.Link
	k.branch, k.branches, k.changed = kept.Branch, map[int]run{}, false
	k.record(k.push)
	k.rememberOwn()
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
		k.rememberOwn()
	}
}

// rememberOwn notes the run that the home page returns to.
func (k *Keeper) rememberOwn() {
	if k.place.Lesson != "" || !k.env.IsSitePage() {
		return
	}
	own := ""
	if !k.isExample {
		own = k.current.String()
	}
	k.env.Store(ui.Tab, ownKey, own)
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
	k.env.Store(ui.Tab, lastKey, k.current.String())
}

// Inform shows a notice about a run that is being opened. Unlike a warning, it stays once the run is open.
func (k *Keeper) Inform(notice string) { k.db.inform(notice) }
