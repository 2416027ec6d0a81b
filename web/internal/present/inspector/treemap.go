package inspector

import (
	"cmp"
	"fmt"
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	mostTiles     = 200
	leastTileArea = 1300 // square pixels, so that a finger can hit it
	treemapHeight = 350  // the style sheet stretches it to the height of the other column
	tabbableTiles = 12   // the keyboard reaches the others through the list of keys
)

// level is what the treemap shows at one zoom.
type level struct {
	all     snapshot.Group
	groups  []snapshot.Group
	skipped int        // how many larger groups with the same prefix are left out
	tiles   []tile     // as they were last drawn
	from    scene.Rect // the tile that it grows out of
}

// tile is a group, or the sum of those that are too small to draw. Its box is in percent.
type tile struct {
	snapshot.Group
	isRest bool
	box    scene.Rect
}

func (s *Session) level() *level { return s.levels[len(s.levels)-1] }

func (s *Session) newLevel(prefix string, skipped int) *level {
	all, groups := s.db.Split(prefix, skipped+mostTiles)
	for _, g := range groups[:skipped] {
		all.Remove(g)
	}
	return &level{all: all, groups: groups[skipped:], skipped: skipped, from: scene.Rect{W: 100, H: 100}}
}

func (s *Session) zoom(t tile) Effect {
	l, skipped := s.level(), 0
	switch {
	case t.isRest && len(l.tiles) == 1:
		return s.Do("list")
	case t.isRest:
		skipped = l.skipped + len(l.tiles) - 1
	case t.Keys == 1:
		return s.Do(fmt.Sprint("key ", t.Heaviest.ID))
	}
	s.levels = append(s.levels, s.newLevel(t.Prefix, skipped))
	s.level().from = t.box
	return Effect{Focus: ".snap-crumbs"}
}

func (l *level) layOut(size scene.Size) {
	var weights []float64
	rest := tile{Group: l.all, isRest: true}
	l.tiles = nil
	for _, g := range l.groups {
		tooSmall := float64(g.Stored)*size.W*size.H < leastTileArea*float64(l.all.Stored)
		if g.Stored == 0 || tooSmall && g.Keys < rest.Keys { // A small group that is all that is left keeps its name.
			break
		}
		l.tiles, weights = append(l.tiles, tile{Group: g}), append(weights, float64(g.Stored))
		rest.Remove(g)
	}
	if rest.Keys > 0 {
		l.tiles, weights = append(l.tiles, rest), append(weights, max(float64(rest.Stored), 1))
	}
	size.W /= 2 // Wide tiles have more room for their names than square ones.
	for i, r := range squarify(scene.Rect{W: size.W, H: size.H}, weights) {
		l.tiles[i].box = scene.Rect{X: 100 * r.X / size.W, Y: 100 * r.Y / size.H, W: 100 * r.W / size.W,
			H: 100 * r.H / size.H}
	}
}

// nameWithin returns what a name adds to a prefix.
func (s *Session) nameWithin(prefix, name string) string {
	added := name[len(prefix):]
	if prefix == "" && s.db.Kubernetes {
		added = s.db.Short(name)
		switch added {
		case "minions/":
			return "nodes (minions)"
		case "services/specs/":
			return "services"
		}
	}
	return object.Label(cmp.Or(strings.TrimSuffix(added, "/"), name))
}

func (s *Session) treemap() any {
	l, size := s.level(), scene.Size{W: s.Width, H: treemapHeight}
	if s.Width >= twoColumns {
		size.W *= leftShare
	}
	l.layOut(size)
	if l.tiles == nil {
		return nil
	}
	tiles := h.El("div", h.Key(fmt.Sprint(len(s.levels))), style("--from:translate(%.1f%%,%.1f%%) scale(%.3f,%.3f)",
		l.from.X, l.from.Y, l.from.W/100, l.from.H/100))
	tiles.Unique = true
	for i := range l.tiles {
		tiles.With(s.tile(i, size))
	}
	explanation := tr.T("Area is the size of the values. Select a tile to zoom in.")
	if s.db.CountsNames() {
		explanation = tr.T("Area is the size of the key names and values. Select a tile to zoom in.")
	}
	if s.report.ID == "leases" {
		explanation = tr.T("Only the keys, without the leases.") + " " + explanation
	}
	return section("snap-contents", tr.T("What is in it"), "",
		h.El("div", h.Class("snap-caption"), h.El("p", h.Class("note"), explanation), h.El("ul", h.Class("snap-legend"),
			swatch("current", tr.T("current")), swatch("history", tr.T("history")))),
		h.El("div", h.Class("snap-treemap"), tiles), s.crumbs())
}

