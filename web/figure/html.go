package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// markup writes HTML. Every text and attribute value is escaped.
type markup struct{ strings.Builder }

// open writes a start tag with pairs of attribute names and values. It leaves out those whose value is empty.
func (m *markup) open(tag string, pairs ...string) {
	m.WriteString("<" + tag)
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			m.WriteString(" " + pairs[i] + `="` + scene.Escape(pairs[i+1]) + `"`)
		}
	}
	m.WriteString(">")
}

func (m *markup) element(tag, text string, pairs ...string) {
	m.open(tag, pairs...)
	m.WriteString(scene.Escape(text) + "</" + tag + ">")
}

func when(condition bool, value string) string {
	if condition {
		return value
	}
	return ""
}

// HTML returns the figure as it looks before it comes alive, for figure.css. Home is the simulator's address.
func (f *Figure) HTML(home string) string {
	defer speak(f.catalog)()
	return f.html(home, false, Narrow, Wide)
}

// html draws the picture at each of the widths. Without a home there is no link.
func (f *Figure) html(home string, live bool, widths ...float64) string {
	var m markup
	var c *picture.Canvas
	m.open("div", "class", "etcd-figure", "role", "group", "aria-label", cmp.Or(f.spec.Title, tr.T("An etcd cluster")))
	for _, width := range widths {
		if c = f.draw(width); f.view != nil {
			f.writePicture(&m, c, live)
		}
	}
	if f.view == nil {
		f.writeTranscript(&m)
	}
	if c.Caption.Text != "" {
		m.element("p", c.Caption.Text, "class", "ef-caption"+when(c.Caption.Bad, " ef-bad"))
	}
	m.open("div", "class", "ef-bar"+when(f.replaying, " ef-busy"))
	disabled := when(!live, "disabled")
	f.writeVariables(&m, disabled)
	f.writeFields(&m, disabled)
	for _, b := range f.buttons(c.Frame) {
		m.element("button", b.label, "type", "button", "data-id", b.id, "data-press", b.id, "disabled", disabled,
			"data-step", when(b.step > 0, strconv.Itoa(b.step)), "aria-disabled", when(b.disabled, "true"))
	}
	m.open("span", "class", "ef-end")
	m.element("button", tr.T("Reset"), "type", "button", "data-reset", "true", "disabled", disabled)
	if home != "" {
		m.element("a", tr.T("Open in simulator"), "href", home+f.Link(), "target", "_blank", "rel", "noopener")
	}
	m.WriteString("</span></div>")
	if f.view != nil {
		f.writeTranscript(&m)
	}
	return m.String() + "</div>"
}

func (f *Figure) writePicture(m *markup, c *picture.Canvas, live bool) {
	size := scene.Size{W: c.Size.W, H: f.tallest}
	width, height := scene.Fixed(size.W, 1), scene.Fixed(size.H, 1)
	m.open("div", "class", "ef-stage "+cmp.Or(when(size.W < picture.NarrowFigure, "ef-narrow"), "ef-wide"))
	m.open("svg", "viewBox", "0 0 "+width+" "+height, "role", "img", "aria-label", c.Text)
	for layer := range scene.Layers {
		for i := range c.Shapes {
			if c.Shapes[i].Layer == layer {
				m.WriteString(scene.Group(&c.Shapes[i]))
			}
		}
	}
	m.WriteString("</svg>")
	// A strict content policy forbids style attributes, so the script places these, in percent of the picture.
	percent := func(v, of float64) string { return scene.Fixed(100*v/of, 2) + " " }
	box := func(r scene.Rect) string {
		return percent(r.X, size.W) + percent(r.Y, size.H) + percent(r.W, size.W) + percent(r.H, size.H)
	}
	for _, s := range c.Spots {
		if live {
			m.element("button", "", "type", "button", "data-id", s.ID, "data-spot", s.ID, "data-box", box(s.Box),
				"aria-label", s.Label, "title", s.Label)
		}
	}
	if h := c.Handle; live && h != nil && f.has("compact") {
		stops := ""
		for _, s := range h.Stops {
			stops += percent(s.X, size.W)
		}
		m.element("div", "", "data-id", "handle", "role", "slider", "tabindex", "0", "data-box", box(h.Box),
			"data-stops", stops, "aria-label", h.Label, "aria-valuemin", "0", "aria-valuemax", strconv.Itoa(len(h.Stops)-1),
			"aria-valuenow", strconv.Itoa(h.Current), "aria-valuetext", h.Stops[h.Current].Label)
	}
	m.WriteString("</div>")
}

