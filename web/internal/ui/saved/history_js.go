package saved

import (
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// The keys of sessionStorage. Browsers ignore changes to a history entry while they leave its page, so what the tab
// wrote there may be newer.
const (
	lastKey = "run" // the run that was stored last
	ownKey  = "own" // the last run outside a lesson, which the home page returns to
)

const maxAddress = 4000 // characters; a longer address is of no use to anyone who copies it

func history() js.Value { return js.Global().Get("history") }

// runInAddress returns the address's fragment, unless it names a class or a part of the page.
func runInAddress() string {
	hash := dom.Location("hash")
	if len(hash) < 2 || strings.HasPrefix(hash, "#class=") || dom.ByID(hash[1:]).Exists() {
		return ""
	}
	return hash
}

// isOnFirstScreen reports whether the history entry is one of the first screen's; see static/first-screen/entry.js.
func isOnFirstScreen() bool {
	state := history().Get("state")
	return state.Truthy() && state.Get("firstScreen").Truthy()
}

// traversed follows Back, Forward, or a new fragment in the address.
func (k *Keeper) traversed() {
	if isOnFirstScreen() { // It only runs before the simulator.
		js.Global().Get("location").Call("reload")
		return
	}
	if !history().Get("state").Truthy() && runInAddress() == "" && k.page() == k.pageOf(k.place) {
		if !strings.HasPrefix(dom.Location("hash"), "#class=") {
			k.record(false) // The link leads to a part of the page, so the run continues.
		}
		return
	}
	if !k.OpenAddress() { // The user left this entry before it had a run.
		js.Global().Get("location").Call("reload")
	}
}

// isBehind reports whether the browser may have stored a later state of the current place.
func (k *Keeper) isBehind() bool {
	return k.place.Lesson != "" || k.runOfEntry().At > k.current.At
}

// page returns the path that the address has on the site.
func (k *Keeper) page() string {
	if !k.env.IsSitePage() {
		return ""
	}
	return k.env.Host.Call("currentPage").String()
}

func (k *Keeper) pageOf(p Place) string {
	if !k.env.IsSitePage() {
		return ""
	}
	return p.Page
}

// OpenAddress opens the run or the lesson of the current history entry, and reports whether there is one.
func (k *Keeper) OpenAddress() bool {
	if !k.env.Options.Address {
		return false
	}
	k.arriving = true
	k.push = false
	k.write()

	link := LinkAt(k.page(), runInAddress())
	k.next = k.runOfEntry()
	if link == "" && k.next.Link == "" && dom.Location("hash") == "" {
		k.next = k.recall(ownKey)
	}
	saved := k.next.Link != ""
	if saved && !opensLesson(link) && !strings.HasPrefix(link, ClusterPrefix) {
		link = k.next.Link
	}
	if link == "" {
		k.arriving = false
		return false
	}
	k.open(link, saved)
	return true
}

// ReturnToOwnRun leaves a lesson for the run that the user had before, and reports whether there is one.
func (k *Keeper) ReturnToOwnRun() bool {
	own := k.recall(ownKey)
	if own.Link == "" {
		return false
	}
	k.next = own
	k.open(own.Link, true)
	return true
}

// runOfEntry returns the latest version of the current history entry's run, if it has one.
func (k *Keeper) runOfEntry() run {
	state := history().Get("state")
	if !state.Truthy() || state.Get("etcdscope").Type() != js.TypeString {
		return run{}
	}
	r, ok := parse(state.Get("etcdscope").String())
	if !ok {
		return run{Link: state.Get("etcdscope").String()} // The first screen, and earlier versions, store only the link.
	}
	for _, key := range []string{lastKey, ownKey} {
		if latest := k.recall(key); latest.Link != "" && latest.family() == r.family() {
			return latest
		}
	}
	return r
}

func (k *Keeper) recall(key string) run {
	r, _ := parse(k.env.Stored(ui.Tab, key)) // It is empty if there is none.
	return r
}

// record writes the run and its place to the current history entry, or to a new one.
func (k *Keeper) record(push bool) {
	if !k.env.Options.Address || k.arriving || isOnFirstScreen() {
		return
	}
	method := "replaceState"
	if push {
		method = "pushState"
	}
	dom.Try(func() { history().Call(method, map[string]any{"etcdscope": k.current.String()}, "", k.address(push)) })
}

// address returns the URL for the current place. In free play, it follows the run while that is paused.
func (k *Keeper) address(isNew bool) string {
	path := dom.Location("pathname") + dom.Location("search")
	if k.env.IsSitePage() {
		path = k.env.PageURL(k.place.Page)
	}
	paused := k.current.About != "" && k.env.Frame != nil && !k.env.Frame.Playback.Playing
	switch {
	case k.place.Lesson != "":
		return path + k.place.Fragment(k.env.IsSitePage())
	case paused && len(k.current.Link) <= maxAddress:
		return path + k.current.Link
	case paused || isNew || strings.HasPrefix(LinkAt(k.page(), dom.Location("hash")), LessonPrefix):
		return path
	}
	return path + dom.Location("hash")
}

// moveTo sets the place, and lets the site's header and the tab's title follow.
func (k *Keeper) moveTo(p Place) {
	k.place = p
	if k.env.IsSitePage() {
		k.env.Host.Call("showPlace", p.Page, p.Title)
	}
}

// EnterLesson gives a lesson its history entry at once, because setting it up can take seconds.
func (k *Keeper) EnterLesson(p Place) {
	if !k.env.Options.Address {
		return
	}
	k.write()
	isHere := k.arriving || p.Link != "" && p.Link == dom.Location("hash")
	isNew := !isHere && p.Lesson != k.place.Lesson
	k.moveTo(p)
	if isNew {
		dom.Try(func() { history().Call("pushState", nil, "", k.address(true)) })
	}
	k.push = false
	k.arriving = true
}
