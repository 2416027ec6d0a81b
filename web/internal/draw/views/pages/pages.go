// Package pages is a diagram of the pages of a real database file, at several moments of its life.
//
// The simulator counts pages but does not place them, so these were recorded from etcd by test/pagemap.
package pages

import (
	_ "embed"
	"math"
	"strings"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the pages diagram.
var View = viewdef.View{ID: "pages", Diagram: true, Recorded: true, Pace: viewdef.Brisk,
	New: func() viewdef.Model { return &Model{pages: moment("created")} }}

// recorded has a paragraph for each moment: its name, and then a letter for each page.
//
//go:embed recorded.txt
var recorded string

const (
	pageSize = 4096
	keys     = 120 // at every moment
)

func moment(name string) string {
	text := strings.ReplaceAll(recorded, "\r\n", "\n")
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		if pages, found := strings.CutPrefix(paragraph, name+"\n"); found {
			return strings.ReplaceAll(pages, "\n", "")
		}
	}
	return ""
}

// Model is the file at one moment.
type Model struct{ name, pages string }

// Configure implements viewdef.Configurable. The option names the moment.
func (m *Model) Configure(option string) bool {
	m.name, m.pages = option, moment(option)
	return m.pages != ""
}

// Project implements viewdef.Model. Nothing comes from the run.
func (m *Model) Project(*run.Run, view.Lens) {}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	const height = 200.0
	most := len(moment("reused")) // The file never shrinks before it is defragmented.
	columns := int(math.Ceil(math.Sqrt(float64(most) * c.Area.W / height)))
	pitch, top := c.Area.W/float64(columns), c.Area.Y+28
	size := tr.Size(int64(len(m.pages)) * pageSize)
	c.Text = tr.T("%d keys in %d pages, %s", keys, len(m.pages), size)
	c.Begin("title")
	c.Write(c.Area.X, c.Area.Y+8, "member/snap/db", picture.Code.Heavy())
	c.WriteFirst(c.Area.X+c.Area.W, c.Area.Y+8, c.Area.W-124, picture.Strong.Right(), c.Text,
		tr.T("%d keys, %s", keys, size))
	bottom := top + pitch*float64((most+columns-1)/columns)
	x, y := c.Area.X, bottom+32
	for _, kind := range []struct {
		letter, name string
		paint        picture.Paint
	}{
		{"c", tr.T("current or mixed"), picture.Paint{Fill: picture.Data}},
		{"h", tr.T("history only"), picture.Paint{Fill: picture.History}},
		{"t", tr.T("overhead"), picture.Paint{Fill: picture.Edge}},
		{".", tr.T("free"), picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1}},
	} {
		if x+160 > c.Size.W {
			x, y = c.Area.X, y+22
		}
		squares := [][]scene.Point{square(x, y-6, 12)}
		for i := range len(m.pages) {
			if m.pages[i] == kind.letter[0] {
				squares = append(squares, square(c.Area.X+pitch*float64(i%columns), top+pitch*float64(i/columns), 0.8*pitch))
			}
		}
		count := kind.name + ": " + tr.N(len(squares)-1, "%d page", "%d pages", len(squares)-1)
		c.Begin("pages " + kind.letter)
		c.Lines(kind.paint, squares...)
		c.WriteFirst(x+18, y, 154, picture.Small, count, kind.name+": "+tr.Grouped(int64(len(squares)-1)))
		x, c.Text = x+172, c.Text+"; "+count
	}
	c.Hint(m.legend())
	c.Reach(y + 8)
	if before := len(moment("grown")); m.name == "compacted" {
		c.Begin("added")
		for i := before; i < len(m.pages); i += columns - i%columns {
			c.Box(scene.Rect{X: c.Area.X + pitch*(float64(i%columns)-0.1), Y: top + pitch*(float64(i/columns)-0.1),
				W: pitch * float64(min(columns-i%columns, len(m.pages)-i)), H: pitch}, 2,
				picture.Paint{Stroke: picture.Ink, Width: 2})
		}
		c.WriteIn(c.Area.X, bottom+9, c.Area.W, "↑ "+tr.T("%d pages added before the old ones were freed",
			len(m.pages)-before), picture.Strong.Sized(12))
	} else if m.name == "defragmented" {
		c.Begin("packed")
		c.WriteIn(c.Area.X, top+pitch*float64(len(m.pages)/columns+1)+12, c.Area.W,
			"↑ "+tr.T("the same keys and history, packed tightly"), picture.Strong.Sized(12))
	}
}

func square(x, y, side float64) []scene.Point {
	return []scene.Point{{X: x, Y: y}, {X: x + side, Y: y}, {X: x + side, Y: y + side}, {X: x, Y: y + side}}
}

// legend describes the recording, which is the same in every run.
func (m *Model) legend() string {
	if m.name == "compacted" {
		return tr.T("The last pages are new: compaction had to copy the surviving values before it could " +
			"free their old pages.")
	}
	return tr.T("Each square is a 4 KiB page of a real etcd 3.7 database, in the order of the file.")
}
