package scene

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

var rewrite = flag.Bool("rewrite", false, "write the golden picture anew")

// stages are those of the page at 1440 × 900, 1280 × 720, 1920 × 1080, 960 × 600, on a phone upright and on its side.
var stages = []Size{{832, 460}, {764, 330}, {1180, 640}, {840, 290}, {390, 420}, {320, 380}, {780, 200}}

func TestNothingOverlaps(t *testing.T) {
	for _, size := range stages {
		for n := 1; n <= 9; n++ {
			for c := 1; c <= 4; c++ {
				l := ArrangeFrame(ring(n, c), size)
				boxes := map[string]Rect{}
				for _, m := range l.Members {
					in := 0.7 * l.R // a square within the circle
					boxes[m.Name] = Rect{m.At.X - in, m.At.Y - in, 2 * in, 2 * in}
					boxes[m.Name+"'s lines"] = m.Label
				}
				for _, b := range l.Clients {
					boxes[b.Name] = b.Rect
				}
				apart(t, fmt.Sprintf("%d members, %d clients, %v×%v", n, c, size.W, size.H), boxes, l.Size)
				if l.R < 14 {
					t.Errorf("%d members, %d clients, %v: circles of %v", n, c, size, l.R)
				}
			}
		}
	}
}

// Clients, API servers and members stand in three tiers, and nothing lies on anything else.
func TestTiersDoNotOverlap(t *testing.T) {
	for _, size := range stages {
		for n := 1; n <= 5; n++ {
			for c := 1; c <= 4; c++ {
				for s := 1; s <= 3; s++ {
					f := tiers(n, c, s)
					l := ArrangeFrame(f, size)
					boxes := map[string]Rect{}
					for _, m := range l.Members {
						in := 0.7 * l.R
						boxes[m.Name] = Rect{m.At.X - in, m.At.Y - in, 2 * in, 2 * in}
						boxes[m.Name+"'s lines"] = m.Label
					}
					for _, b := range l.Clients {
						boxes[b.Name] = b.Rect
					}
					for _, a := range l.Servers {
						in := 0.7 * l.Dial
						boxes[a.Name] = Rect{a.At.X - in, a.At.Y - in, 2 * in, 2 * in}
						boxes[a.Name+"'s lines"] = a.Note
					}
					apart(t, fmt.Sprintf("%d members, %d clients, %d servers, %v×%v", n, c, s, size.W, size.H), boxes, l.Size)
					if l.R < 14 || l.Dial < 14 {
						t.Errorf("%d members, %d clients, %d servers, %v: circles of %v and %v", n, c, s, size, l.R, l.Dial)
					}
					for i := range f.Clients {
						if l.Lane(f.Clients[i].Name, f.Clients[i].Endpoint) == nil || l.Lane(f.Servers[0].Name, "n1") == nil {
							t.Fatal("there is no way between two tiers")
						}
						crossed(t, l, f.Clients[i].Name, f.Clients[i].Endpoint)
					}
					for i := range f.Servers {
						crossed(t, l, f.Servers[i].Name, f.Servers[i].Endpoint)
					}
				}
			}
		}
	}
}

// crossed fails if the line between two tiers runs through the lines of an API server.
func crossed(t *testing.T, l *Layout, from, to string) {
	t.Helper()
	p := l.clientPath(from, to)
	for i := range l.Servers {
		for k := range 101 {
			if q := p.Along(float64(k) / 100); (Rect{q.X, q.Y, 0, 0}).Overlaps(l.Servers[i].lines()) {
				t.Errorf("%d members, %d clients, %d servers, %v: the line from %s to %s runs through the lines of %s",
					len(l.Members), len(l.Clients), len(l.Servers), l.Size, from, to, l.Servers[i].Name)
				break
			}
		}
	}
}

func apart(t *testing.T, what string, boxes map[string]Rect, size Size) {
	t.Helper()
	for a, ra := range boxes {
		if ra.X < 0 || ra.Y < 0 || ra.X+ra.W > size.W || ra.Y+ra.H > size.H {
			t.Errorf("%s: %s lies outside: %+v", what, a, ra)
		}
		for b, rb := range boxes {
			if a < b && ra.Overlaps(rb) {
				t.Errorf("%s: %s lies on %s", what, a, b)
			}
		}
	}
}

func TestLinesFitTheirRoom(t *testing.T) {
	for _, size := range stages {
		for n := 1; n <= 9; n++ {
			f := ring(n, 4)
			l := ArrangeFrame(f, size)
			d := drawing{frame: f, layout: l}
			d.members(nil)
			for i, box := range d.taken {
				if room := l.Members[i].Label; box.X < room.X-1 || box.Y < room.Y-1 || box.X+box.W > room.X+room.W+1 ||
					box.Y+box.H > room.Y+room.H+1 {
					t.Errorf("%d members, %v: the lines of %s take %v, they have %v", n, size, l.Members[i].Name, box, room)
				}
			}
		}
	}
}

func attrFloat(e El, name string) float64 {
	for _, a := range e.Attrs {
		if a.Name == name {
			v, _ := strconv.ParseFloat(a.Value, 64) // 0 when it is no number
			return v
		}
	}
	return 0
}

