package cluster

import (
	"math"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

// The simulator's stage is divided by its size and by the number of machines, never by what is happening. So the
// members stay where they are during faults, and the log makes up for a stage that gets a little lower or taller.

const (
	minWideStage        = 620
	minHeightForHeading = 480
	minHeightForSliders = 340
	legendHeight        = 16

	// maxSpareHeight is how much the stage may grow before the members spread out. On a phone, it changes by a line or
	// two with the story below it.
	maxSpareHeight = 64
)

// restingHeight returns the height of the stage that the network is laid out for. That is still the previous one while
// a form or the console takes a part of the stage, unless they would hide a machine.
func (m *Model) restingHeight(c *picture.Canvas) float64 {
	p := c.Previous
	if p == nil || p.Network == nil || p.Size.W != c.Size.W || p.RestingHeight == 0 || c.Frame.Story.Presenting {
		return c.Size.H
	}
	if c.Size.H > p.RestingHeight+maxSpareHeight || p.Network.Bottom() > c.Size.H {
		return c.Size.H
	}
	if c.Size.W < minWideStage { // A phone has so little height that the log comes first.
		hidesRows := m.stackedHeight(c, p.RestingHeight)+m.leastLog() > c.Size.H
		couldShowThem := m.leastNetwork(c)+m.leastLog() <= c.Size.H
		if hidesRows && couldShowThem {
			return c.Size.H
		}
	}
	return p.RestingHeight
}

func isWide(width, height float64) bool { return width >= minWideStage && width > 1.2*height }

// divideWide returns the boxes of the network and of the log beside it, and draws the rule between them.
func (m *Model) divideWide(c *picture.Canvas) (network, log scene.Rect) {
	size := c.Size
	share := min(max(0.52, 630/size.W), 0.62)
	if len(c.Frame.Servers) > 0 || len(c.Frame.Members) > 5 {
		share = max(share, 0.56)
	}
	network = scene.Rect{W: size.W * share, H: c.RestingHeight}
	left := network.W + c.Area.X*0.75
	c.Line(network.W, c.Area.Y, network.W, size.H-c.Area.Y, picture.Paint{Stroke: picture.Rule, Width: 1})
	top := c.Area.Y
	if c.RestingHeight != size.H && !c.IsNarrow() { // The canvas's margin depends on its present height.
		top = picture.TopMargin(c.RestingHeight)
	}
	log = picture.Below(scene.Rect{X: left, Y: c.Area.Y, W: c.Area.X + c.Area.W - left, H: c.Area.H}, top)

	// The count of acknowledgments wraps beside its dots in a narrow log.
	const countWidth, dotWidth, mostLines = 380, 17, 4
	lines := min(math.Ceil(countWidth/max(log.W-dotWidth*float64(m.Voters+1), 1)), mostLines)
	log.H -= (lines - 1) * picture.Note.LineHeight()
	return network, log
}

// divideStacked returns the boxes of the network and of the log below it. On a phone, the log's box ends with its last
// row, and one has to scroll to what follows.
func (m *Model) divideStacked(c *picture.Canvas) (network, log scene.Rect) {
	network = scene.Rect{W: c.Size.W, H: m.stackedHeight(c, c.RestingHeight)}
	log = scene.Rect{X: c.Area.X, Y: network.H, W: c.Area.W, H: c.Size.H - network.H}
	if m.isCramped(c, c.RestingHeight) {
		return network, log
	}
	log.H = max(log.H-m.belowLog(), min(m.roomyLog(c.RestingHeight), log.H))
	return network, log
}

// stackedHeight returns the height of the network above the log, on a stage of some height.
func (m *Model) stackedHeight(c *picture.Canvas, stage float64) float64 {
	if !m.isCramped(c, stage) {
		return stage - m.roomyLog(stage) - m.belowLog()
	}
	const slack = 28 // that the log can give up before a member has to move
	const spare = 40 // beyond the least height. With more, a form would hide the lowest member.
	height := min(stage-m.leastLog()-slack, m.leastNetwork(c)+spare)
	return max(height, min(m.leastNetwork(c), stage))
}

// isCramped reports whether a stage is too low for everything.
func (m *Model) isCramped(c *picture.Canvas, stage float64) bool {
	return stage < m.roomyNetwork(c)+m.roomyLog(stage)+m.belowLog()
}

const serversHeight = 70

func (m *Model) roomyNetwork(c *picture.Canvas) float64 {
	height := 230 + 12*float64(len(m.Rows))
	if len(c.Frame.Servers) > 0 {
		height += serversHeight
	}
	return height
}

func (m *Model) leastNetwork(c *picture.Canvas) float64 {
	const forFive, perFurtherMember = 204, 14
	height := forFive + perFurtherMember*float64(max(len(m.Rows)-5, 0))
	if len(c.Frame.Servers) > 0 {
		height += serversHeight
	}
	return height
}

func (m *Model) roomyLog(stage float64) float64 {
	rows := float64(len(m.Rows))
	return min(rows*50, max(rows*leastRow, 0.16*stage)) + logMargins
}

// leastLog is the height in which every row can be seen, also when a partition has three sides.
func (m *Model) leastLog() float64 { return denseHead + float64(len(m.Rows))*denseRow + 2*denseSideGap }

// belowLog is the height that the sliders need beyond the log's own margin, which they overlap.
func (m *Model) belowLog() float64 {
	if m.Tuning == nil {
		return 10
	}
	return slidersHeight - 24
}
