package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/wire"
)

// StartPanel says what this page is, and offers to lead a person through their first minute.
func StartPanel(s *wire.Start, _ *wire.Frame) []Node {
	list := h("ol", key("steps"), class("minute"))
	for i := range s.Steps {
		list.add(startStep(i, &s.Steps[i]))
	}
	return []Node{h("div", key("start"), class("start"), h("h3", "Take an etcd cluster apart."), h("p", whatThisIs), list,
		h("div", class("row"), button("drawer", class("invitation"), "Lessons: predict, then find out")),
		topics(), modelled(),
		h("div", class("row"), button("help", "Keys and words"), button("leave", class("quiet"), "Close this tab")))}
}

func startStep(i int, s *wire.StartStep) Node {
	n, sign, text := strconv.Itoa(i), strconv.Itoa(i+1), s.About
	done := h("span", class("sr"), "")
	switch {
	case s.State == wire.Done:
		sign, done = "✓", h("span", class("sr"), "Done: ")
		if s.Result != "" {
			text = s.Result
		}
	case s.Guided:
		text = s.Task
	}
	li := h("li", key(n), class(s.State.String()), when(s.State == wire.Current, attr("aria-current", "step")),
		h("i", attr("aria-hidden", "true"), sign), h("div", h("b", done, s.Title), h("p", text)))
	switch {
	case s.Guided:
		li.add(button("guide -1", key("guide"), attr("aria-pressed", "true"), "Guide me"))
	case s.State != wire.Done:
		li.add(button("guide "+n, key("guide"), attr("aria-pressed", "false"), attr("aria-label", "Guide me: "+s.Title),
			"Guide me"))
	}
	return li
}

// articleTopics are what the article that this page was made for is about, and where each is seen.
var articleTopics = []struct{ intent, title, about string }{
	{"panel log", "Replication", "one log, the same on every member"},
	{"panel watches", "Watches", "to receive each change, in order, none left out"},
	{"panel keys", "Compaction", "to forget old revisions, and what can then no longer be read"},
	{"splitter", "A split network", "the side with a majority goes on"},
	{"panel stores", "Size and limits", "the database, its quota, and the alarm when it is full"},
	{"panel metrics", "Monitoring", "etcd's own figures, the alerts, where the time of a write goes"},
	{"panel kubernetes", "Kubernetes", "its API server, and what kubectl leaves in etcd"},
	{"panel checks", "Promises", "what must always hold, checked after every event"},
}

func topics() Node {
	list := h("ul")
	for _, t := range articleTopics {
		list.add(h("li", button(t.intent, class("link"), t.title), ": "+t.about))
	}
	return h("details", key("topics"), h("summary", "What else there is to see"), list)
}

func modelled() Node {
	return h("details", key("modelled"), h("summary", "What is real here, and what is not"), h("p", whatIsModelled))
}
