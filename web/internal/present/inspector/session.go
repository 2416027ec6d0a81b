// Package inspector is the page for a real snapshot. It runs in a worker, in a binary of its own that only people who
// open a snapshot download, and static/snapshot/snapshot.js shows what it renders.
package inspector

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// Session is an open snapshot, and what the user is looking at.
type Session struct {
	Width float64 // of the report, in CSS pixels
	Guide string  // its address, or "" if the site has none

	name             string
	db               *snapshot.DB
	report           *advice.Report
	verified         int // the percentage of the checksum that has been computed; -1 if that failed
	written, largest []listed
	activity         [][]int // of written

	levels []*level // of the treemap, from the whole database to the one that is shown
	spans  []span   // of the page map, likewise

	// The side panel shows the first of these that is set.
	key     *openKey
	results *results
	recipe  bool
}

// New starts a session.
func New(name string, db *snapshot.DB) *Session {
	const listLength = 4
	s := &Session{name: name, db: db, report: advice.For(db), spans: []span{{0, db.Space.Database / db.PageSize}}}
	written := db.MostWritten(listLength)
	s.written, s.largest, s.activity = s.list(written), s.list(db.Largest(listLength)), db.Activity(written, stripParts)
	s.levels = []*level{s.newLevel("", 0)}
	return s
}

// Effect is what the page has to do after a command, apart from painting.
type Effect struct {
	Focus     string // a CSS selector
	FileName  string // under which to save File
	File      []byte
	Rehearsal *advice.Rehearsal
}

// do marks a control with the command that it gives.
func do(verb string, argument any) any { return h.Attr("data-do", fmt.Sprint(verb, " ", argument)) }

func button(parts ...any) h.Node {
	b := h.El("button", h.Attr("type", "button"))
	b.With(parts...)
	return b
}

func prose(t msg.Text) []h.Node { return widget.Inline(tr.Of(t)) }

func style(format string, args ...any) any { return h.Attr("style", fmt.Sprintf(format, args...)) }

const panelTitle = ".snap-panel h3"

// Do carries out a command. The page may still show an older state, so one that no longer applies does nothing.
func (s *Session) Do(command string) Effect {
	verb, argument, _ := strings.Cut(command, " ")
	n, _ := strconv.Atoi(argument)
	within := func(length int) bool { return n >= 0 && n < length }
	switch {
	case verb == "verified":
		s.verified = n
	case verb == "checksum":
		s.db.SetChecksum(snapshot.Checksum(argument))
		s.report = advice.For(s.db)
	case verb == "checks":
		return Effect{Focus: ".snap-checks h4"}
	case verb == "type":
		s.search(argument)
	case verb == "search":
		s.search(argument)
		return Effect{Focus: ".snap-results button"}
	case verb == "list":
		s.listLevel()
		return Effect{Focus: panelTitle}
	case verb == "zoom" && within(len(s.level().tiles)):
		return s.zoom(s.level().tiles[n])
	case verb == "level" && within(len(s.levels)):
		s.levels = s.levels[:n+1]
		return Effect{Focus: ".snap-crumbs"}
	case verb == "pages":
		s.zoomPages(n)
		return Effect{Focus: ".snap-pages h4"}
	case verb == "key" && within(len(s.db.Keys)):
		s.results = nil
		return s.open(s.db.Keys[n])
	case verb == "result" && within(len(s.db.Keys)):
		return s.open(s.db.Keys[n])
	case verb == "recipe", verb == "close":
		s.key, s.results, s.recipe = nil, nil, verb == "recipe"
		return Effect{Focus: panelTitle}
	case verb == "rehearse":
		return Effect{Rehearsal: s.report.Rehearsal()}
	case verb == "report":
		var file bytes.Buffer
		_ = s.report.WriteJSON(&file) // A buffer takes everything.
		return Effect{FileName: "snapshot-report.json", File: file.Bytes()}
	case s.key == nil:
	case verb == "back":
		row := fmt.Sprintf("[data-do='result %d']", s.key.ID)
		s.key = nil
		return Effect{Focus: row}
	case verb == "version" && within(len(s.key.versions)):
		s.key.chosen = n
	case verb == "reveal":
		s.key.revealed = !s.key.revealed
	case verb == "save":
		return s.save()
	}
	return Effect{}
}
