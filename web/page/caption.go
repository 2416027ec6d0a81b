package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/wire"
)

// healthIcons stand before the facts; one that is bad has a sign of its own.
var healthIcons = map[string]string{"members": "members", "leader": "star", "writes": "ok", "alarms": "bell",
	"rules": "ok", "followers": "ok"}

// healthStrip is the facts above the picture; each opens the panel that shows more.
func healthStrip(list []wire.Health) []Node {
	out := make([]Node, 0, len(list))
	for i := range list {
		v := &list[i]
		sign := healthIcons[v.ID]
		if v.Tone == wire.Bad {
			sign = "warn"
		} else if sign == "ok" && v.Tone == wire.Plain { // it waits
			sign = "time"
		}
		out = append(out, button("panel "+v.Panel, key(v.ID), class(v.Tone.String()), attr("title", v.Detail),
			attr("tabindex", tabindex(i == 0)), icon(sign),
			h("span", class("whole"), h("span", v.Label+" ", h("b", v.Value)),
				when(v.Rest != "", h("span", class("rest"), " "+v.Rest))),
			h("span", class("brief"), attr("aria-hidden", "true"), v.Brief)))
	}
	return out
}

// captionNodes say what happens at the moment that is shown; hint is what the page waits for, which comes first.
func captionNodes(f *wire.Frame, hint string) []Node {
	c := &f.Caption
	if hint != "" {
		return []Node{h("div", key("say"), class("say hint"), h("p", hint))}
	}
	if f.Playback.Opening {
		return []Node{h("div", key("say"), class("say opening"),
			h("p", "This run is being replayed: "+f.Playback.Working+"."), h("p", class("next"), noteOpening))}
	}
	say := h("div", key("say"), class("say"))
	if len(c.Steps) > 0 {
		steps := h("ol", class("steps"), attr("aria-label", "Steps"))
		for i := range c.Steps {
			s := &c.Steps[i]
			steps.add(h("li", key(strconv.Itoa(i)), class(s.State.String()), s.Text))
		}
		say.add(steps)
	}
	waits := c.Play != "" && !f.Playback.Playing
	say.add(h("p", c.Text, when(waits && c.Why.Of != wire.Nothing, h("b", " Time is paused."))))
	switch {
	case c.Guide.Task != "":
		say.add(h("p", class("next guide"), inline(c.Guide.Task)))
		if f.Lesson.ID != "" { // whose drawer says it, too, where it is seen
			say.add(h("p", class("next beside-lesson"), c.Next))
		}
	case c.Next != "":
		say.add(h("p", class("next"), c.Next))
	}
	out := []Node{say}
	if waits {
		cls := "primary offer"
		if c.Why.Of != wire.Nothing {
			cls = "then"
		}
		out = append(out, button("play", key("play"), class(cls), icon("play"), "Play: "+c.Play,
			h("kbd", attr("aria-hidden", "true"), "Space")))
	}
	if c.Why.Of != wire.Nothing {
		out = append(out, button("select "+c.Why.String(), key("why"), "Why?"))
	}
	return out
}
