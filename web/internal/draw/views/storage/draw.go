package storage

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	const panelHead = 32 // the height of a panel's title
	memory := scene.Rect{X: c.Area.X, Y: c.Area.Y + 66, W: c.Area.W, H: 106}
	disk := scene.Rect{X: c.Area.X, Y: memory.Y + memory.H + 12, W: c.Area.W, H: 176}
	m.drawRow(c, c.Area.Y-8, tr.T("What the client was told"), atClient)

	paint := picture.Paint{Fill: picture.Panel, Stroke: picture.Leader}
	panel(c, disk, tr.T("Disk"), tr.T("survives a power failure"), paint)
	paint.Stroke = picture.Edge
	if !m.up {
		paint = picture.Paint{Stroke: picture.Bad, Dashed: true}
	}
	panel(c, memory, tr.T("Memory"), tr.T("needs power"), paint)
	if m.up {
		m.drawRow(c, memory.Y+panelHead, tr.T("Applied, and visible to reads"), m.inMemory)
	} else {
		words := tr.T("power lost")
		if m.unstarted {
			words = tr.T("not started")
		}
		c.Pill((c.Size.W-picture.PillWidth(words))/2, memory.Y+66, words, picture.Paint{Fill: picture.Bad}, picture.Panel)
	}
	m.drawRow(c, disk.Y+panelHead, tr.T("Log (%s)", "member/wal"), m.inWAL)
	m.drawRow(c, disk.Y+102, tr.T("Database (%s)", "member/snap/db"), m.inDatabase)

	c.Say(topic.Persisted(sim.Member(1), m.synced, m.saved).Plain())
	c.Text = c.Caption.Text
	c.Reach(disk.Y + disk.H)
}

func panel(c *picture.Canvas, box scene.Rect, title, note string, paint picture.Paint) {
	c.Begin("panel " + title)
	c.Box(box, 12, paint)
	c.Write(box.X+10, box.Y+18, title, picture.Title)
	c.Write(box.X+20+picture.Title.Width(title), box.Y+18.5, note, picture.Note)
}

// cell is how a write is drawn. The zero value is a write that is not there.
type cell struct {
	paint picture.Paint
	ink   picture.Color
	note  string
}

func filled(color picture.Color, note string) cell {
	return cell{picture.Paint{Fill: color}, picture.Panel, note}
}

func dashed(color picture.Color, note string) cell {
	return cell{picture.Paint{Stroke: color, Dashed: true}, color, note}
}

func atClient(w *write) cell {
	switch w.outcome {
	case client.Acknowledged:
		return cell{picture.Paint{Fill: picture.GoodSoft}, picture.Good, tr.T("OK")}
	case client.Waiting:
		return dashed(picture.Muted, tr.T("waiting"))
	}
	return cell{picture.Paint{Fill: picture.BadSoft}, picture.Bad, tr.T("error")}
}

func (m *Model) inMemory(w *write) cell {
	switch {
	case w.index == 0 || w.index > m.applied:
		return cell{}
	case m.replayFrom < w.index && w.index <= m.replayTo:
		return filled(picture.Good, tr.T("replayed"))
	}
	return filled(picture.Data, "")
}

func (m *Model) inWAL(w *write) cell {
	switch {
	case w.index > m.synced:
		return dashed(picture.Disk, tr.T("writing"))
	case w.index > 0:
		return filled(picture.Disk, tr.T("synced"))
	case w.outcome == client.Indeterminate:
		return dashed(picture.Bad, tr.T("lost"))
	}
	return cell{}
}

func (m *Model) inDatabase(w *write) cell {
	switch {
	case w.index == 0 || w.index > m.synced:
		return cell{}
	case w.index <= m.saved:
		return cell{picture.Paint{Fill: picture.DataSoft}, picture.Ink, tr.T("saved")}
	}
	if m.up {
		return dashed(picture.Muted, tr.T("not yet"))
	}
	return dashed(picture.Muted, tr.T("missing"))
}

func (m *Model) drawRow(c *picture.Canvas, top float64, title string, at func(*write) cell) {
	left, step := c.Area.X+8, (c.Area.W-13)/columns
	c.Begin("row " + title)
	c.Write(left+2, top+9, title, picture.Small)
	for i := range m.writes {
		w := &m.writes[i]
		x, box := at(w), scene.Rect{X: left + float64(i)*step, Y: top + 21, W: step - 3, H: 42}
		if x.ink == "" {
			continue
		}
		value, style, y := readings.Value(w.Value), picture.Strong.In(x.ink).Centered(), box.Y+box.H/2
		c.BeginAt(title+" "+strconv.Itoa(i), box.X, box.Y)
		c.Box(box, 7, x.paint)
		if x.note != "" {
			c.WriteIn(box.X+box.W/2, y+9, box.W, x.note, picture.Small.In(x.ink).Centered())
			y -= 8
		}
		c.WriteFirst(box.X+box.W/2, y, box.W-8, style, readings.Key(w.Key)+"="+value, style.Fit(value, box.W-8))
	}
}
