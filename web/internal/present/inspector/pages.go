package inspector

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

const (
	cellPitch, cellSide = 14, 11
	rowsPerBand         = 2 // a band is what one click zooms in on
)

// span is some consecutive pages.
type span struct{ first, end int64 }

// pageGrid is a span, laid out in cells that each stand for the same number of pages.
type pageGrid struct {
	span
	columns, rows, perCell int64
}

func ceilDiv(a, b int64) int64 { return (a + b - 1) / b }

func (s *Session) pageGrid() pageGrid {
	g := pageGrid{span: s.spans[len(s.spans)-1], columns: max(int64(s.Width/cellPitch), 8), rows: 10}
	if s.Width < twoColumns {
		g.rows = 16
	}
	g.perCell = max(ceilDiv(g.end-g.first, g.columns*g.rows), 1)
	g.rows = ceilDiv(g.end-g.first, g.columns*g.perCell)
	return g
}

func (g pageGrid) band(i int64) span {
	pages := rowsPerBand * g.columns * g.perCell
	return span{g.first + i*pages, min(g.first+(i+1)*pages, g.end)}
}

// zoomPages zooms in on a band, or out for a negative number.
func (s *Session) zoomPages(band int) {
	if g := s.pageGrid(); band < 0 {
		s.spans = s.spans[:max(len(s.spans)-1, 1)]
	} else if b := g.band(int64(band)); b.first < b.end && g.perCell > 1 {
		s.spans = append(s.spans, b)
	}
}

// count returns how many pages of a span are of each kind. Those that are cut off count as damaged.
func (s *Session) count(of span) (counts [snapshot.PageKinds]int64) {
	present := int64(len(s.db.Pages))
	pages := s.db.Pages[min(of.first, present):min(of.end, present)]
	for _, kind := range pages {
		counts[kind]++
	}
	counts[snapshot.DamagedPage] += of.end - of.first - int64(len(pages))
	return counts
}

// pageMap fills each cell from the top, in proportion to the kinds of its pages.
func (s *Session) pageMap(g pageGrid) (picture, legend h.Node) {
	var paths [snapshot.PageKinds]strings.Builder
	var outlines strings.Builder
	for cell, first := int64(0), g.first; first < g.end; cell, first = cell+1, first+g.perCell {
		of := span{first, min(first+g.perCell, g.end)}
		x, y := cell%g.columns*cellPitch, float64(cell/g.columns*cellPitch)
		for kind, count := range s.count(of) {
			if count == 0 {
				continue
			}
			height := cellSide * float64(count) / float64(of.end-of.first)
			_, _ = fmt.Fprintf(&paths[kind], "M%d %.1fh%dv%.1fH%[1]dz", x, y, cellSide, height)
			if snapshot.Page(kind) == snapshot.FreePage {
				_, _ = fmt.Fprintf(&outlines, "M%d.5 %.1fh%dv%[3]dh-%[3]dz", x, y+0.5, cellSide-1)
			}
			y += height
		}
	}
	classes := [...]string{"free", "overhead", "history", "current", "damaged"}
	names := [...]string{tr.T("free"), tr.T("tree and metadata"), tr.T("only history"), tr.T("with current values"),
		tr.T("damaged or missing")}
	if s.db.Incomplete {
		names[snapshot.FreePage] = tr.T("free or unreachable")
	}
	const gap = cellPitch - cellSide
	picture = h.El("svg", h.Decorative(),
		h.Attr("viewBox", fmt.Sprint("0 0 ", g.columns*cellPitch-gap, " ", g.rows*cellPitch-gap)))
	legend = h.El("ul", h.Class("snap-legend"))
	for kind, count := range s.count(g.span) {
		picture.With(widget.Line("is-"+classes[kind], paths[kind].String()),
			h.If(kind == 0, widget.Line("outline", outlines.String())))
		if count > 0 {
			legend.Kids = h.List(swatch(classes[kind], tr.Grouped(count)+" "+names[kind]), legend.Kids)
		}
	}
	legend.Kids = h.List(h.El("li", tr.T("Pages:")), legend.Kids)
	return picture, legend
}

func (s *Session) pages() h.Node {
	g := s.pageGrid()
	picture, legend := s.pageMap(g)
	grid := h.El("div", h.Class("snap-grid"), picture)
	for i := int64(0); g.perCell > 1 && i*rowsPerBand < g.rows; i++ {
		label := tr.T("Zoom in on pages %s to %s", tr.Grouped(g.band(i).first), tr.Grouped(g.band(i).end-1))
		row := 100 / float64(g.rows)
		grid.Add(button(do("pages", i), h.Label(label), h.Title(label), style("top:%.2f%%;height:%.2f%%",
			row*float64(i*rowsPerBand), row*float64(min(rowsPerBand, g.rows-i*rowsPerBand)))))
	}
	size := tr.Number(fmt.Sprint(float64(s.db.PageSize)/1024, " KiB"))
	explanation := h.List(tr.T("Each square is one page of %s.", size))
	if g.perCell > 1 {
		explanation = h.List(tr.T("Each square is %s pages of %s. Select a part to zoom in.", tr.Grouped(g.perCell), size))
	}
	if len(s.spans) > 1 {
		explanation = h.List(tr.T("Pages %s to %s.", tr.Grouped(g.first), tr.Grouped(g.end-1)), " ", explanation, " ",
			button(do("pages", -1), h.Class("link"), tr.T("Zoom out")))
	} else if s.db.Space.Free > 0 {
		explanation = h.List(tr.T("etcd reuses free pages, but the file never shrinks by itself."), " ", explanation)
	}
	return section("snap-pages", tr.T("The file, page by page"), "",
		h.El("div", h.Class("snap-caption"), widget.Note(explanation), legend), grid)
}
