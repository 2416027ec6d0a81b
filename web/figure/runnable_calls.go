package figure

import (
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
	"github.com/etcdscope/etcdscope/web/internal/present/runnable"
)

// The calls of static/runnable/session.js. A runnable page shares the worker of the page's figures.

// openPage starts a page's cluster, or tells a running one about more blocks.
func openPage(c call) (any, error) {
	if page := c.sessions.pages[c.id]; page != nil {
		return nil, page.Update(c.page())
	}
	page, err := runnable.Open(c.page(), c.text("view"))
	if err != nil {
		return nil, err
	}
	page.OutOfMemory = figurescript.OutOfMemory
	if c.sessions.pages == nil {
		c.sessions.pages = map[int]*runnable.Page{}
	}
	c.sessions.pages[c.id] = page
	return nil, nil
}

func (c call) page() plan.Page {
	p := plan.Page{Address: c.text("address"), Config: c.text("config"), Setup: c.text("setup")}
	for i := range min(c.number("blocks"), plan.MaxBlocks+1) {
		field := func(name string) string { return c.text(name + strconv.Itoa(i)) }
		p.Sources = append(p.Sources, plan.Source{Text: field("text"), Intro: field("intro"), Language: field("lang"),
			Skip: field("skip") == "true", Force: field("force") == "true", Before: field("before"), On: field("on")})
	}
	return p
}

func closePage(c call) (any, error) {
	if page := c.sessions.pages[c.id]; page != nil {
		page.Close()
	}
	delete(c.sessions.pages, c.id)
	return nil, nil
}

// tickPage carries out an action if there is one, lets time pass, and returns a runnable.Frame.
func tickPage(c call) (any, error) {
	page := c.sessions.pages[c.id]
	if page == nil {
		return nil, errors.New("the page is not running")
	}
	if c.text("action") != "" {
		if err := page.Act(c.pageAction()); err != nil {
			return nil, err
		}
	}
	page.Pass(time.Duration(c.number("elapsed"))*time.Millisecond, c.text("still") == "true")
	f := page.Frame(runnable.Room{Width: float64(c.number("width")), Open: c.text("open") == "true", Home: c.text("home")})

	roots, buttons := object{}, object{}
	for block, root := range f.Roots {
		roots[strconv.Itoa(block)] = root
	}
	for block, b := range f.Buttons {
		buttons[strconv.Itoa(block)] = object{"state": b.State, "label": b.Label}
	}
	return object{"roots": roots, "patch": f.Patch, "buttons": buttons, "announcement": f.Announcement, "busy": f.Busy,
		"ticking": f.Ticking}, nil
}

func (c call) pageAction() runnable.Action {
	a := runnable.Action{Name: c.text("action"), Block: c.number("block")}
	for i := range c.number("values") {
		a.Values = append(a.Values, c.text("value"+strconv.Itoa(i)))
	}
	for word := range strings.FieldsSeq(c.text("earlier")) {
		if number, err := strconv.Atoi(word); err == nil {
			a.Earlier = append(a.Earlier, number)
		}
	}
	return a
}
