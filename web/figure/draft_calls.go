package figure

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
	"github.com/etcdscope/etcdscope/web/internal/present/editor"
	"github.com/etcdscope/etcdscope/web/view"
)

// desk is a draft that the editor has open. static/editor/engine.js says why it has several.
type desk struct {
	*draft
	painter
	language, choices string
}

func (c call) newDraft() *draft {
	if c.sessions.cache == nil {
		c.sessions.cache = figurescript.Cache{}
	}
	d := newDraft()
	d.cache = c.sessions.cache
	return d
}

// desk brings a draft up to date with the call's script, and with its choices, such as "size=2 wait=0".
func (c call) desk() (*desk, error) {
	text, err := figurescript.Decode(c.text("script"))
	if err != nil {
		return nil, err
	}
	if c.sessions.desks == nil {
		c.sessions.desks = map[int]*desk{}
	}
	d := c.sessions.desks[c.id]
	if d == nil || d.language != c.text("language") {
		d = &desk{draft: c.newDraft(), language: c.text("language")}
		c.sessions.desks[c.id] = d
	}
	if d.document != nil && d.text == text && d.choices == c.text("choices") {
		return d, nil
	}

	d.choices = c.text("choices")
	choices := map[string]int{}
	for pair := range strings.FieldsSeq(d.choices) {
		name, position, _ := strings.Cut(pair, "=")
		choices[name], _ = strconv.Atoi(position) // The page has written it.
	}
	d.read(text, choices)
	return d, nil
}

// shownDesk returns the draft at the end of the step that the preview shows.
func (c call) shownDesk() (*desk, error) {
	d := c.sessions.desks[c.id]
	if d == nil || d.mistakeIn(0) != nil || len(d.taken) == 0 {
		return nil, &figurescript.Mistake{Text: tr.T("Fix the mistake in Start first.")}
	}
	d.figure.play.Skip()
	return d, nil
}

func editScript(c call) (any, error) {
	e := walkthrough.Edit{Verb: c.text("verb"), Step: c.number("step"), Index: c.number("index"), Text: c.text("text")}
	isTyped := e.Verb == walkthrough.Type || e.Verb == walkthrough.Retype
	if isTyped {
		e.Text = editor.Unblocked(e.Text)
	}
	text, step, err := walkthrough.Apply(c.text("script"), e)
	if err == nil && isTyped {
		err = c.newMistake(c.text("script"), text, e.Step)
	}
	return object{"script": text, "step": step}, err
}

// newMistake returns a mistake that a typed command has added to a step, so that the author can correct it at once.
func (c call) newMistake(before, after string, step int) error {
	d := c.newDraft()
	d.read(before, nil)
	old := d.mistakes[step]
	d.read(after, nil)
	if m := d.mistakes[step]; m != nil && old == nil {
		return &figurescript.Mistake{Text: strings.TrimSpace(m.Text + " " + editor.Example(m.Source))}
	}
	return nil
}

// outlineDraft runs a draft's steps for a moment, unless it is only to be read, and describes them.
func outlineDraft(c call) (any, error) {
	d, err := c.desk()
	if err != nil {
		return nil, err
	}
	done := c.text("run") == "true" && d.advance(d.lastStep())
	outline := d.outline()
	outline["done"] = done
	return outline, nil
}

func draftMenu(c call) (any, error) {
	d, err := c.shownDesk()
	if err != nil {
		return nil, err
	}
	play := d.figure.play
	moment := editor.Moment{Run: play.Run, Frame: play.Frame(&view.Lens{}), Document: d.document,
		Step: d.section(len(d.taken) - 1).Source, View: d.figure.script.View, Upcoming: play.UpcomingStops}
	_, moment.Stops = play.StepStory()
	moment.Frame.View, _ = walkthrough.FirstWord(moment.View)

	var items []object
	for _, item := range moment.Menu(c.text("name")) {
		var fields []object
		for _, field := range item.Fields {
			fields = append(fields, object{"label": field.Label, "value": field.Value})
		}
		items = append(items, object{"group": item.Group, "label": item.Label, "detail": item.Detail, "verb": item.Verb,
			"text": item.Text, "index": item.Index, "fields": list(fields), "menu": item.Menu, "checked": item.Checked})
	}
	return list(items), nil
}

func completeLine(c call) (any, error) {
	vocabulary := editor.Vocabulary{Views: Views(), Controls: figurescript.BuiltIn}
	if d := c.sessions.desks[c.id]; d != nil && d.figure.play.Run != nil {
		vocabulary.Names = cmdtext.Names(d.figure.World())
		for _, l := range d.document.Sliders() {
			vocabulary.Sliders = append(vocabulary.Sliders, l.Name())
		}
	}

	var found []object
	for _, completion := range vocabulary.Complete(figurescript.Clipped(c.text("line"), script.LineBytesMax)) {
		found = append(found, object{"before": completion.Before, "word": completion.Word, "help": completion.Help})
	}
	return list(found), nil
}
