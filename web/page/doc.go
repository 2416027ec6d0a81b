// Package page is the page: it shows Frames and turns what a person does into Actions. It knows nothing of the
// simulator.
//
// Most of it is plain Go that is tested natively: what a person does is an intent, a short text such as "do crash n2"
// or "step 1" (intent.go), whether it comes from a button's data-a attribute, from the table of keys (keys.go) or from
// a menu (menu*.go). Every region of the page is a function from a Frame to Nodes (node.go): stage.go, caption.go,
// tools.go, transport.go, timeline*.go, events.go, panel*.go (diagram_layout.go is for one), why_card.go, dialogs.go,
// operation.go, share.go, plan.go, compare.go, lesson_map.go, lesson_card.go, keep.go, first_frame.go; with words from
// text.go, glossary.go and announce.go. A diff (diff.go) writes down what has to change to make the page so, and a
// script carries it out in one call. The files *_js.go are the thin rest that needs a browser; console_history.go is
// what the console has without one. Page (page_js.go) is composed of parts, each with a state of its own: loop, which
// asks the engine once per animation frame; schedule, which paints the parts in between; head, stage, menu, sheets,
// panels, transport, timeline, console, dialogs, sharing, keeper, guide, course, attendance; panels has diagram, and
// course has drawer. What a part wants from another is an intent.
//
// A document may have several pages. Mount makes one in an element that holds the markup (static/boot.js sees to that),
// Unmount stops it when the element has left the document, and Options (instance.go) say what of the document is its
// own. So nothing here may be the document's where it could be the page's: an element is found by find or raw, whose
// ids begin with the page's name; nodes have plain ids, which the diff makes the page's; listeners are made by on,
// which ends them with the page; what is remembered goes through remember.
package page
