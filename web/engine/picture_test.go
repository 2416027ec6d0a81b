package engine

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// watched plays commands at the adaptive pace and looks at the frame after each 0.1 s of wall time. "leader" stands for
// the member that leads, "others" for the rest.
func watched(t *testing.T, run, commands string, look func(f *wire.Frame)) {
	t.Helper()
	p := newPlayer(t)
	p.tick(0, wire.Action{Kind: wire.Fresh, Text: run})
	p.arrives(wire.Action{Kind: wire.Seek, N: int64(8 * sim.Second)})
	for c := range strings.SplitSeq(commands, ";") {
		leader, others := "", ""
		for _, m := range p.tick(0).Frame.Members {
			if m.Role == wire.RoleLeader {
				leader = m.Name
			} else {
				others += "," + m.Name
			}
		}
		c = strings.NewReplacer("leader", leader, "others", strings.TrimPrefix(others, ",")).Replace(c)
		p.tick(0, wire.Action{Kind: wire.Do, Text: c}, wire.Action{Kind: wire.Play})
		for i := 0; i < 400 && (i < 3 || !strings.HasPrefix(p.engine.play.Playback().Text, "nothing")); i++ {
			look(p.tick(100 * time.Millisecond).Frame)
		}
	}
}

// sight is what pictures let a person read.
type sight struct {
	pictures, pills int
	covering        []string // pills that lie on a circle, on lines, a client or another pill
	edge            []string // lines and signs that stand at the edge of the picture
	nameless        int      // messages that are followed, in a picture that has no name for them
	leaps           int      // of pills that went aside by more than half their height from one picture to the next
	farthest        float64  // that a pill stood aside of its line

	shifts map[string]scene.Point // in the picture before
}

func (s *sight) look(f *wire.Frame, l *scene.Layout) {
	shapes := scene.Draw(f, l)
	taken, pills, names := things(l, shapes)
	s.pictures++
	s.pills += len(pills)
	for id, r := range taken {
		if r.X < air || r.Y < air || r.X+r.W > l.Size.W-air || r.Y+r.H > l.Size.H-air {
			s.edge = append(s.edge, id)
		}
	}
	for id, r := range pills {
		for other, o := range taken {
			if r.Overlaps(o) {
				s.covering = append(s.covering, id+" on "+other)
			}
		}
		for other, o := range pills {
			if id < other && r.Overlaps(o) {
				s.covering = append(s.covering, id+" on "+other)
			}
		}
	}
	for i := range f.Messages {
		m := &f.Messages[i]
		if _, pill := pills[scene.MessageID(m.ID)]; m.Part == wire.Followed && !pill && !strings.Contains(names, m.Short) {
			s.nameless++
		}
	}
	shifts := map[string]scene.Point{}
	for i := range shapes {
		sh := &shapes[i]
		if _, ok := pills[sh.ID]; !ok {
			continue
		}
		shifts[sh.ID] = sh.Shift
		s.farthest = max(s.farthest, math.Hypot(sh.Shift.X, sh.Shift.Y))
		if was, ok := s.shifts[sh.ID]; ok && math.Hypot(was.X-sh.Shift.X, was.Y-sh.Shift.Y) > 16 {
			s.leaps++
		}
	}
	s.shifts = shifts
}

// air is what each thing has between itself and the edge of the picture, at least.
const air = 5

// things are the boxes of what a picture shows: what no pill may cover, and the pills. Names are all that these say.
func things(l *scene.Layout, shapes []scene.Shape) (taken, pills map[string]scene.Rect, names string) {
	taken, pills = map[string]scene.Rect{}, map[string]scene.Rect{}
	for _, m := range l.Members {
		in := 0.7 * l.R // a square within the circle
		taken[m.Name] = scene.Rect{X: m.At.X - in, Y: m.At.Y - in, W: 2 * in, H: 2 * in}
	}
	for _, a := range l.Servers {
		in := 0.7 * l.Dial
		taken[a.Name] = scene.Rect{X: a.At.X - in, Y: a.At.Y - in, W: 2 * in, H: 2 * in}
	}
	for _, c := range l.Clients {
		taken[c.Name] = c.Rect
	}
	for i := range shapes {
		sh := &shapes[i]
		for k := range sh.Body {
			e := &sh.Body[k]
			x, y := sh.At.X+sh.Shift.X+number(e, "x"), sh.At.Y+sh.Shift.Y+number(e, "y")
			switch {
			case sh.Layer == scene.LayerMessages && e.Tag == "rect" && number(e, "height") == 31:
				pills[sh.ID] = scene.Rect{X: x, Y: y, W: number(e, "width"), H: 31}
			case sh.Layer == scene.LayerMessages:
				names += e.Text + "\n"
			case sh.Layer < scene.LayerMessages && e.Tag == "text" && attribute(e, "transform") == "" &&
				!strings.HasPrefix(sh.Class, "client"):
				w := textsize.Font{Size: number(e, "font-size")}.Width(e.Text)
				if attribute(e, "text-anchor") == "middle" {
					x -= w / 2
				} else if attribute(e, "text-anchor") == "end" {
					x -= w
				}
				taken[sh.ID+": "+e.Text] = scene.Rect{X: x, Y: y - 9, W: w, H: 10}
			}
		}
	}
	return taken, pills, names
}

