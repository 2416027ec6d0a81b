package sketch

import (
	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const margin = 16

// yardsticks has, by rule, what its duration measures and what that takes at most in a healthy cluster, in µs.
var yardsticks = map[string]struct {
	name    string
	healthy int64
}{
	"slow-fdatasync":      {tr.Mark("Slowest fsync"), 10_000},
	"slow-fsync":          {tr.Mark("fsync in your query"), 10_000},
	"slow-writes":         {tr.Mark("Slowest write"), 100_000},
	"slow-small-requests": {tr.Mark("Slowest request"), 100_000},
	"large-reads":         {tr.Mark("Slowest read"), 100_000},
	"clock-drift":         {tr.Mark("Largest difference"), 1_000_000},
}

// measure adds the best duration in the evidence beside a healthy one, on the same scale.
func (s *sketch) measure() {
	for _, e := range s.finding.Evidence {
		yardstick := yardsticks[e.Rule.ID]
		if e.Worst <= yardstick.healthy || yardstick.healthy == 0 {
			continue
		}
		top, left := s.Size.H+10, 0.0
		names := [...]string{tr.Lookup(yardstick.name), tr.T("Healthy: under")}
		for _, name := range names {
			left = max(left, margin+picture.Note.Width(name)+10)
		}
		s.Line(margin, top-8, s.Size.W-margin, top-8, picture.Paint{Stroke: picture.Rule, Width: 1})
		for i, value := range [...]int64{e.Worst, yardstick.healthy} {
			y, color := top+12+24*float64(i), [...]picture.Color{picture.Slow, picture.Good}[i]
			width := max(2, (s.Size.W-left-margin-60)*float64(value)/float64(e.Worst))
			s.Write(margin, y, names[i], picture.Note)
			s.Box(scene.Rect{X: left, Y: y - 7, W: width, H: 14}, 3, picture.Paint{Fill: color})
			s.Write(left+width+8, y, tr.Span(value), picture.Strong.In(color))
		}
		s.Reach(top + 42)
		return
	}
}

// file draws the database file against its quota. Without sizes it shows only the cause's shape.
func file(s *sketch) {
	var space diagnose.Space
	for _, e := range s.finding.Evidence {
		if space.Size == 0 {
			space = e.Space
		}
	}
	isFull, known := s.finding.Cause.Index() == diagnose.NoSpace, space.Size > 0
	if !known && isFull {
		space = diagnose.Space{Size: 1, Quota: 1}
	} else if !known {
		space = diagnose.Space{Size: 5, InUse: 2}
	}
	sized := func(name string, bytes int64) string {
		if known {
			return name + " " + tr.Size(bytes)
		}
		return name
	}
	scale := (s.Size.W - 2*margin) / float64(max(space.Size, space.Quota))
	bar := scene.Rect{X: margin, Y: 44, W: scale * float64(space.Size), H: 46}
	s.Write(margin, 24, sized(tr.T("Database file"), space.Size), picture.Strong)
	if space.InUse > 0 {
		s.pages(bar, float64(space.InUse)/float64(space.Size))
		s.Write(margin, 106, sized(tr.T("in use"), space.InUse), picture.Strong.In(picture.DataInk))
		free := sized(tr.T("free pages"), space.Size-space.InUse)
		s.Write(max(bar.X+bar.W, 230), 106, free, picture.Note.Right())
		s.Write(max(bar.X+bar.W, 230), 124, tr.T("They count toward the quota."), picture.Note.Right())
		s.Reach(128)
	} else {
		s.Box(bar, 6, picture.Paint{Fill: picture.Data})
		s.Write(margin, 106, tr.T("current values, history and free pages"), picture.Note)
	}
	if space.Quota > 0 {
		x := margin + scale*float64(space.Quota)
		s.Line(x, 34, x, 98, picture.Paint{Stroke: picture.Bad, Width: 3, Round: true})
		s.Write(max(x, 300), 24, sized(tr.T("quota"), space.Quota), picture.Strong.In(picture.Bad).Right())
	}
	s.Reach(116)
}

// pages draws a file of which a share is in use. Compaction frees pages wherever they are, so used and free runs
// alternate. Only the share is measured, and the positions are an illustration.
func (s *sketch) pages(file scene.Rect, share float64) {
	// Each run has these percentages of the used pages and of the free ones.
	runs := [...]struct{ used, free float64 }{{14, 12}, {6, 16}, {18, 7}, {8, 11}, {12, 18}, {5, 9}, {21, 9}, {16, 18}}
	usedWidth := file.W * min(share, 1)
	freeWidth := file.W - usedWidth

	s.Box(file, 0, picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data})
	box := file
	for _, run := range runs {
		box.W = usedWidth * run.used / 100
		s.Box(box, 0, picture.Paint{Fill: picture.Data})
		box.X += box.W + freeWidth*run.free/100
	}
}

// history draws a row of revisions, and a client that asks for one that is gone.
func history(s *sketch) {
	const cells, gone, asked = 12, 7, 2
	step := (s.Size.W - 2*margin) / cells
	for i := range cells {
		p := picture.Paint{Fill: picture.History}
		if i < gone {
			p = picture.Paint{Stroke: picture.Edge, Dashed: true}
		} else if i == cells-1 {
			p.Fill = picture.Data
		}
		s.Box(scene.Rect{X: margin + step*float64(i) + 2, Y: 58, W: step - 4, H: 36}, 5, p)
	}
	x := margin + step*(asked+0.5)
	s.Line(x, 34, x, 70, picture.Paint{Stroke: picture.Bad, Width: 2})
	s.Cross(x, 76)
	s.Write(x-12, 22, tr.T("the client asks for this"), picture.Strong.In(picture.Bad))
	s.Write(margin+2, 110, tr.Lookup(s.fault.label), picture.Note)
	s.Write(s.Size.W-margin-2, 110, tr.T("kept, up to now"), picture.Strong.In(picture.DataInk).Right())
	s.Reach(120)
}

// lease draws a lease over time: renewed for a while, and then not.
func lease(s *sketch) {
	const y = 66
	width := s.Size.W - 2*margin
	last, end := margin+width*0.39, margin+width*0.76
	s.Box(scene.Rect{X: margin, Y: y - 14, W: end - margin, H: 28}, 6, picture.Paint{Fill: picture.DataSoft,
		Stroke: picture.Data})
	s.Box(scene.Rect{X: end, Y: y - 14, W: margin + width - end, H: 28}, 6, picture.Paint{Stroke: picture.Edge,
		Dashed: true})
	for i := range 4 {
		s.Circle(last-float64(i)*width*0.115, y, 6, picture.Paint{Fill: picture.Good})
	}
	s.Cross(end, y)
	s.Write(margin, 32, tr.T("renewals"), picture.Strong.In(picture.Good))
	s.arrow(last, end, y+28, picture.Paint{Stroke: picture.Slow})
	s.Write((last+end)/2, y+46, tr.T("none for a whole TTL"), picture.Strong.In(picture.Slow).Centered())
	s.Write(margin+width, 32, tr.T("lease and keys deleted"), picture.Strong.In(picture.Bad).Right())
	s.Reach(y + 56)
}
