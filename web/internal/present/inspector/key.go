package inspector

import (
	"cmp"
	"fmt"
	"path"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/keys"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/recipes"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/scene"
)

// panelWidth is the width of the panel's content on a wide page, as in the style sheet.
const panelWidth = 600

// openKey is the key in the side panel.
type openKey struct {
	*snapshot.Key
	versions      []snapshot.Version
	chosen, first int // the version that is shown, and the first one in the picture
	revealed      bool
}

// open shows a key's last value, which for a deleted key is the one before its tombstone.
func (s *Session) open(k *snapshot.Key) Effect {
	versions := s.db.Versions(k)
	s.key = &openKey{Key: k, versions: versions, chosen: len(versions) - 1}
	if k.Deleted {
		s.key.chosen = max(s.key.chosen-1, 0)
	}
	return Effect{Focus: panelTitle}
}

func (s *Session) save() Effect {
	r, err := s.db.Value(s.key.Key, s.key.versions[s.key.chosen])
	if err != nil { // The panel runs into the same error, and shows it.
		return Effect{}
	}
	name := strings.Map(func(c rune) rune {
		if c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' {
			return c
		}
		return '-'
	}, path.Base(s.key.Name))
	return Effect{FileName: fmt.Sprintf("rev%d-%.80s.bin", r.Revision, name), File: r.Value}
}

func (s *Session) keyPanel() []h.Node {
	k := s.key
	head := h.List(h.If(s.results != nil, button(h.Key("back"), do("back", ""), h.Class("link"),
		"‹ ", tr.T("Back to the list"))), panelHead(keyName(object.Label(k.Name))))
	history, record, err := s.history()
	if err != nil {
		return h.List(head, h.El("p", h.Class("bad"), h.Role("alert"),
			tr.T("Couldn't read %s: %s.", object.EscapeText(s.name), tr.Error(err))))
	}
	summary := tr.N(k.Revisions, "%s stored revision takes %s.", "%s stored revisions take %s.",
		tr.Grouped(int64(k.Revisions)), tr.Size(k.StoredBytes))
	if k.Deleted {
		summary += " " + tr.T("The key was deleted at revision %d.", k.Revision)
	}
	warning := h.If(s.db.Damage != nil, h.El("p", h.Class("bad"),
		tr.T("The file is damaged, so this value may be wrong, or may not be the key's latest.")))
	return h.List(head, widget.Note(summary), warning, history, s.value(record))
}

// history draws the versions around the chosen one as the Keys view does, and returns the chosen one.
func (s *Session) history() (_ h.Node, chosen snapshot.Record, _ error) {
	const gutter, minColumn = 80, 84
	k, width := s.key, min(s.Width, panelWidth)
	column := max(picture.Tick.Width(text.Decimal(k.Revision))+16, minColumn)
	shown := min(max(int((width-gutter)/column), 2), len(k.versions))

	// The window moves only as far as it must to show the chosen version and its neighbors.
	k.first = min(max(k.first, k.chosen-shown+2), max(k.chosen-1, 0), len(k.versions)-shown)
	row := keys.Row{Key: tr.T("value"), Exact: k.Name}
	for i := k.first; i < k.first+shown; i++ {
		r, err := s.db.Value(k.Key, k.versions[i])
		if err != nil {
			return h.Node{}, r, err
		} else if i == k.chosen {
			chosen = r
		}
		v := keys.Version{Revision: r.Revision, Deleted: r.Deleted, Value: tr.Size(int64(len(r.Value)))}
		if i+1 < len(k.versions) {
			v.Until = k.versions[i+1].Revision
		}
		row.Versions = append(row.Versions, v)
	}

	c := picture.NewFigure(nil, scene.Size{W: width}, nil, picture.Figure{})
	c.Area = scene.Rect{W: width}
	keys.DrawAlone(c, row, chosen.Revision)
	drawing, i := h.El("div", widget.Picture(&c.Picture)), k.first
	for _, spot := range c.Spots {
		if _, isVersion := spot.Action.(action.Explain); isVersion {
			drawing.Add(button(h.Key(spot.ID), do("version", i), h.Label(spot.Label), h.State("aria-current", i == k.chosen),
				style("left:%.2f%%;width:%.2f%%", 100*spot.Box.X/width, 100*spot.Box.W/width)))
			i++
		}
	}
	slider := h.El("label", h.Class("note"), tr.T("oldest"), widget.Range(k.chosen, len(k.versions)-1,
		h.Label(tr.T("Revision")), h.Attr("aria-valuetext", text.Decimal(chosen.Revision))), tr.T("newest"))
	return h.El("div", h.Key("history"), h.Class("snap-history"), drawing, h.If(shown < len(k.versions), slider)),
		chosen, nil
}

func (s *Session) value(r snapshot.Record) h.Node {
	v, fields := advice.Show(r, s.key.revealed), h.El("dl", h.Attr("translate", "no"))
	for _, f := range v.Fields {
		fields.Add(h.El("div", h.El("dt", f.Name), h.El("dd", f.Value)))
	}
	reveal := tr.T("Show the Secret")
	if s.key.revealed {
		reveal = tr.T("Hide the Secret")
	}
	n := h.El("div", h.Key("value"), h.Class("snap-value"), h.El("div", h.Class("row"),
		h.El("h4", h.Class("grow"), tr.T("Revision %d", r.Revision)),
		h.If(v.IsSecret, button(h.Key("reveal"), do("reveal", ""), h.Class("small"), reveal)),
		h.If(!r.Deleted, button(h.Key("save"), do("save", ""), h.Class("small"), tr.T("Save the bytes")))), fields)
	for _, note := range v.Notes {
		n.Add(widget.Note(prose(note)))
	}
	if v.NeedsAuger { // The last note is about it.
		n.Kids[len(n.Kids)-1].With(" ", recipes.NewTab(advice.Auger, tr.T("Get auger")))
	}
	for i, b := range v.Blocks {
		id, name := fmt.Sprint("snapshot-value-", i), cmp.Or(b.Name, tr.T("value"))
		// The parser would drop a line break that came straight after <pre>.
		n.With(h.El("div", h.Class("row"), h.El("h5", h.Class("grow"), name),
			h.If(b.IsExact, recipes.CopyButton(id, name))),
			h.El("pre", h.ID(id), h.TabStop(true), h.Attr("translate", "no"), h.El("span", b.Value)))
	}
	return n
}
