package disk

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// A small file is almost all overhead, because even an empty database takes several pages. A map of its bytes says
// nothing, so the view shows the revisions in it instead.
const (
	smallFile = 128 << 10
	mostTiles = 60
)

// Tile is one stored revision of a key.
type Tile struct {
	Revision         int64
	Key, Value       string
	Current, Deleted bool
}

// readTiles returns the newest revisions if the file is small and mostly overhead, and otherwise nil.
func (m *Model) readTiles(s *mvcc.Store) (tiles []Tile) {
	if m.scale() > smallFile || m.scale() >= m.Quota || m.parts()[overheadPart].bytes < m.Usage.Current+m.Usage.History {
		return nil
	}
	changes, replaced := slices.Collect(s.Changes(0)), map[string]bool{}
	for _, change := range slices.Backward(changes[max(len(changes)-mostTiles, 0):]) {
		kv := change.KV
		tiles = append(tiles, Tile{Revision: change.Revision.Main, Key: readings.LastSegment(kv.Key),
			Value: readings.Value(kv.Value), Current: !change.Deleted && !replaced[kv.Key], Deleted: change.Deleted})
		replaced[kv.Key] = true
	}
	slices.Reverse(tiles)
	return tiles
}

// drawTiles draws the newest revisions that fit a box, and a note below it. Old ones leave a whole row at a time.
func (m *Model) drawTiles(c *picture.Canvas, box scene.Rect) {
	const leastWidth, leastHeight, mostHeight, gap = 86, 41, 58, 5
	columns, rows := max(int(box.W/leastWidth), 1), max(int(box.H/leastHeight), 1)
	width, height := (box.W+gap)/float64(columns), min(box.H/float64(rows), mostHeight)
	rows = min(rows, mostTiles/columns)
	hidden := max((m.Stored+columns-1)/columns-rows, 0) * columns
	shown := m.Tiles[len(m.Tiles)-(m.Stored-hidden):]

	for i := range columns * rows {
		tile := scene.Rect{X: box.X + float64(i%columns)*width, Y: box.Y + float64(i/columns)*height, W: width - gap,
			H: height - gap}
		c.BeginAt("tile "+strconv.Itoa(hidden+i), tile.X, tile.Y)
		if i < len(shown) {
			shown[i].draw(c, tile)
		} else {
			c.Box(tile, 6, picture.Paint{Fill: picture.Soft})
		}
	}

	count := tr.N(m.Stored, "The file holds %d key version.", "The file holds %d key versions.", m.Stored)
	if hidden > 0 {
		count = tr.T("The newest %d of %d key versions.", len(shown), m.Stored)
	}
	c.Begin("tiles")
	c.WriteFirst(box.X, box.Y+float64(rows)*height+8, box.W, picture.Small,
		count+" "+tr.T("A put or delete adds one for each key."), count)
}

func (t *Tile) draw(c *picture.Canvas, box scene.Rect) {
	fill, ink, label := picture.History, picture.Ink, t.Key+"="+t.Value
	switch {
	case t.Current:
		fill, ink = picture.Data, picture.OnData
	case t.Deleted:
		label = "del " + t.Key
	}
	x, y, style := box.X+box.W/2, box.Y+box.H/2, picture.Small.In(ink).Centered()
	c.Box(box, 6, picture.Paint{Fill: fill})
	c.WriteIn(x, y-7.5, box.W-4, label, style.Heavy())
	c.WriteIn(x, y+7.5, box.W-4, tr.T("rev %d", t.Revision), style)
}