func attribute(e *scene.El, name string) string {
	for _, a := range e.Attrs {
		if a.Name == name {
			return a.Value
		}
	}
	return ""
}

func number(e *scene.El, name string) float64 {
	v, _ := strconv.ParseFloat(attribute(e, name), 64) // 0 when it has none
	return v
}

// Each message that is followed has a name, and the names cover nothing: with few members on every canvas. With many,
// now and then there is an arrow without a name. Nothing stands at the edge.
func TestNoPillCoversAnything(t *testing.T) {
	for _, preset := range []string{"article", "wan"} {
		for members := 3; members <= tier.Choose(5, 9); members += 2 {
			for _, commands := range []string{"put /pods/pod1 nginx", "crash leader", "split leader|others;put a 1;heal"} {
				run := fmt.Sprintf("members=%d clients=2 preset=%s seed=8", members, preset)
				judgePills(t, run, commands, max(members-3, 0))
			}
		}
	}
	for _, members := range tier.Choose([]int{3}, []int{1, 3, 5}) {
		judgePills(t, fmt.Sprintf("members=%d clients=3 preset=article seed=8", members), "apiserver add;apiserver add;"+
			"informer add pods --count 1000 --client c2;kubectl create deployment web --image=nginx;"+
			"kubectl run one --image=nginx;kubectl get pods;crash a1;kubectl get pods", 3)
	}
}

// judgePills plays commands and looks at them on canvases of several sizes. Of 60 pills so many may have no name.
func judgePills(t *testing.T, run, commands string, nameless int) {
	t.Helper()
	sizes := []scene.Size{{W: 800, H: 436}, {W: 1100, H: 600}, {W: 840, H: 290}, {W: 560, H: 330}, {W: 390, H: 420}}
	layouts, sights := make([]*scene.Layout, len(sizes)), make([]sight, len(sizes))
	watched(t, run, commands, func(f *wire.Frame) {
		for i, size := range sizes {
			if layouts[i] == nil || len(layouts[i].Servers) != len(f.Servers) {
				layouts[i] = scene.ArrangeFrame(f, size)
			}
			sights[i].look(f, layouts[i])
		}
	})
	for i, s := range sights {
		if len(s.covering) > 0 || len(s.edge) > 0 || s.pills == 0 || s.nameless > s.pills*nameless/60 {
			t.Errorf("%s, %s, %v: %d of %d messages without a name, pills cover %q, at the edge %q", run, commands, sizes[i],
				s.nameless, s.pills, s.covering, s.edge)
		}
		t.Logf("%s, %s, %v: %d pictures, %d pills, %d without a name, %d leaps, at most %.0f aside", run, commands,
			sizes[i], s.pictures, s.pills, s.nameless, s.leaps, s.farthest)
	}
}

// TestLargeValuesStayInTheEngine: a frame has what can be read of a key or a value, whatever the panel.
func TestLargeValuesStayInTheEngine(t *testing.T) {
	p := newPlayer(t)
	for i, line := range []string{"watch / --prefix", "load 2/s --key-size 200000 --val-size 1000000 --client c2"} {
		p.tick(0, wire.Action{Kind: wire.Do, Text: line})
		p.arrives(wire.Action{Kind: wire.Seek, N: int64(i+1) * int64(sim.Second)})
	}
	for _, panel := range p.engine.panels {
		r := p.tick(0, wire.Action{Kind: wire.Panel, Text: panel.ID}, wire.Action{Kind: wire.Select, Text: "l1.9"})
		most := 50_000 // bytes
		if panel.ID == "keys" {
			most += 200_000 // the key, by which its row is selected
		}
		if data, _ := wire.Encode(r.Frame); len(data) > most {
			t.Errorf("with the panel %s a frame has %d bytes", panel.ID, len(data))
		}
	}
}
