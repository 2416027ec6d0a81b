package sequence

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// laneTitle names a lane by the role that it has at the bottom of the window, or now if that is earlier.
func (s *sheet) laneTitle(lane *wire.Lane) string {
	title := lane.Name
	if strings.HasPrefix(title, "c") {
		return tr.T("client %s", title)
	}
	for _, state := range lane.States {
		if s.y(state.From) <= s.bottom && state.From <= s.Now {
			title = lane.Name + " · " + state.Role.Text()
		}
	}
	if s.box.W < 480 {
		return strings.Replace(title, " ·", "", 1)
	}
	return title
}

// drawLane draws a member's lane thick while it leads.
func (s *sheet) drawLane(i int) {
	lane, x := &s.Lanes[i], s.x[i]
	s.Begin("lane " + lane.Name)
	s.Line(x, s.top, x, s.bottom, picture.Paint{Stroke: picture.Edge})
	pitch := s.box.W - timesWidth
	if len(s.Lanes) > 1 {
		pitch /= float64(len(s.Lanes))
	}
	if pitch >= 22 || i%2 == 0 {
		style := picture.Strong.Sized(min(max(pitch/3, 12), 15)).Centered()
		if s.box.W < 480 {
			style = style.Sized(12)
		}
		if s.isFolded(lane.Name) || s.box.W < 480 && strings.HasPrefix(lane.Name, "c") ||
			!s.WriteFirst(x, s.top-16, s.pitch-4, style, s.Named(s.laneTitle(lane))) {
			s.Write(x, s.top-16, lane.Name, style)
		}
	}
	if s.live && pitch >= foldedWidth {
		label := tr.T("Hide the messages of %s", lane.Name)
		if s.isFolded(lane.Name) {
			label = tr.T("Show the messages of %s", lane.Name)
		}
		head := scene.Rect{X: x - foldedWidth/2, Y: s.top - 29, W: foldedWidth, H: 26}
		s.ClickableMachine(lane.Name, "lane "+lane.Name, head, label, action.Adjust{Setting: toggleLane, Text: lane.Name})
	}
	for k, state := range lane.States {
		from, to := s.clipped(s.y(state.From)), s.bottom
		if k+1 < len(lane.States) {
			to = s.clipped(s.y(lane.States[k+1].From))
		}
		if to <= from {
			continue
		}
		paint := picture.Paint{Stroke: picture.Edge, Width: 2}
		switch state.Role {
		case wire.RoleLeader:
			paint = picture.Paint{Stroke: picture.Leader, Width: 8}
		case wire.RoleDown, wire.RolePaused:
			paint = picture.Paint{Stroke: picture.Bad, Width: 4, Dashed: true}
		}
		s.Line(x, from, x, to, paint)
		if state.Term > 0 && (k == 0 && s.zero == 0 || k > 0 && state.Term != lane.States[k-1].Term) &&
			!s.isFolded(lane.Name) {
			label := tr.T("term %d", state.Term)
			if box, free := s.reserve(x+10, from+10, picture.Small.Width(label)); free &&
				!slices.ContainsFunc(s.lines, func(l line) bool { return l.crosses(box) }) {
				s.Write(x+10, from+10, label, picture.Small.Haloed())
			}
		}
	}
}

// cutOff is the members that a partition has separated from its largest side.
type cutOff struct {
	Members []string
	Since   int64
}

func cutOffIn(w *world.World) (c cutOff) {
	if len(w.Network().Sides()) == 0 {
		return c
	}
	largest := inspect.Connected(w)
	for i, m := range w.Members() {
		h := sim.Member(i + 1)
		if m.Up() && !m.Paused() &&
			!slices.ContainsFunc(largest, func(to sim.Host) bool { return inspect.Linked(w, h, to) }) {
			c.Members = append(c.Members, h.String())
		}
	}
	for _, done := range w.Commanded() {
		if _, is := done.Command.(script.Split); is {
			c.Since = int64(done.At)
		}
	}
	return c
}

func (s *sheet) drawLanes() {
	label, style := tr.T("cut off"), picture.Small.In(picture.Bad).Heavy().Centered()
	tags := s.shadeCutOff(style.Width(label) + 8)
	for i := range s.Lanes {
		s.drawLane(i)
	}
	for i, tag := range tags {
		s.Begin("cut off " + strconv.Itoa(i))
		s.Box(tag, 0, picture.Paint{Fill: picture.BadSoft})
		s.Write(tag.X+tag.W/2, tag.Y+tag.H/2, label, style)
	}
}

// shadeCutOff shades those members' lanes from the start of the partition, and returns where they can be labeled.
func (s *sheet) shadeCutOff(labelWidth float64) (tags []scene.Rect) {
	top := s.clipped(s.y(s.cutOff.Since))
	if len(s.cutOff.Members) == 0 || top == s.bottom {
		return nil
	}
	s.Begin("cut off")
	for i := 0; i < len(s.Lanes); i++ {
		first := i
		for i < len(s.Lanes) && slices.Contains(s.cutOff.Members, s.Lanes[i].Name) && !s.isFolded(s.Lanes[i].Name) {
			i++
		}
		if i == first {
			continue
		}
		margin := min(s.pitch/2, 60)
		band := scene.Rect{X: s.x[first] - margin, Y: top, W: s.x[i-1] - s.x[first] + 2*margin, H: s.bottom - top}
		s.Box(band, 8, picture.Paint{Fill: picture.BadSoft})
		for y := top + band.H/2; y < s.bottom; y += 8 {
			tag := scene.Rect{X: band.X + (band.W-labelWidth)/2, Y: y - 10, W: labelWidth, H: 20}
			if s.isFree(tag) && !slices.ContainsFunc(s.lines, func(l line) bool { return l.crosses(tag) }) {
				s.labels, tags = append(s.labels, tag), append(tags, tag)
				break
			}
		}
	}
	return tags
}
