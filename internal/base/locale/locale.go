// Package locale lists the site's languages. The page, the generators and the scripts all take them from here.
//
// A new language needs a row here, a PO file in static/ with Language and Plural-Forms headers, and a directory in
// lessons/. To translate the guide too, add the language to internal/publish/guide/words.go and a directory to guide/.
package locale

// Language is one of the site's languages.
type Language struct {
	Code         string `json:"code"`         // as in <html lang>; it names static/CODE.po and lessons/CODE
	Name         string `json:"-"`            // in the language itself
	DecimalComma bool   `json:"decimalComma"` // 1.234,5 instead of 1,234.5
}

// Languages starts with English, which has no catalog.
var Languages = []Language{
	{Code: "en", Name: "English"},
	{Code: "vi", Name: "Tiếng Việt", DecimalComma: true},
}

// Find returns the language that has a code, or the zero Language if there is none.
func Find(code string) Language {
	for _, l := range Languages {
		if l.Code == code {
			return l
		}
	}
	return Language{}
}
