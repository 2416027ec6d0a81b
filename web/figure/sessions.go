package figure

import (
	"errors"
	"strconv"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/view"
)

// Request is a message from static/figure.js. It returns the field with a name, or "".
type Request func(name string) string

// Reply is the answer to a Request, made of values that JavaScript understands.
type Reply map[string]any

// Sessions are the figures of one page, which share a worker. The zero value has none.
type Sessions struct {
	open     map[int]*session
	catalogs map[string]string // PO files, by language
}

type session struct {
	*Figure
	notices view.Notices
	ended   *task // the task that is being replayed
	html    string
	broken  bool // its setup has failed
}

// workBudget is how long one request may compute, so that the other figures get their turn.
const workBudget = 30 * time.Millisecond

// Handle carries out a request for a figure, and then lets it work or play for a moment. The reply has the figure's
// HTML if that has changed, and says whether the figure is busy with a command or playing. Then it wants a "tick".
func (s *Sessions) Handle(id int, r Request) Reply {
	if s.open == nil {
		s.open, s.catalogs = map[int]*session{}, map[string]string{}
	}
	var err error
	switch r("type") {
	case "catalog":
		s.catalogs[r("lang")] = r("text")
		return Reply{}
	case "close":
		delete(s.open, id)
		return Reply{}
	case "start":
		s.open[id] = &session{}
		s.open[id].Figure, err = prepare(Spec{View: r("view"), Controls: r("controls"), Script: r("script"),
			Title: r("title"), Catalog: s.catalogs[r("lang")]})
	}
	f := s.open[id]
	if f == nil {
		return Reply{"error": "The figure is not running."}
	}
	catalog, _ := catalogOf(s.catalogs[r("lang")]) // One that cannot be read leaves the figure in English.
	defer speak(catalog)()
	reply := Reply{}
	if err == nil {
		f.catalog = catalog
		err = f.answer(r, reply)
	}
	if mistake := (*Mistake)(nil); errors.As(err, &mistake) {
		reply["line"] = mistake.Line
		if f.Figure == nil || f.run == nil || f.broken {
			delete(s.open, id)
			reply["html"], reply["error"], reply["fatal"] = mistakeHTML(mistake), err.Error(), true
			return reply
		}
		reply["error"] = mistake.Text
		if r("quiet") == "" {
			f.problem = mistake.Text
		}
	} else if err != nil {
		reply["error"] = tr.Error(err)
	}
	f.report(r, reply)
	return reply
}

func number(text string) float64 {
	n, _ := strconv.ParseFloat(text, 64) // what is missing is 0
	return n
}

// answer does what a request asks for, and a slice of whatever takes longer.
func (s *session) answer(r Request, reply Reply) error {
	if err := s.obey(r, reply); err != nil {
		return err
	}
	end := time.Now().Add(workBudget)
	late := func() bool { return time.Now().After(end) }
	if t := s.task; t != nil {
		if err := s.work(late); err != nil {
			s.broken = t.setup
			return err
		}
		if s.task == nil && !t.setup {
			s.ended = t
			s.replay(t.fromTurn)
		}
	} else {
		s.pass(time.Duration(number(r("elapsed"))*float64(time.Millisecond)), late)
	}
	if s.replaying && r("still") != "" {
		s.run.GoLive()
		s.replaying = false
	}
	if s.ended != nil && !s.replaying {
		reply["output"], s.ended = s.output(s.ended.first), nil
	}
	return nil
}

func (s *session) obey(r Request, reply Reply) error {
	text, n := r("text"), int(number(r("n")))
	switch r("type") {
	case "start", "reset":
		return s.restart(r)
	case "do", "type":
		if err := s.typed(text); err != nil {
			return err
		}
		s.task.hurried = r("wait") == "no"
	case "press":
		return s.press(text)
	case "request":
		return s.request(text, r("key"), r("value"))
	case "choose":
		err := s.choose(text, n)
		s.broken = err != nil
		return err
	case "spot":
		for _, spot := range s.drawn.Spots {
			if spot.ID == text {
				return s.act(spot.Action)
			}
		}
	case "drag", "drop":
		return s.moveHandle(n, r("type") == "drop")
	case "view":
		s.tallest = 0
		return s.show(text)
	case "tick":
	default:
		return s.obeyHost(r, reply)
	}
	return nil
}

func (s *session) restart(r Request) error {
	s.settings, s.notices, s.tallest, s.playing = map[string]string{}, view.Notices{}, 0, false
	for _, name := range []string{"seed", "members"} {
		if value := strings.TrimSpace(r(name)); value != "" {
			s.settings[name] = value
		}
	}
	for i := range s.program.variables {
		s.program.variables[i].chosen = s.program.variables[i].initial
	}
	return s.start()
}

func (s *session) moveHandle(stop int, drop bool) error {
	h := s.drawn.Handle
	switch {
	case h == nil:
		return nil
	case stop < 0 || stop >= len(h.Stops) || drop && h.Stops[stop].Release == nil:
		return s.act(h.Cancel)
	case drop:
		return s.act(h.Stops[stop].Release)
	}
	return s.act(h.Stops[stop].Preview)
}

// report adds how the figure looks, and what has happened in it.
func (s *session) report(r Request, reply Reply) {
	reply["busy"], reply["playing"] = s.task != nil || s.replaying, s.playing
	if s.task != nil {
		return
	}
	reply["at"] = float64(s.run.World().Now()) / 1000
	if html := s.Figure.html(r("home"), true, number(r("width"))); html != s.html {
		s.html, reply["html"] = html, html
	}
	if !s.replaying {
		reply["link"] = s.Link()
	}
	var notices []any
	for _, n := range s.notices.Read(s.run, &lesson.Progress{}, &view.Course{}) {
		notices = append(notices, map[string]any{"kind": n.Kind.String(), "at": float64(n.At) / 1000, "where": n.Where,
			"number": n.Number, "text": n.Text})
	}
	reply["notices"] = notices
}
