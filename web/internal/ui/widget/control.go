package widget

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Control returns a slider or a choice of a figure or a lesson, for control.css. Each of its inputs gets the parts.
func Control(c wire.Control, parts ...any) h.Node {
	name, shown := h.Attr("name", c.Name), c.Options[c.Chosen]
	if c.Slider {
		return h.El("label", h.Key("$"+c.Name), h.Class("ef-slider"), h.El("span", c.Label),
			Range(c.Chosen, len(c.Options)-1, append(parts, name, h.Attr("aria-valuetext", shown))...),
			h.El("b", h.Decorative(), shown))
	}
	group := h.El("span", h.Key("$"+c.Name), h.Class("ef-choice"), h.Role("group"), h.Label(c.Label),
		h.El("span", c.Label))
	for i, option := range c.Options {
		group.Add(h.Button(action.Send{Kind: wire.Choose, Text: c.Name, N: int64(i)}, append(parts, name,
			h.Attr("value", strconv.Itoa(i)), h.State("aria-pressed", i == c.Chosen), option)...))
	}
	return group
}

// Range returns a slider from 0 to a last position.
func Range(position, last int, parts ...any) h.Node {
	return Input("range", append(parts, h.Attr("min", "0"), h.Attr("max", strconv.Itoa(last)),
		h.Attr("value", strconv.Itoa(position)))...)
}

// Handle returns the control over a picture's handle, which must have stops.
func Handle(handle *picture.Handle, parts ...any) h.Node {
	at := min(max(handle.Current, 0), len(handle.Stops)-1)
	return h.El("div", append(parts, h.Role("slider"), h.TabStop(true), h.Label(handle.Label),
		h.Attr("aria-valuemin", "0"), h.Attr("aria-valuemax", strconv.Itoa(len(handle.Stops)-1)),
		h.Attr("aria-valuenow", strconv.Itoa(at)), h.Attr("aria-valuetext", handle.Stops[at].Label))...)
}
