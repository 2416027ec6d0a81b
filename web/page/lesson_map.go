package page

import (
	"slices"
	"strconv"
	"strings"
)

// listedLesson is a lesson in the list of all.
type listedLesson struct {
	id, track, minutes, title string
	deeper                    bool // not one of the track's core
}

// lessonList is all lessons in the order in which they are taken, and those whose goals were reached.
type lessonList struct {
	all     []listedLesson
	learned []string
}

// trackTitles are how people call the tracks.
var trackTitles = map[string]string{"start": "Start here", "debug": "Debug inconsistencies",
	"predict": "Predict failure modes", "tune": "Tune performance", "plan": "Plan capacity",
	"golf": "Golf: the fewest faults"}

// read takes the list as lessons/en/index.txt has it: "S4 start 2 core Split the network".
func (c *lessonList) read(index string) {
	c.all = nil
	for line := range strings.Lines(index) {
		if w := strings.SplitN(strings.TrimSpace(line), " ", 5); len(w) == 5 {
			c.all = append(c.all, listedLesson{w[0], w[1], w[2], w[4], w[3] == "deeper"})
		}
	}
}

// behind is the first lesson behind one, or of all, that was not done; nil: there is none.
func (c *lessonList) behind(id string) *listedLesson {
	for i := slices.IndexFunc(c.all, func(l listedLesson) bool { return l.id == id }) + 1; i < len(c.all); i++ {
		if !slices.Contains(c.learned, c.all[i].id) {
			return &c.all[i]
		}
	}
	return nil
}

// lessonMap shows all lessons by their tracks: what is done, and what is next.
func lessonMap(c *lessonList) []Node {
	n, next := drawerBody("map"), c.behind("")
	n.add(h("p", aboutLessons))
	if next != nil {
		n.add(h("div", key("next"), class("row"), button("take "+next.id, class("primary"), "Take: "+next.title)))
	}
	n.add(h("div", key("more"), class("row"), button("extra quiz", "Quiz: 12 questions"),
		button("extra results", "My results"), button("extra edit", "Write a lesson")))
	for from, to := 0, 0; from < len(c.all); from = to {
		for to < len(c.all) && c.all[to].track == c.all[from].track {
			to++
		}
		n.add(track(c.all[from:to], c.learned, next))
	}
	n.add(h("div", key("languages"), languages()))
	return []Node{drawerHead("Lessons", nil), n}
}

// track is a part of the map; that of the next lesson is open.
func track(lessons []listedLesson, learned []string, next *listedLesson) Node {
	list, count := h("ol", class("map")), 0
	for i := range lessons {
		l := &lessons[i]
		sign, about, done := l.id, l.minutes+" min", slices.Contains(learned, l.id)
		if l.deeper {
			about = "deeper · " + about
		}
		if done {
			sign, count = "✓", count+1
		}
		list.add(h("li", key(l.id), button("take "+l.id, when(done, class("done")),
			when(l == next, attr("aria-current", "true")), h("i", attr("aria-hidden", "true"), sign),
			h("span", when(done, h("span", class("sr"), "Done: ")), l.title), h("small", about))))
	}
	name := lessons[0].track
	return h("details", key(name), when(next != nil && next.track == name, attr("open", "")),
		h("summary", h("b", trackTitles[name]), " "+strconv.Itoa(count)+" of "+strconv.Itoa(len(lessons))+" done"), list)
}

// drawerBody is what scrolls below the heading. It gets the focus when it begins anew, so that keys scroll it.
func drawerBody(name string) Node {
	return h("div", key(name), attr("id", "drawer-body"), class("drawer-body"), attr("tabindex", "0"),
		attr("role", "group"), attr("aria-labelledby", "drawer-title"))
}

// drawerHead is a heading with the button that closes the drawer, and what stands below them.
func drawerHead(title string, below []Node) Node {
	return h("div", key("head"), class("drawer-head"), h("h2", attr("id", "drawer-title"), title),
		button("drawer close", class("quiet square"), attr("aria-label", "Close the lessons"), icon("close")), below)
}
