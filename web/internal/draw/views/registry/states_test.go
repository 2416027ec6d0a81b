package registry_test

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture/picturetest"
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/raster"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

var out = flag.String("out", "", "write every picture into this directory, as SVG")

// sizes are those of the stage in windows from a small phone to 2560 × 1440.
var sizes = []scene.Size{{W: 320, H: 360}, {W: 390, H: 570}, {W: 700, H: 480}, {W: 900, H: 560}, {W: 1280, H: 460},
	{W: 1440, H: 630}, {W: 2560, H: 1140}}

// lectureSizes are those of the stage on a laptop, and in Present at 1920 × 1080 and 1024 × 768, where a
// question takes some of the height.
var lectureSizes = []scene.Size{{W: 1026, H: 500}, {W: 1040, H: 450}, {W: 820, H: 470}, {W: 1040, H: 420},
	{W: 820, H: 440}}

var desktop = sizes[5]

type state struct {
	view, name, script string
	says               []string
	presses            []string
}

func readStates(t *testing.T) (list []state) {
	t.Helper()
	data, err := os.ReadFile("testdata/states.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, part := range strings.Split(string(data), "\n-- ")[1:] {
		head, body, _ := strings.Cut(part, " --\n")
		var s state
		s.view, s.name, _ = strings.Cut(head, " ")
		if registry.Find(s.view) == nil {
			t.Fatalf("testdata/states.txt: the page has no view %q; diagrams are tested in diagrams_test.go", s.view)
		}
		for line := range strings.Lines(body) {
			if text, is := strings.CutPrefix(strings.TrimSpace(line), "say "); is {
				s.says = append(s.says, text)
			} else if label, is := strings.CutPrefix(strings.TrimSpace(line), "press "); is {
				s.presses = append(s.presses, label)
			} else {
				s.script += line
			}
		}
		list = append(list, s)
	}
	return list
}

func TestEveryViewHasStates(t *testing.T) {
	states := readStates(t)
	for _, v := range registry.All {
		if !slices.ContainsFunc(states, func(s state) bool { return s.view == v.ID }) {
			t.Errorf("testdata/states.txt has no state of the view %s", v.ID)
		}
	}
}

func TestStates(t *testing.T) {
	if *out != "" && !filepath.IsAbs(*out) { // A test runs in its package's directory.
		*out = filepath.Join("../../../../..", *out)
	}
	if err := os.MkdirAll(cmp.Or(*out, "."), 0o755); err != nil {
		t.Fatal(err)
	}

	for _, s := range readStates(t) {
		t.Run(s.view+"-"+s.name, func(t *testing.T) {
			t.Parallel()
			u := open(t, s.view)
			u.run(s.script)
			for _, label := range s.presses {
				u.click(label)
			}
			u.sees(s.says...)
			for _, size := range slices.Concat(tier.Every(2, sizes), lectureSizes) {
				p := u.draw(size)
				checkLegible(t, p, size)
				if slices.Index(sizes, size)%2 != 1 { // The others are drawn only in the full tier.
					golden.Record(t, size, picturetest.Layout(p))
				}
				checkCandidatesAreNamed(t, p, u.frame, size)
				if slices.Contains(lectureSizes, size) && p.Network != nil && p.Size.H > size.H+0.5 {
					t.Errorf("%v: it has to scroll in a lecture: %v", size, p.Size)
				}
				if *out != "" {
					name := filepath.Join(*out, fmt.Sprintf("%s-%s-%.0f.svg", s.view, s.name, size.W))
					if err := os.WriteFile(name, []byte(scene.SVG(p.Shapes, p.Size, p.Text)), 0o644); err != nil {
						t.Fatal(err)
					}
				}
			}
			checkFigures(t, u, s.view)
			p := u.draw(desktop)
			golden.Record(t, picturetest.Words(p))
			if p.Size.H*p.Scale > desktop.H+0.5 {
				t.Errorf("it has to scroll on a desktop: %v", p.Size)
			}
			if err := raster.PNG(&strings.Builder{}, p.Shapes, p.Size, 200); err != nil {
				t.Errorf("it cannot be saved as PNG: %v", err)
			}
			checkProjected(u)
		})
	}
}

func checkCandidatesAreNamed(t *testing.T, p *picture.Picture, f *wire.Frame, size scene.Size) {
	t.Helper()
	for _, m := range f.Members {
		if p.Network != nil && m.Role == wire.RoleCandidate && !strings.Contains(textOf(shapeOf(p, m.Name)), "candidate") {
			t.Errorf("%v: %s is not labeled as a candidate", size, m.Name)
		}
	}
}

// label is a text in a picture.
type label struct {
	text string
	size float64
	box  scene.Rect
}

func labelsOf(p *picture.Picture) (list []label) {
	for _, s := range p.Shapes {
		for _, e := range s.Body {
			if e.Tag != "text" || e.Text == "" {
				continue
			}
			attrs := map[string]string{}
			for _, a := range e.Attrs {
				attrs[a.Name] = a.Value
			}
			number := func(name string) float64 { v, _ := strconv.ParseFloat(attrs[name], 64); return v }
			font := textsize.Font{Size: number("font-size"), Bold: number("font-weight") >= 600, Mono: attrs["class"] == "mono"}
			width := font.Width(e.Text)
			x := s.At.X + s.Shift.X + number("x") - width*map[string]float64{"middle": 0.5, "end": 1}[attrs["text-anchor"]]
			y := s.At.Y + s.Shift.Y + number("y") - 0.85*font.Size
			list = append(list, label{e.Text, font.Size, scene.Rect{X: x + 0.1, Y: y, W: width - 0.2, H: 1.05 * font.Size}})
		}
	}
	return list
}

// checkLegible fails if a text is too small, clipped or on top of another, or if something cannot be told apart or
// clicked.
func checkLegible(t *testing.T, p *picture.Picture, size scene.Size) {
	t.Helper()
	inside := func(r scene.Rect) bool { return r.X >= 0 && r.Y >= 0 && r.X+r.W <= p.Size.W && r.Y+r.H <= p.Size.H }
	labels := labelsOf(p)
	for i, a := range labels {
		if a.size < 12 {
			t.Errorf("at %v, %q is smaller than 12 px: %v", size, a.text, a.size)
		}
		if !inside(a.box) {
			t.Errorf("at %v, %q is clipped: its box %+.0f is not inside %+.0f", size, a.text, a.box, p.Size)
		}
		for _, b := range labels[:i] {
			if a.box.Overlaps(b.box) {
				t.Errorf("%v: %q overlaps %q", size, a.text, b.text)
			}
		}
	}
	seen := map[string]bool{}
	for _, s := range p.Shapes {
		if seen[s.ID] || strings.Contains(scene.Group(&s), "NaN") {
			t.Errorf("%v: the shape %q is there twice, or has no position", size, s.ID)
		}
		seen[s.ID] = true
	}
	clear(seen)
	for _, s := range p.Spots {
		if seen[s.ID] || s.Label == "" || s.Action == nil || !inside(s.Box) {
			t.Errorf("%v: the spot %+v is there twice, incomplete or outside", size, s)
		}
		seen[s.ID] = true
	}
	if p.Text == "" || len(p.Controls) == 0 || len(p.Controls) > 4 {
		t.Errorf("%v: it has %d controls and the text alternative %q", size, len(p.Controls), p.Text)
	}
}