func (s *Session) crumbs() h.Node {
	crumbs := h.El("div", h.Class("snap-crumbs"), h.TabStop(false), h.Role("group"), h.Label(tr.T("Zoom level")))
	for i, l := range s.levels {
		name := cmp.Or(object.Label(l.all.Prefix), tr.T("All keys"))
		if l.skipped > 0 {
			name = tr.T("the rest")
		} else if i > 0 {
			name = s.nameWithin(s.levels[i-1].all.Prefix, l.all.Prefix)
		}
		if l != s.level() {
			crumbs.With(button(do("level", i), h.Class("link"), name), h.El("span", h.Decorative(), "›"))
			continue
		}
		crumbs.With(h.El("b", name), h.El("span", h.Class("grow"), tr.Size(l.all.Stored), " · ", keysIn(l.all)))
		if last := len(l.tiles) - 1; last > 0 && l.tiles[last].isRest { // Its tile may be a sliver.
			crumbs.Add(button(do("zoom", last), h.Class("link"), tr.T("Zoom in on the rest")))
		}
	}
	crumbs.With(h.If(s.level().skipped == 0, button(do("list", ""), h.Class("link"), tr.T("List the keys"))))
	return crumbs
}

func keysIn(g snapshot.Group) string {
	if g.Keys == g.Live {
		return keyCount(g.Live)
	}
	return tr.T("%s and %s deleted", keyCount(g.Live), tr.Grouped(int64(g.Keys-g.Live)))
}

var tileFont = textsize.Font{Size: 12, Bold: true}

// tile draws history above current values, and puts the label on the taller of the two.
func (s *Session) tile(i int, size scene.Size) []h.Node {
	// What a tile shows depends on the size of the part that has the label, in pixels.
	const (
		minLabelWidth, minLabelHeight = 40, 20
		minTwoLineHeight              = 36
		minLargeWidth, minLargeHeight = 150, 60
		minCalloutSide                = 200
	)

	l := s.level()
	t, name := l.tiles[i], tr.T("the rest")
	if !t.isRest {
		name = s.nameWithin(l.all.Prefix, t.Prefix)
	} else if i == 0 {
		name = tr.T("%s, too small to draw one by one", keyCount(t.Keys))
	}

	history := float64(t.Stored-t.Current) / float64(max(t.Stored, 1))
	width, height := t.box.W*size.W/100, t.box.H*size.H/100*max(history, 1-history)
	isLarge, short := width > minLargeWidth && height > minLargeHeight, name
	if !isLarge && tileFont.Width(name) > width-10 {
		short = path.Base(name)
	}
	if t.Keys == 1 && !isLarge { // Neighboring objects differ at the ends of their names.
		short = tileFont.FitEnd(short, width-10)
	}
	squeeze := h.If(!isLarge && tileFont.Width(short) > width-8, h.Class("tight"))
	count := h.If(isLarge && t.Keys > 1 && len(l.tiles) > 1, " · "+keysIn(t.Group))
	label := h.If(width > minLabelWidth && height > minLabelHeight, h.List(h.El("b", squeeze, short),
		h.If(height > minTwoLineHeight, h.El("small", tr.Size(t.Stored), count))))
	about := tr.T("%s: %s current, %s history, %s", name, tr.Size(t.Current), tr.Size(t.Stored-t.Current),
		keysIn(t.Group))
	nodes := h.List(button(do("zoom", i), h.Class("snap-tile"), h.Flag("data-large", isLarge), h.Title(about),
		h.If(label == nil, h.Label(about)), h.TabStop(i < tabbableTiles),
		style("left:%.3f%%;top:%.3f%%;width:%.3f%%;height:%.3f%%", t.box.X, t.box.Y, t.box.W, t.box.H),
		h.El("span", h.Class("is-history"), style("height:%.2f%%", 100*history), h.If(history > 0.5, label)),
		h.El("span", h.Class("is-current"), style("height:%.2f%%", 100-100*history), h.If(history <= 0.5, label))))

	roomy := width > minCalloutSide && height > minCalloutSide
	if k := t.Heaviest; !t.isRest && 3*k.StoredBytes > l.all.Stored && roomy { // One key is over a third of the level.
		nodes = append(nodes, s.callout(t, k))
	}
	return nodes
}

// callout names a key that makes up much of the picture.
func (s *Session) callout(t tile, k *snapshot.Key) h.Node {
	name := s.nameWithin(s.level().all.Prefix, k.Name)
	if t.Only == nil {
		name = s.nameWithin(t.Prefix, k.Name)
	}
	return button(do("key", k.ID), h.Class("snap-callout"),
		style("left:%.2f%%;top:%.2f%%;max-width:%.2f%%", t.box.X+t.box.W/2, t.box.Y+t.box.H/2, 0.92*t.box.W),
		h.If(t.Keys > 1, h.El("small", tr.T("%s of this is one key", advice.Percent(k.StoredBytes, t.Stored)))),
		keyName(name), h.El("span", describeRevisions(k)))
}

// describeRevisions counts a key's values and deletions, which add up to its stored revisions.
func describeRevisions(k *snapshot.Key) string {
	count := int64(k.Revisions - k.Tombstones)
	size := tr.Size(k.StoredBytes / max(count, 1))
	values := tr.N(count, "%s value of %s", "%s values of about %s", tr.Grouped(count), size)
	if k.Tombstones == 0 {
		return values
	}
	return tr.N(k.Tombstones, "%s and %s deletion", "%s and %s deletions", values, tr.Grouped(int64(k.Tombstones)))
}
