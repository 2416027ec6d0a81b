package figure

import (
	"cmp"
	"errors"
	"strconv"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
)

// call is a request from one of the site's own pages.
type call struct {
	sessions *Sessions
	id       int
	text     func(field string) string
}

// number returns a numeric field, or 0 if there is none.
func (c call) number(field string) int {
	n, _ := strconv.Atoi(c.text(field))
	return n
}

// object and list are the containers that JavaScript understands.
type object = map[string]any

func list[T any](items []T) []any {
	values := make([]any, len(items))
	for i, item := range items {
		values[i] = item
	}
	return values
}

var calls = map[string]func(call) (any, error){
	"openFilm":     openFilm,
	"recordFilm":   onFilm(recordFilm),
	"filmFrame":    onFilm(filmFrame),
	"shrinkFilm":   onFilm(shrinkFilm),
	"embedRecipes": onFilm(embedRecipes),
	"closeFilm":    closeFilm,
	"published":    published,
	"linkChoices":  linkChoices,

	"link":     makeLink,
	"readLink": readLink,
	"pin":      pinDefaults,

	"fromRun":    fromRun,
	"fromFigure": fromFigure,
	"decodeFile": decodeFile,

	"edit":     editScript,
	"outline":  outlineDraft,
	"preview":  previewDraft,
	"menu":     draftMenu,
	"capture":  captureAction,
	"complete": completeLine,

	"openPage":  openPage,
	"tickPage":  tickPage,
	"closePage": closePage,
}

// Call answers `call` in static/figure/worker.js. The calls are private to the site's pages, and change with them.
func (s *Sessions) Call(id int, name string, field func(name string) string) Reply {
	catalog, _ := tr.Shared(s.catalogs[field("language")]) // One that cannot be read leaves the reply in English.
	defer tr.Hold(catalog)()
	answer := calls[name]
	if answer == nil {
		return Reply{"error": "Unknown call: " + name}
	}

	value, err := answer(call{sessions: s, id: id, text: field})
	var mistake *figurescript.Mistake
	switch {
	case errors.As(err, &mistake):
		return Reply{"error": mistake.Error(), "line": mistake.Line}
	case err != nil:
		return Reply{"error": tr.Error(err)}
	}
	return Reply{"value": value}
}

func makeLink(c call) (any, error) {
	return walkthrough.Link{Script: c.text("script"), Step: c.number("step")}.Fragment(), nil
}

// pinDefaults migrates a draft that was stored under other defaults.
func pinDefaults(c call) (any, error) {
	stored := cmp.Or(script.Defaults(c.text("defaults")), script.FormerDefaults)
	return walkthrough.Pin(c.text("script"), stored), nil
}

func readLink(c call) (any, error) {
	l, err := walkthrough.ParseLink(c.text("fragment"))
	start := walkthrough.Parse(l.Script).Start()
	return object{"script": l.Script, "step": l.Step, "choices": list(l.Choices),
		"title": start.Value(walkthrough.Title)}, err
}