func (f *Figure) writeVariables(m *markup, disabled string) {
	for _, v := range f.program.variables {
		if v.slider {
			m.open("label", "class", "ef-slider")
			m.element("span", v.label)
			m.open("input", "type", "range", "name", v.name, "min", "0", "max", strconv.Itoa(len(v.values)-1),
				"value", strconv.Itoa(v.chosen), "aria-valuetext", v.names[v.chosen], "disabled", disabled)
			m.element("b", v.names[v.chosen], "aria-hidden", "true")
			m.WriteString("</label>")
			continue
		}
		m.open("span", "class", "ef-choice", "role", "group", "aria-label", v.label)
		m.element("span", v.label)
		for i, value := range v.names {
			m.element("button", value, "type", "button", "name", v.name, "value", strconv.Itoa(i),
				"aria-pressed", strconv.FormatBool(i == v.chosen), "disabled", disabled)
		}
		m.WriteString("</span>")
	}
}

// writeFields writes the controls that the reader types into.
func (f *Figure) writeFields(m *markup, disabled string) {
	field := func(name, label, value string) {
		m.open("input", "name", name, "aria-label", label, "placeholder", label, "value", value, "autocomplete", "off",
			"autocapitalize", "off", "spellcheck", "false", "maxlength", "2000", "disabled", disabled)
	}
	if f.has("put") || f.has("get") || f.has("del") {
		m.open("form", "class", "ef-request")
		field("key", tr.T("Key"), f.exampleKey())
		if f.has("put") {
			field("value", tr.T("Value"), "green")
		}
		for i, label := range []string{tr.T("Write"), tr.T("Read"), tr.T("Delete")} {
			if verb := builtIn[i]; f.has(verb) {
				m.element("button", label, "value", verb, "disabled", disabled)
			}
		}
		m.WriteString("</form>")
	}
	if f.has("console") {
		m.open("form", "class", "ef-command")
		field("key", tr.T("Command"), "")
		m.element("button", tr.T("Run"), "value", "console", "disabled", disabled)
		m.WriteString("</form>")
	}
}

// exampleKey returns the key that the setup writes last.
func (f *Figure) exampleKey() string {
	for _, l := range slices.Backward(f.program.setup.lines) {
		c, _ := script.Parse(f.program.expand(l.text))
		if call, ok := c.(script.Call); ok {
			if put, ok := call.Call.(api.Put); ok {
				return put.Key
			}
		}
	}
	return "color"
}

func (f *Figure) writeTranscript(m *markup) {
	lines := f.shownTranscript()
	if len(lines) == 0 {
		return
	}
	m.open("pre", "class", "ef-output", "tabindex", "0", "role", "group", "aria-label", tr.T("Output"))
	for _, l := range lines {
		// A table keeps its columns and scrolls. Other lines wrap.
		m.element("span", l.text+"\n", "class", "ef-"+l.kind+when(strings.HasPrefix(l.text, "+-") ||
			strings.HasPrefix(l.text, "| ") || l.kind == "out" && strings.Contains(l.text, "   "), " ef-table"))
	}
	m.WriteString("</pre>")
}

// mistakeHTML shows a mistake in place of the figure.
func mistakeHTML(e *Mistake) string {
	var m markup
	m.open("div", "class", "etcd-figure ef-mistake", "role", "alert")
	m.element("p", e.Error())
	if e.Source != "" {
		m.element("pre", e.Source)
	}
	return m.String() + "</div>"
}
