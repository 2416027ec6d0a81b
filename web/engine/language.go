package engine

import (
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// setLanguage applies a tick's Language actions before anything else, so that the whole reply is in one language. It
// reports whether there was one. Then the reply must be a full one, which replaces the text that the page has kept.
func (e *Engine) setLanguage(actions []wire.Action) (changed bool) {
	for _, a := range actions {
		if a.Kind != wire.Language {
			continue
		}
		catalog, err := tr.Shared(a.Text)
		if err != nil {
			e.printf(wire.LineErr, "The translation could not be loaded: %v", err)
			continue
		}
		e.catalog, changed = catalog, true
		e.lin, e.made.view = linear{}, nil
	}
	return changed
}

// useLanguage selects the engine's language, and returns a function that restores the previous one. Several engines
// share a worker, and each has its own.
func (e *Engine) useLanguage() (restore func()) {
	previous := tr.Current()
	tr.Use(e.catalog)
	return func() { tr.Use(previous) }
}
