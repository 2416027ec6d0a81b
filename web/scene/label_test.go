package scene

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestALabelIsNotNextToAnotherMember(t *testing.T) {
	for w := 320.0; w <= 900; w += 20 {
		for h := 200.0; h <= 500; h += 10 {
			l := Arrange(names("n", 3), names("c", 2), nil, Size{w, h})
			for _, m := range l.Members {
				text, _, _ := labelBox(&m, m.Label.W/2, m.Label.H)
				for _, other := range l.Members {
					if !l.Bare && other.Name != m.Name && text.near(other.At, l.R+24) {
						t.Errorf("%vx%v: the label of %s could be that of %s", w, h, m.Name, other.Name)
					}
				}
			}
		}
	}
}

func TestAMessageIsDrawnNearestToItsOwnLink(t *testing.T) {
	for w := 320.0; w <= 600; w += 35 {
		for h := 230.0; h <= 380; h += 10 {
			for now := int64(0); now <= 10; now++ {
				f := ring(3, 1)
				f.Playback.Now = now
				f.Messages = []wire.Message{{ID: 1, From: "n3", To: "n2", Short: "yes", Label: "yes", Due: 10}}
				for i := range f.Members {
					f.Members[i].Note.Brief = "voted"
				}
				l := ArrangeIn(f, Rect{W: w, H: h})
				l.Holdings = map[string]Holding{"n2": {Text: "v1", Value: "v1"},
					"n3": {Text: "unset", Value: "unset", Stale: true}}
				n1, n2, n3 := l.Members[0].At, l.Members[1].At, l.Members[2].At
				for _, s := range Draw(f, l) {
					at := Point{s.At.X + s.Shift.X, s.At.Y + s.Shift.Y}
					if s.ID == "m1" && toSegment(at, n3, n2) > min(toSegment(at, n1, n2), toSegment(at, n1, n3))+lane {
						t.Fatalf("%vx%v: n3's reply to n2 is drawn at %v, on a link to n1", w, h, at)
					}
				}
			}
		}
	}
}
