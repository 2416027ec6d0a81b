package inspector

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// stripParts is how many marks fit into the strip that shows when a key was written.
const stripParts = 40

// listed is a key with its last field manager, which has to be read from the file.
type listed struct {
	*snapshot.Key
	manager string
}

func (s *Session) list(keys []*snapshot.Key) (list []listed) {
	for _, k := range keys {
		list = append(list, listed{k, object.Label(s.db.Latest(k).Manager)})
	}
	return list
}

// keyName shows an escaped name, which wraps after its slashes.
func keyName(name string) h.Node {
	n := h.El("code", h.Class("snap-name"), h.Attr("translate", "no"))
	for part := range strings.SplitAfterSeq(name, "/") {
		n.Add(h.El("span", part))
	}
	return n
}

func (s *Session) keyRow(verb string, k listed, number string, chart any) h.Node {
	name, note := k.Name, ""
	if s.db.Kubernetes {
		name = s.db.Short(name)
	}
	if k.Deleted {
		note = tr.T("deleted")
	} else if k.manager != "" {
		note = tr.T("last written by “%s”", strings.ReplaceAll(k.manager, " or ", "” / “"))
	}
	return button(do(verb, k.ID), h.Class("snap-key"), h.Flag("data-subject", k.Key == s.report.Subject),
		h.Title(object.Label(k.Name)), h.El("span", keyName(object.Label(name)), " ", h.El("small", note)),
		h.El("b", number), chart)
}

func (s *Session) mostWritten() any {
	if s.written == nil {
		return nil
	}
	most := 1
	for _, counts := range s.activity {
		for _, count := range counts {
			most = max(most, count)
		}
	}
	var rows []h.Node
	for i, k := range s.written {
		var marks strings.Builder
		for part, count := range s.activity[i] {
			if height := max(100*count/most, 10); count > 0 {
				_, _ = fmt.Fprintf(&marks, "M%d 100v-%dh15v%dz", 1000*part/stripParts, height, height)
			}
		}
		rows = append(rows, s.keyRow("key", k, tr.Grouped(int64(k.Revisions)),
			h.If(s.db.Revision > s.db.CompactRevision, widget.Chart(widget.Line("is-current", marks.String())))))
	}
	explanation := tr.T("Stored revisions.")
	if s.db.Revision > s.db.CompactRevision {
		explanation = tr.T("Stored revisions, and when they were written, from revision %s to %s.",
			tr.Grouped(max(s.db.CompactRevision, 1)), tr.Grouped(s.db.Revision))
	}
	return section("snap-written", tr.T("Most written keys"), explanation, rows)
}

// sizeChart draws a key's current value and its history, on a scale that ends at most.
func sizeChart(current, history, most int64) h.Node {
	middle, end := 1000*current/max(most, 1), 1000*(current+history)/max(most, 1)
	return widget.Chart(widget.Line("is-history", fmt.Sprintf("M0 30H%dv45H0z", end)),
		widget.Line("is-current", fmt.Sprintf("M0 30H%dv45H0z", middle)))
}

func (s *Session) largestValues() any {
	var rows []h.Node
	for _, k := range s.largest {
		size := int64(k.Bytes)
		rows = append(rows, s.keyRow("key", k, tr.Size(size), sizeChart(size, 0, int64(s.largest[0].Bytes))))
	}
	return h.If(rows != nil, section("snap-largest", tr.T("Largest values"), tr.T("Current values only."), rows))
}
