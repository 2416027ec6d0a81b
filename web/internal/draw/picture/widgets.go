package picture

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Heading draws a title and an explanation at the top of a box, and returns the rest of the box.
func (c *Canvas) Heading(box scene.Rect, title, explanation string) scene.Rect {
	c.Begin("heading " + title)
	c.WriteIn(box.X, box.Y+9, box.W, title, Title)
	if c.Figure != nil {
		explanation = ""
	}
	bottom := c.Paragraph(box.X, box.Y+20, box.W, explanation, Note)
	return Below(box, bottom+12)
}

// Below returns the part of a box below y.
func Below(box scene.Rect, y float64) scene.Rect {
	return scene.Rect{X: box.X, Y: y, W: box.W, H: box.Y + box.H - y}
}

// Columns divides a box into two, side by side. The left one gets a share of the width.
func Columns(box scene.Rect, share, gap float64) (left, right scene.Rect) {
	left, right = box, box
	left.W = (box.W - gap) * share
	right.X, right.W = box.X+left.W+gap, box.W-gap-left.W
	return left, right
}

// Clickable makes an area do something when it is clicked.
func (c *Canvas) Clickable(id string, box scene.Rect, label string, do action.Action) {
	c.Spots = append(c.Spots, Spot{ID: id, Box: box, Label: label, Action: do})
}

// ClickableMachine is Clickable for an area that stands for a member, an API server or a client.
func (c *Canvas) ClickableMachine(name, id string, box scene.Rect, label string, do action.Action) {
	c.Spots = append(c.Spots, Spot{ID: id, Box: box, Label: label, Action: do, Machine: name})
}

// PillHeight is the height of a pill.
const PillHeight = 26

const pillTextSize = 12.5

// PillWidth returns the width of the pill for a text.
func PillWidth(text string) float64 { return Strong.Sized(pillTextSize).Width(text) + 22 }

// Pill draws a short text on a rounded background, with its left end at x and its middle at y.
func (c *Canvas) Pill(x, y float64, text string, p Paint, ink Color) scene.Rect {
	box := scene.Rect{X: x, Y: y - PillHeight/2, W: PillWidth(text), H: PillHeight}
	c.Box(box, PillHeight/2, p)
	c.Write(x+box.W/2, y, text, Strong.Sized(pillTextSize).In(ink).Centered())
	return box
}

// Choices draws a row of pills of which one is chosen, wrapping if necessary, and returns where it ends.
func (c *Canvas) Choices(id string, box scene.Rect, chosen int, choices []action.Control) float64 {
	const pillGap = 8
	x, y := box.X, box.Y+PillHeight/2
	for i, choice := range choices {
		label := c.namedIn(box.W-PillWidth(""), choice.Label, Strong)
		if x > box.X && x+PillWidth(label) > box.X+box.W { // The first pill of a row never wraps.
			x, y = box.X, y+PillHeight+pillGap
		}
		p, ink := Paint{Fill: Panel, Stroke: Edge, Width: 1}, Ink
		if i == chosen {
			p, ink = Paint{Fill: Ink}, Panel
		}
		name := id + " " + strconv.Itoa(i)
		c.Begin(name)
		pill := c.Pill(x, y, label, p, ink)
		c.Clickable(name, pill, choice.Label, choice.Action)
		x += pill.W + pillGap
	}
	return y + PillHeight/2
}

// Invitation fills a box that has nothing to show yet: it explains the subject and offers an example.
func (c *Canvas) Invitation(box scene.Rect, title, explanation string, example action.Control) {
	const maxTextWidth = 480
	width, middle := min(box.W, maxTextWidth), box.X+box.W/2
	head, body := Title.Sized(20).Centered(), Body.Sized(15).In(Muted).Centered()
	height := float64(len(head.Wrap(title, width)))*head.LineHeight() +
		float64(len(body.Wrap(explanation, width)))*body.LineHeight() + 72
	c.Begin("invitation")
	c.Text = title + ". " + explanation
	if c.Figure != nil {
		c.Reach(c.Paragraph(middle, box.Y+24, width, explanation, body) + 24)
		return
	}
	y := c.Paragraph(middle, box.Y+max((box.H-height)*0.42, 0), width, title, head)
	y = c.Paragraph(middle, y+10, width, explanation, body)
	label := Strong.Sized(15).In(OnData).Centered()
	button := scene.Rect{Y: y + 20, W: min(label.Width(example.Label)+40, box.W), H: 42}
	button.X = middle - button.W/2
	c.Box(button, 9, Paint{Fill: Data})
	c.WriteIn(middle, button.Y+button.H/2, button.W-12, example.Label, label)
	c.Clickable("example", button, example.Label, example.Action)
	c.Reach(button.Y + button.H)
}

// Count draws one dot per member with the first `have` filled, and a bar after the `need`th. It returns its width.
func (c *Canvas) Count(x, y float64, have, need, of int) float64 {
	const step = 17
	left := x
	for i := range of {
		p := Paint{Fill: Panel, Stroke: Edge}
		if i < have {
			p = Paint{Fill: Good, Stroke: Good}
		}
		c.Circle(x+6, y, 6, p)
		x += step
		if i+1 == need && need < of {
			c.Line(x-1, y-10, x-1, y+10, Paint{Stroke: Ink})
			x += 4
		}
	}
	return x - left
}

// Cross draws the sign of a failure.
func (c *Canvas) Cross(x, y float64) {
	c.Circle(x, y, 10, Paint{Fill: Bad})
	c.Lines(Paint{Stroke: Panel, Width: 2, Round: true},
		[]scene.Point{{X: x - 4, Y: y - 4}, {X: x + 4, Y: y + 4}}, []scene.Point{{X: x - 4, Y: y + 4}, {X: x + 4, Y: y - 4}})
}

// Term returns the tint of a Raft term.
func Term(term uint64) Color { return Color(scene.TermFill(term)) }

// Member draws a member as a circle with its name. Only the leader is filled.
func (c *Canvas) Member(x, y, radius float64, name string, role wire.Role) {
	c.WideMember(x, y, radius, 0, name, role)
}

// Capsule draws a circle that is stretched to the right by an extra width.
func (c *Canvas) Capsule(x, y, radius, extra float64, p Paint) {
	if extra == 0 {
		c.Circle(x, y, radius, p)
		return
	}
	c.Box(scene.Rect{X: x - radius, Y: y - radius, W: 2*radius + extra, H: 2 * radius}, radius, p)
}

// WideMember is Member as a Capsule, for a view that has left NameRoom.
func (c *Canvas) WideMember(x, y, radius, extra float64, name string, role wire.Role) {
	paint, ink := Paint{Fill: Panel, Stroke: Leader, Width: 2}, Ink
	switch role {
	case wire.RoleLeader:
		paint.Fill, ink = Leader, OnLeader
	case wire.RoleDown, wire.RolePaused:
		paint, ink = Paint{Fill: Soft, Stroke: Bad, Dashed: true}, Muted
		if c.awaits(name) {
			paint.Stroke = Edge
		}
	default:
	}
	c.Capsule(x, y, radius, extra, paint)
	c.Write(x+extra/2, y, name, Strong.Sized(min(max(radius*0.7, 12), 15)).In(ink).Centered())
}

// awaits reports whether a member is down only because the user has yet to start it by hand.
func (c *Canvas) awaits(name string) bool {
	return c.Frame != nil && c.Frame.Run.Hosts != "" &&
		slices.ContainsFunc(c.Frame.Members, func(m wire.Member) bool { return m.Name == name && m.Standing.Outside() })
}
