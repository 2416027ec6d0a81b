package runnable

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// stage is the panel's picture and its caption.
type stage struct {
	view    string // with its options
	drawn   *picture.Picture
	tallest float64 // of the pictures so far, so that the terminal stays in place
	summary summary
}

// summary says what has happened since the reader's last command began.
type summary struct {
	beats int // that it is made from
	text  string
}

// The Cluster view is too tall for the panel, so each half is offered by itself.
const (
	membersView = "cluster network"
	logView     = "cluster log"
)

// show chooses a view and its options.
func (p *Page) show(view string) error {
	words := strings.Fields(view)
	if len(words) == 0 || slices.Equal(words, []string{"cluster"}) {
		words = strings.Fields(membersView)
	}
	v := registry.Find(words[0])
	if v == nil {
		var ids []string
		for i := range registry.All {
			ids = append(ids, registry.All[i].ID)
		}
		return errors.New(tr.T("Unknown view %q. The views are: %s.", words[0], strings.Join(ids, ", ")))
	}
	if err := p.play.Show(v, words[1:]); err != nil {
		return err
	}
	p.stage = stage{view: strings.Join(words, " "), summary: p.stage.summary}
	return nil
}

func (p *Page) viewMenu() h.Node {
	menu := h.El("select", h.Key("view"), h.Attr("data-action", "view"), h.Label(tr.T("View")))
	add := func(view, title string, selected bool) {
		menu.Add(h.El("option", h.Attr("value", view), h.Flag("selected", selected), title))
	}
	showsLog := strings.HasPrefix(p.stage.view, logView)
	for i := range registry.All {
		v := &registry.All[i]
		add(v.ID, tr.Lookup(v.Title), v == p.play.View && !showsLog)
		if v.ID == "cluster" {
			add(logView, tr.T("Raft log"), showsLog)
		}
	}
	return menu
}

func (p *Page) draw(width float64) *picture.Canvas {
	const narrowest, widest = 280, 560
	s := &p.stage
	width = min(max(width, narrowest), widest)
	if s.drawn != nil && s.drawn.Size.W != width {
		s.drawn = nil
		s.tallest = 0
	}
	c := p.play.Draw(picture.Room{Size: scene.Size{W: width}, Figure: &picture.Figure{}}, s.drawn)
	s.drawn = &c.Picture
	s.tallest = max(s.tallest, c.Size.H)
	return c
}

func (p *Page) pictureNode(c *picture.Canvas) h.Node {
	box := "0 0 " + h.Px(c.Size.W) + " " + h.Px(p.stage.tallest)
	svg := h.El("svg", h.Attr("viewBox", box), h.Role("img"), h.Label(c.Text), h.Still(c.Shapes))
	return h.El("div", h.Key("stage"), h.Class("ef-stage"), svg)
}

// captionNode prefers what the view has to say. Otherwise it follows a replay, and then sums it up.
func (p *Page) captionNode(c *picture.Canvas) h.Node {
	text := cmp.Or(c.Caption.Text, p.summarize(), c.Frame.Caption.Text)
	// Kubernetes' requests, and the reads behind a health check, are not the reader's.
	history := p.session.History
	isCheck := len(history) > 0 && strings.Contains(history[len(history)-1].Text, "endpoint ")
	if c.Caption.Text == "" && (len(c.Frame.Servers) > 0 || isCheck) {
		text = health(c.Frame)
	}
	class := "ef-caption"
	if c.Caption.Bad {
		class += " ef-bad"
	}
	return h.El("p", h.Key("caption"), h.Class(class), membernames.Names(c.Frame.Names).Show(text))
}

func health(f *wire.Frame) string {
	up, all := 0, 0
	for _, m := range f.Members {
		if m.Standing == wire.IsMember {
			all++
			if m.Up {
				up++
			}
		}
	}
	running := tr.T("Members running: %d of %d.", up, all)
	if leader := inspect.Leader(f); leader != nil {
		return tr.T("%s is the leader.", leader.Name) + " " + running
	}
	return tr.T("The cluster has no leader.") + " " + running
}

func (p *Page) summarize() string {
	if p.play.Replaying() || p.first == noBlock || p.play.Run.Head().Leader() == nil {
		return ""
	}
	s := &p.stage.summary
	told, _ := p.play.StepStory()
	if len(told) != s.beats {
		template := story.Summary(told, p.play.Run.World())
		s.beats = len(told)
		s.text, _ = fact.FillInWith(template, p.play.Run.Fact, tr.Number) // A summary names only facts that exist.
	}
	return s.text
}
