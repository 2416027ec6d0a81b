package inspector

import (
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

var labelFont = textsize.Font{Size: 14, Bold: true}

func swatch(class, label string) h.Node { return h.El("li", h.El("i", h.Class("is-"+class)), label) }

// bar divides the database into its parts, and shows below it, on the same scale, what a cleanup would leave. A part
// that has no room for its label is named in the legend.
func (s *Session) bar() h.Node {
	space, quota := s.db.Space, advice.DefaultQuota(s.db)
	scale, nearQuota := space.Database, 2*space.Database > quota
	if nearQuota {
		scale = max(scale, quota)
	}
	share := func(bytes int64) float64 { return float64(bytes) / float64(scale) }
	width := func(bytes int64) any { return style("width:%.3f%%", 100*share(bytes)) }
	bar, legend := h.El("div", h.Class("snap-bar")), h.El("ul", h.Class("snap-legend"))
	overhead := tr.T("key names and partly filled pages")
	if 2*s.db.LeaseBytes > space.Overhead {
		overhead = tr.T("mostly leases")
	}
	for _, part := range []struct {
		class, name, note string
		bytes             int64
	}{
		{"current", tr.T("current values"), "", space.Current},
		{"history", tr.T("history"), tr.T("compaction frees it"), space.History},
		{"overhead", tr.T("overhead"), overhead, space.Overhead},
		{"free", tr.T("free pages"), tr.T("defragmentation returns them"), space.Free},
		{"damaged", tr.T("missing, unreadable or free"), "", space.Unreadable},
	} {
		if part.bytes <= 0 {
			continue
		}
		size := tr.Size(part.bytes)
		whole, label := part.name+" "+size, ""
		if part.note != "" {
			whole += ": " + part.note
		}
		for _, longer := range []string{size, part.name + " " + size, whole} {
			if labelFont.Width(longer)+20 < share(part.bytes)*s.Width {
				label = longer
			}
		}
		bar.Add(h.El("div", h.Class("is-"+part.class), width(part.bytes), h.Title(whole),
			h.If(label != whole, h.Decorative()), label))
		legend.With(h.If(label != whole, swatch(part.class, whole)))
	}
	if at := share(quota); nearQuota {
		bar.Add(h.El("span", h.Class("snap-quota"), style("left:%.2f%%", 100*at),
			h.El("span", style("translate:%.0f%%", -100*at), tr.T("default quota, %d GiB", quota>>30))))
	}
	return h.El("div", h.Class("snap-space"), h.Flag("data-quota", nearQuota), bar, h.El("div", h.Class("snap-after"),
		h.If(space.Compacted > 0 && s.report.FreesSpace(), h.List(h.El("i", width(min(space.Compacted, scale))),
			h.El("b", tr.T("about %s after compacting and defragmenting", tr.Size(space.Compacted))))), legend))
}
