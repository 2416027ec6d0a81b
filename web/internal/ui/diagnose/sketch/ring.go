package sketch

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// seat is a member in the picture.
type seat struct {
	name     string // "" if it is not known
	affected bool
	at       scene.Point
}

// seats returns the members, with the affected ones last. It names only those whose part the input shows.
// A large cluster has fewer seats than members, so it also returns how many are unaffected and how many there are.
func (s *sketch) seats() (list []seat, unaffected, members int) {
	const maxSeats = 9
	const assumedSize = 3
	id, size, named := s.finding.Cause.Index(), s.cluster.Size, s.finding.Members
	if size == 0 || size == 1 && id != diagnose.MemberDown {
		size = assumedSize
	}
	affected := max(1, len(named))
	if id == diagnose.QuorumLost {
		affected = max(len(named), (size+1)/2)
		if !s.finding.NamesTheDown() {
			named, affected = nil, (size+1)/2
		}
	}

	var others []string
	for _, p := range s.cluster.Peers {
		if !slices.Contains(named, p.Name) {
			others = append(others, p.Name)
		}
	}
	rest := max(size-affected, 0)
	if id == diagnose.MemberRemoved || id == diagnose.LearnerStuck || id == diagnose.MemberNotStarted {
		rest = max(rest, len(others)) // These are in addition to the members that have a vote and a name.
	}
	if len(others) != rest {
		others = nil
	}

	unaffected, members = rest, rest+affected
	if members > maxSeats { // Both sides shrink in proportion, and the fault stays in the picture.
		rest = rest * maxSeats / members
	}
	for i := range min(members, maxSeats) {
		names, n := others, i
		if i >= rest {
			names, n = named, i-rest
		}
		list = append(list, seat{affected: i >= rest})
		if n < len(names) {
			list[i].name = names[n]
		}
	}
	return list, unaffected, members
}

// ring draws the affected members on the right, the others on the left, and the links between them all.
func ring(s *sketch) {
	const maxLargeSeats = 5 // More members are drawn small.
	seats, unaffected, members := s.seats()
	first := slices.IndexFunc(seats, func(m seat) bool { return m.affected })
	radius, middle, reach := 26.0, 98.0, scene.Point{X: min(s.Size.W/4-33, 90), Y: 46}
	if len(seats) > maxLargeSeats {
		radius, middle, reach.Y = 14, 108, 66
	} else if max(first, len(seats)-first) > 2 {
		radius, reach.Y = 23, 62
		middle += 8
	}
	apart := min(s.Size.W/4+4, 150)
	if first == 0 {
		apart = 0
	}
	place(seats[:first], scene.Point{X: s.Size.W/2 - apart, Y: middle}, reach)
	place(seats[first:], scene.Point{X: s.Size.W/2 + apart, Y: middle}, reach)
	s.links(seats)
	if mark := s.fault.mark; first > 0 && (mark == cutOff || mark == outsider) {
		ink, _ := s.colors()
		s.Line(s.Size.W/2+8, 20, s.Size.W/2+8, 2*middle-20, picture.Paint{Stroke: ink, Width: 2.5, Dashed: mark == cutOff})
	}
	for _, m := range seats {
		s.seat(m, radius, m.at.Y < middle-1)
	}
	if len(seats)-first == 1 {
		s.say(s.Size.W/2+apart, middle-radius-14)
	} else {
		s.say(s.Size.W/2+apart, middle)
	}
	s.footnote(unaffected, members, 2*middle+14)
}

// place arranges members on an ellipse. Two are one above the other.
func place(seats []seat, center, reach scene.Point) {
	for i := range seats {
		sin, cos := math.Sincos(math.Pi * float64(2*i+1) / float64(len(seats)))
		seats[i].at = center
		if len(seats) > 1 {
			seats[i].at = scene.Point{X: center.X - reach.X*cos, Y: center.Y - reach.Y*sin}
		}
	}
}

func (s *sketch) links(seats []seat) {
	ink, _ := s.colors()
	for i, a := range seats {
		for _, b := range seats[:i] {
			p := picture.Paint{Stroke: picture.Edge, Width: min(1.5, 4.5/float64(len(seats)))}
			switch mark := s.fault.mark; {
			case !a.affected || b.affected && mark != down || mark == odd || mark == churn:
			case mark == slowLinks:
				p.Stroke, p.Width, p.Dashed = ink, 2*p.Width, true
			case b.affected:
				continue
			default:
				p.Width, p.Dashed = p.Width/2, true
			}
			s.Line(a.at.X, a.at.Y, b.at.X, b.at.Y, p)
		}
	}
}

// seat draws a member, with its name on the outer side of the ring.
func (s *sketch) seat(m seat, radius float64, isUpper bool) {
	const minRadiusForWord = 20
	ink, ground := s.colors()
	p, outward := picture.Paint{Fill: picture.Panel, Stroke: picture.Leader, Width: 2}, radius+12
	if isUpper {
		outward = -outward
	}
	if m.affected && s.fault.mark == down {
		p = picture.Paint{Fill: picture.Soft, Stroke: ink, Dashed: true}
	} else if m.affected && s.fault.mark != slowLinks || s.fault.mark == churn {
		p = picture.Paint{Fill: ground, Stroke: ink, Width: 2}
	}
	if m.affected && s.finding.Cause.Index() == diagnose.LearnerStuck { // The Cluster view draws learners as squares.
		s.Box(scene.Rect{X: m.at.X - radius, Y: m.at.Y - radius, W: 2 * radius, H: 2 * radius}, radius/4, p)
	} else {
		s.Circle(m.at.X, m.at.Y, radius, p)
	}

	inside := picture.Strong.Centered()
	switch {
	case m.affected && s.fault.mark == down:
		s.Cross(m.at.X, m.at.Y)
	case m.name != "" && inside.Width(m.name) < 2*radius-8:
		s.Write(m.at.X, m.at.Y, m.name, inside)
		m.name = ""
	case radius > minRadiusForWord:
		s.Write(m.at.X, m.at.Y, "etcd", picture.Note.Centered())
	}
	if m.name != "" {
		s.WriteIn(m.at.X, m.at.Y+outward, min(120, 4.6*radius), m.name, picture.Tick.In(picture.Ink).Centered())
	}
}

// footnote says under the ring whether the members that are left are a quorum, or that their number is a guess.
func (s *sketch) footnote(running, members int, y float64) {
	id := s.finding.Cause.Index()
	need, style := members/2+1, picture.Note.Centered()
	x, top, width := s.Size.W/2, y-10, s.Size.W-16
	switch {
	case members != s.cluster.Size && s.cluster.Size <= 1:
		y = s.Paragraph(x, top, width,
			tr.T("Drawn with %d members. The input does not say how many there are.", members), style)
	case !s.finding.Likely && (id == diagnose.QuorumLost || id == diagnose.MemberDown):
		y = s.Paragraph(x, top, width,
			tr.T("That would leave %d of %d. A quorum is %d.", running, members, need), style)
	case id == diagnose.QuorumLost:
		y = s.Paragraph(x, top, width,
			tr.T("At most %d of %d running. A quorum is %d.", running, members, need), style.In(picture.Bad).Heavy())
	case id == diagnose.MemberDown:
		y = s.Paragraph(x, top, width,
			tr.T("%d of %d down. A quorum is %d.", members-running, members, need), style)
	default:
		y -= 20
	}
	s.Reach(y - 6)
}
