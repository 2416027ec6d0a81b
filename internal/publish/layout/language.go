package layout

import (
	"cmp"
	"fmt"
	"io/fs"

	"github.com/chai2010/gettext-go/po"

	"github.com/etcdscope/etcdscope/internal/base/locale"
)

// Translations maps a language's code, and then an English text, to its translation.
type Translations map[string]map[string]string

// Add adds a translation.
func (t Translations) Add(code, english, translation string) {
	if t[code] == nil {
		t[code] = map[string]string{}
	}
	t[code][english] = translation
}

func readCatalogs(module fs.FS) (Translations, error) {
	all := Translations{}
	for _, l := range locale.Languages[1:] {
		name := "static/" + l.Code + ".po"
		text, err := fs.ReadFile(module, name)
		if err != nil {
			return nil, err
		}
		file, err := po.Load(text)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		for _, m := range file.Messages {
			if !m.GetFuzzy() {
				all.Add(l.Code, m.MsgId, m.MsgStr)
			}
		}
	}
	return all, nil
}

// Translate returns a message of the catalog in a language, or in English if it has no translation.
func (s *Site) Translate(code, message string) string {
	return cmp.Or(s.catalogs[code][message], message)
}

func (r *rendering) lookUp(code, text string) string {
	return cmp.Or(r.Translations[code][text], r.site.Translate(code, text))
}

// translate returns a text as the page's HTML has it, and notes its translations if the browser will need them.
func (r *rendering) translate(text string) string {
	if r.Language != "" {
		return r.lookUp(r.Language, text)
	}
	r.include(text)
	return text
}

func (r *rendering) include(text string) {
	for _, l := range locale.Languages[1:] {
		r.used.Add(l.Code, text, r.lookUp(l.Code, text))
	}
}

// TabTitle returns the content of <title>.
func (r *rendering) TabTitle() string {
	series := cmp.Or(r.Series, "etcdscope")
	title := r.Title + " · " + series
	if r.Language == "" {
		for _, l := range locale.Languages[1:] {
			r.used.Add(l.Code, title, r.lookUp(l.Code, r.Title)+" · "+r.lookUp(l.Code, series))
		}
	}
	return title
}

// Dictionary returns the translations that the page needs. It comes after all of the page's texts.
func (r *rendering) Dictionary() Translations {
	for _, message := range r.Messages {
		r.include(message)
	}
	for _, texts := range r.Translations {
		for english := range texts {
			r.include(english)
		}
	}
	return r.used
}