func TestIDsAreUniqueAndStable(t *testing.T) {
	f := article()
	first := Build(f, stages[0])
	seen := map[string]bool{}
	for _, s := range first {
		if seen[s.ID] {
			t.Errorf("two shapes are called %s", s.ID)
		}
		seen[s.ID] = true
	}
	f.Playback.Now += 300
	f.Members[1].Role, f.Members[1].Timer.Elapsed = wire.RoleCandidate, 800
	for i, s := range Build(f, stages[0]) {
		if s.ID != first[i].ID {
			t.Fatalf("shape %d was %s and is now %s", i, first[i].ID, s.ID)
		}
		if s.Layer == LayerMembers && s.At != first[i].At {
			t.Errorf("%s moved while the run played", s.ID)
		}
	}
}

func TestHealPillCoversNothing(t *testing.T) {
	for _, size := range stages {
		for n := 2; n <= 7; n++ {
			f := ring(n, 2)
			f.Groups = [][]string{{"n1"}, names("n", n)[1:]}
			l := ArrangeFrame(f, size)
			for _, s := range Draw(f, l) {
				for _, e := range s.Body {
					if s.ID != cutID || e.Tag != "rect" {
						continue
					}
					pill := Rect{attrFloat(e, "x"), attrFloat(e, "y"), attrFloat(e, "width"), attrFloat(e, "height")}
					if !l.vacant(pill) {
						t.Errorf("%d members, %v: the pill lies on something", n, size)
					}
				}
			}
		}
	}
}

func TestAStrokePartsTheMembers(t *testing.T) {
	l := Arrange(names("n", 5), names("c", 2), nil, stages[0])
	n1, _ := l.Member("n1")
	for _, c := range []struct {
		stroke []Point
		want   string
	}{
		{[]Point{{n1.X + 60, 20}, {n1.X + 60, 540}}, "[[n1 n5] [n2 n3 n4]]"},
		{[]Point{{n1.X - 90, l.Centre.Y + 3}, {820, l.Centre.Y + 3}}, "[[n1 n2 n3] [n4 n5]]"},
		{[]Point{{5, 5}, {6, 300}}, "[[n1 n2 n3 n4 n5]]"},
		{[]Point{{5, 5}}, "[]"},
	} {
		if got := fmt.Sprint(l.Groups(c.stroke)); got != c.want {
			t.Errorf("stroke %v: got %s, want %s", c.stroke, got, c.want)
		}
	}
}

// TestLatenciesStandAtTheirWays: one text for both directions if they are alike, else one for each.
func TestLatenciesStandAtTheirWays(t *testing.T) {
	f := tiers(3, 2, 1)
	f.Slow = []wire.Way{{From: "n1", To: "n2", Takes: "80 ms"}, {From: "n2", To: "n1", Takes: "80 ms"},
		{From: "n1", To: "a1", Takes: "5 ms"}, {From: "c2", To: "a1", Takes: "1 s"}, {From: "a1", To: "c2", Takes: "2 s"}}
	var got []string
	for _, s := range Build(f, stages[0]) {
		if s.Class == "latency" {
			got = append(got, s.Body[0].Text)
		}
	}
	if want := []string{"80 ms", "→ a1 5 ms", "→ a1 1 s", "→ c2 2 s"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// TestAnErrorToAClientIsDrawnAsOne: a member's no to another is part of Raft, and keeps its look.
func TestAnErrorToAClientIsDrawnAsOne(t *testing.T) {
	for class, want := range map[wire.Class]bool{wire.ClassWatch: true, wire.ClassClient: true, wire.ClassVote: false} {
		if k, _ := lookOf(&wire.Message{Class: class, Negative: true}); (k.edge == "var(--danger)") != want {
			t.Errorf("a refusal of class %v has the edge %s", class, k.edge)
		}
	}
}

func TestTextIsEscaped(t *testing.T) {
	f := ring(1, 1)
	f.Members[0].Note.Text = `<script>"&'`
	f.Clients[0].Activity = "<img src=x>\x00"
	out := SVG(Build(f, stages[0]), stages[0], "<b>")
	for _, bad := range []string{"<script", "<img", "<b>", "\x00"} {
		if strings.Contains(out, bad) {
			t.Errorf("%s went into the picture as markup", bad)
		}
	}
}

// TestNoRoomAtAll: a picture that other things leave no height has circles all the same: browsers refuse others.
func TestNoRoomAtAll(t *testing.T) {
	for _, size := range []Size{{390, 20}, {800, 20}} {
		if l := Arrange([]string{"n1"}, []string{"c1"}, []string{"a1", "a2"}, size); l.Dial <= 0 || l.R <= 0 {
			t.Errorf("at %v the radii are %v and %v", size, l.Dial, l.R)
		}
	}
}

func TestAnEmptyFrameIsAPictureToo(t *testing.T) {
	if got := Build(&wire.Frame{}, stages[0]); len(got) != 0 {
		t.Errorf("an empty frame gave %d shapes", len(got))
	}
}

func TestGoldenPicture(t *testing.T) {
	const file = "testdata/article.svg"
	got := SVG(Build(article(), stages[0]), stages[0], "A leader cut off from the majority")
	if *rewrite {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("the picture differs from %s; look at it, then: go test ./web/scene -rewrite", file)
	}
}

// TestBundlesCountMembers: two messages to one member are one member's.
func TestBundlesCountMembers(t *testing.T) {
	to := func(names ...string) (g bundle) {
		g = bundle{name: "commit 7", at: "n1", out: true}
		for _, n := range names {
			g.of = append(g.of, &wire.Message{From: "n1", To: n})
		}
		return g
	}
	for want, g := range map[string]bundle{
		"“commit 7” to 2 members": to("n2", "n3", "n2"),
		"commit 7":                to("n2", "n2"),
	} {
		if got := g.text(false); got != want {
			t.Errorf("%q: want %q", got, want)
		}
	}
}
