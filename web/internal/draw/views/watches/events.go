package watches

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	minEventWidth    = 100.0 // of a card, with the gap between two
	usualEventWidth  = 165
	maxEventWidth    = 200
	eventGap         = 8
	eventHeight      = 44
	maxEventOverhang = 100 // how far a card may reach beyond the left end of the axis
)

var (
	cardTitle = picture.Strong.Sized(12).In(picture.Watch)
	cardText  = picture.Code.Sized(12)
)

// cardLines returns the text of an event's card. In a document, a Kubernetes event names the etcd event behind it.
func (m *Model) cardLines(h *chart, e inspect.Event) (title, what string) {
	if h.Figure != nil && !h.Fits() && m.Recipient == "" {
		source := "PUT"
		if e.Type == "DELETED" {
			source = "DELETE"
		}
		return source + " → " + e.Type, e.Key + ", " + tr.T("rev %d", e.Revision)
	}
	what = e.Key
	if e.Value != "" {
		what += "=" + e.Value
	}
	return tr.T("%s · rev %d", e.Type, e.Revision), what
}

// cardWidth returns the width that the events' cards need, with the gap between two.
func (m *Model) cardWidth(h *chart) float64 {
	width := minEventWidth
	for _, e := range m.Events {
		title, what := m.cardLines(h, e)
		width = max(width, cardTitle.Width(title)+26, cardText.Width(what)+26)
	}
	return min(width, maxEventWidth)
}

// drawEvents lists the latest events as cards, the newest at the right. It returns where they end.
func (m *Model) drawEvents(h *chart) float64 {
	waits := h.Has("events") && !h.Fits() // It keeps the room, so that the controls below don't move.
	none := len(m.Events) == 0 || m.Events[len(m.Events)-1].Revision < h.axis.Low
	unwanted := h.Figure != nil && !h.Has("events")
	if none && !waits || unwanted || h.Tight {
		return h.y
	}

	top, left := h.y+22, h.axis.Start
	title := tr.T("Latest events")
	if m.Recipient != "" {
		title = tr.T("Received by %s", m.Recipient)
	}
	h.BeginAt("events", 0, top)
	if h.stacked {
		if m.Recipient != "" { // Only a few fit, and they are not under their revisions.
			title = tr.T("The latest events that %s received", m.Recipient)
		}
		left, top = h.box.X, top+4
		h.WriteIn(left, top-12, h.box.W, title, picture.Note)
	} else {
		h.WriteIn(h.box.X, top+22, 124, title, picture.Note)
	}

	room := h.box.X + h.box.W - left + eventGap
	fit := max(int(room/usualEventWidth), 2)
	width := room / float64(fit)
	if pitch := h.axis.At(h.axis.Low+1) - h.axis.Start; !h.stacked && pitch >= minEventWidth {
		width, fit = min(pitch, maxEventWidth), eventsMost
	} else if !h.stacked && waits {
		width, fit = m.cardWidth(h), eventsMost
	}

	limit := left + room // Each card is under its revision, unless a newer card is in the way.
	if h.stacked {
		limit = left + width*float64(min(len(m.Events), fit))
	}
	for _, e := range slices.Backward(m.Events[max(len(m.Events)-fit, 0):]) {
		card := scene.Rect{X: limit - width, Y: top, W: width - eventGap, H: eventHeight}
		if x := h.axis.At(e.Revision); !h.stacked {
			card.X = min(card.X, x-card.W/2)
			if e.Revision < h.axis.Low || card.X < left-maxEventOverhang {
				break
			}
			h.BeginAt("tie "+text.Decimal(e.Revision)+" "+e.Key, card.X, card.Y)
			h.Line(x, h.y-h.height/2+12, x, h.y, picture.Paint{Stroke: picture.Watch, Width: 1})
			h.Line(x, h.y, card.X+card.W/2, top, picture.Paint{Stroke: picture.Watch, Width: 1})
		}
		limit = card.X
		h.BeginAt("event "+text.Decimal(e.Revision)+" "+e.Key, card.X, card.Y)
		h.Box(card, 7, picture.Paint{Fill: picture.WatchSoft})
		title, what := m.cardLines(h, e)
		h.WriteIn(card.X+10, top+13, card.W-16, title, cardTitle)
		h.Write(card.X+10, top+31, cardText.FitEnd(what, card.W-16), cardText)
	}
	return top + eventHeight
}
