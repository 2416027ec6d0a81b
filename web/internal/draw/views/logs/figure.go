package logs

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Configure implements viewdef.Configurable. A figure can name a member and ask for warnings. A line must contain any
// other word.
func (m *Model) Configure(option string) bool {
	switch n := inspect.MemberNumber(option); {
	case n > 0:
		m.Member = n
	case option == "warnings":
		m.Warnings = true
	default:
		m.words = append(m.words, option)
	}
	return true
}

func (m *Model) passes(line *etcd.LogLine) bool {
	return (!m.Warnings || line.Kind.Level() > etcd.LogInfo) &&
		!slices.ContainsFunc(m.words, func(word string) bool { return !strings.Contains(line.Message+line.Fields, word) })
}

const figureRows = 4

// drawFigure draws the latest lines whole, and each kind of line once.
func (m *Model) drawFigure(c *picture.Canvas) {
	var rows []Row
	for _, row := range slices.Backward(m.Rows) {
		same := func(r Row) bool { return r.Kind == row.Kind && (len(m.words) == 0 || r.Member == row.Member) }
		if len(rows) < figureRows && !slices.ContainsFunc(rows, same) {
			rows = append(rows, row)
		}
	}
	box, y := c.Area, c.Area.Y
	if len(rows) == 0 {
		y = c.Paragraph(box.X, y+8, box.W, tr.T("No such line has been logged."), picture.Note)
	}
	for i, row := range slices.Backward(rows) {
		level, x := row.Kind.Level(), box.X+10
		c.Begin("row " + strconv.Itoa(i))
		head := tr.Clock(row.At) + "  " + m.name(row) + "  " + level.String()
		message, detail := row.Message, row.Detail
		if c.Fits() { // A lesson's text calls members by name. A figure quotes the line as etcd wrote it.
			message, detail = m.withNames(message), m.withNames(detail)
		}
		bottom := c.Preformatted(x, y+6, box.W-20, head, picture.Tick.In(ink(level)))
		bottom = c.Preformatted(x, bottom, box.W-20, message, mono.Heavy())
		bottom = c.Preformatted(x, bottom, box.W-20, detail, picture.Tick) + 6
		paint := picture.Paint{Fill: picture.Panel, Stroke: picture.Rule, Width: 1}
		if level > etcd.LogInfo {
			paint = picture.Paint{Fill: picture.BadSoft}
		}
		c.Begin("card " + strconv.Itoa(i))
		c.Box(scene.Rect{X: box.X, Y: y, W: box.W, H: bottom - y}, 7, paint)
		c.Shapes[len(c.Shapes)-1].Layer, y = scene.LayerLinks, bottom+6 // behind the text
	}
	c.Reach(y - 6)
}
