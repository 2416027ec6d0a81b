package certificates

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	mapShare    = 0.55 // of the width, beside the checks
	maxMapWidth = 780  // of the map alone, beyond which its lines would be too long to follow
	columnGap   = 28
	partGap     = 14
)

// look is how a state is drawn.
type look struct {
	color  picture.Color
	dashed bool
	label  string
}

var looks = [...]look{
	Closed:    {picture.Edge, true, tr.Mark("not connected")},
	Mended:    {picture.Edge, true, tr.Mark("failed earlier")},
	Open:      {picture.Good, false, tr.Mark("accepted")},
	Succeeded: {picture.Good, false, tr.Mark("accepted")},
	AtRisk:    {picture.Slow, false, tr.Mark("open, but would fail to reconnect")},
	Failed:    {picture.Bad, true, tr.Mark("rejected")},
}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	usesTLS := func(member Member) bool { return member.Server.File+member.Peer.File != "" }
	if len(m.Connections) == 0 && !slices.ContainsFunc(m.Members, usesTLS) {
		invite(c)
		return
	}
	m.caption(c)
	c.Text = c.Caption.Text
	if !m.hidesChecks(c) {
		c.Text += " " + m.Detail.text()
	}
	c.Controls = m.controls(c.Frame)

	switch {
	case c.Has("checks"):
		c.Reach(m.Detail.draw(c, c.Area))
	case c.Has("map"):
		c.Reach(m.drawMap(c, c.Area, 0))
	case m.hidesChecks(c):
		box := m.introduce(c, c.Area)
		margin := max(box.W-maxMapWidth, 0) / 2
		box.X, box.W = box.X+margin, box.W-2*margin
		c.Reach(m.drawMap(c, box, box.H))
	case m.hidesMap(c):
		c.Reach(m.Detail.draw(c, m.introduce(c, c.Area)))
	case c.Size.W <= picture.Narrow && !(c.Fits() && c.Size.W >= picture.NarrowFigure):
		bottom := m.drawMap(c, m.introduce(c, c.Area), 0)
		c.Reach(m.Detail.draw(c, picture.Below(c.Area, bottom+partGap)))
	default:
		left, right := picture.Columns(c.Area, mapShare, columnGap)
		c.Reach(m.Detail.draw(c, right))
		left = m.introduce(c, left)
		if c.Figure != nil {
			left.H = 0
		}
		c.Reach(m.drawMap(c, left, left.H))
	}
}

// isGuided reports whether the view illustrates a text, which may name any of the checks.
func isGuided(c *picture.Canvas) bool { return c.Figure != nil || c.Frame.Lesson.ID != "" }

func (m *Model) hidesChecks(c *picture.Canvas) bool { return !m.ShowsChecks && !isGuided(c) }

// hidesMap reports whether the checks replace the map, because below it they would be out of sight.
func (m *Model) hidesMap(c *picture.Canvas) bool {
	return m.ShowsChecks && !isGuided(c) && c.Size.W <= picture.Narrow
}

func (m *Model) introduce(c *picture.Canvas, box scene.Rect) scene.Rect {
	if isGuided(c) && c.Tight {
		return box
	}
	if isGuided(c) {
		return c.Introduce(box, tr.T("Certificates"), tr.T("They are checked only when a connection is made."))
	}

	button := action.Control{Label: tr.T("Show checks"), Action: action.Adjust{Setting: showChecks}}
	if m.ShowsChecks {
		button = action.Control{Label: tr.T("Hide checks"), Action: action.Adjust{Setting: hideChecks}}
	}
	explanation := tr.T("When a connection is made, each end checks the other's certificate.")
	if c.Tight {
		explanation = ""
	}
	return c.HeadingWithButton(box, tr.T("TLS connections"), explanation, button)
}

func invite(c *picture.Canvas) {
	explanation := tr.T("This run does not check certificates. On kubeadm's nodes, every connection to etcd needs two.")
	if c.Frame.Run.Hosts != "" {
		explanation = tr.T("No member uses TLS. Make certificates with issue-cert, openssl or cfssl, " +
			"and start etcd with https URLs.")
	}
	c.Invitation(c.Area, tr.T("No certificates"), explanation, startKubeadm())
	c.Controls = []action.Control{startKubeadm()}
}

func (m *Model) caption(c *picture.Canvas) {
	switch {
	case m.Worst >= AtRisk:
		c.Say(m.Rejection.Line())
	case m.HasHandshakes:
		c.Say(topic.NoRejections())
	default:
		c.Say(topic.NoHandshakes())
	}
	if m.Worst != AtRisk && len(m.Connections) > 0 && !m.hidesMap(c) {
		c.Hint(tr.T("Click a connection to see its checks."))
	}
}

// text is the detail for a screen reader.
func (d *Detail) text() (text string) {
	outcomes := map[State]string{Open: tr.T("accepted"), Failed: tr.T("rejected")}
	if d.Today != "" {
		text = d.Today + ". "
	}
	for _, card := range d.Cards {
		text += card.Title + ": " + card.File + ". " + card.Note
		for _, row := range card.Rows {
			text += row.Label + ": " + row.Text + " (" + cmp.Or(outcomes[row.State], tr.T("not reached")) + "). "
		}
	}
	return text
}

// drawBadge draws the sign of a state, so that color is never the only signal.
func drawBadge(c *picture.Canvas, at scene.Point, radius float64, state State) {
	stroke := func(coordinates ...float64) (line []scene.Point) {
		for xy := range slices.Chunk(coordinates, 2) {
			line = append(line, scene.Point{X: at.X + xy[0]*radius, Y: at.Y + xy[1]*radius})
		}
		return line
	}
	disc := picture.Paint{Fill: looks[state].color}
	pen := picture.Paint{Stroke: picture.Panel, Width: max(radius/5, 1.5), Round: true}
	if state < AtRisk {
		disc = picture.Paint{Fill: picture.Panel, Stroke: looks[state].color}
		pen.Stroke = looks[state].color
	}

	c.Circle(at.X, at.Y, radius, disc)
	switch state {
	case Open, Succeeded:
		c.Lines(pen, stroke(-0.42, 0.03, -0.12, 0.35, 0.42, -0.3))
	case AtRisk:
		c.Lines(pen, stroke(0, -0.5, 0, 0.1), stroke(0, 0.48, 0, 0.52))
	case Failed, Mended:
		c.Lines(pen, stroke(-0.36, -0.36, 0.36, 0.36), stroke(-0.36, 0.36, 0.36, -0.36))
	default:
		c.Lines(pen, stroke(-0.36, 0, 0.36, 0))
	}
}
