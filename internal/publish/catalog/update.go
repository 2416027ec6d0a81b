package catalog

import (
	"errors"
	"regexp"
	"strconv"
	"strings"

	"github.com/chai2010/gettext-go/po"
)

// file is a parsed PO file.
type file struct {
	header  string // the first entry, as it was written
	plurals int    // how many plural forms the language has
	entries map[string]*po.Message
	order   []po.Message
}

var pluralCount = regexp.MustCompile(`nplurals=(\d)`)

func parse(text string) (*file, error) {
	parsed, err := po.Load([]byte(text))
	if err != nil {
		return nil, err
	}
	count := pluralCount.FindStringSubmatch(parsed.MimeHeader.PluralForms)
	if count == nil || parsed.MimeHeader.Language == "" {
		return nil, errors.New("the catalog needs the headers Language and Plural-Forms")
	}
	f := &file{plurals: int(count[1][0] - '0'), entries: map[string]*po.Message{}, order: parsed.Messages}
	f.header, _, _ = strings.Cut(strings.TrimSpace(strings.ReplaceAll(text, "\r\n", "\n")), "\n\n")
	for i := range f.order {
		f.entries[f.order[i].MsgId] = &f.order[i]
	}
	return f, nil
}

// forms returns an entry's translations.
func forms(entry *po.Message) []string {
	if entry.MsgIdPlural != "" {
		return entry.MsgStrPlural
	}
	return []string{entry.MsgStr}
}

// Update returns a PO file with exactly the given messages. It keeps the header, translations and translators'
// comments. References have no line numbers, so that editing code does not change the catalog.
func Update(text string, messages []Message) (string, error) {
	f, err := parse(text)
	if err != nil {
		return "", err
	}
	var b strings.Builder
	b.WriteString(f.header + "\n")
	for _, m := range messages {
		old := f.entries[m.ID]
		if old == nil {
			old = &po.Message{}
		}
		b.WriteString("\n" + comments(m, old) + "msgid " + quote(m.ID) + "\n")
		translated := append(forms(old), make([]string, f.plurals)...)
		if m.Plural == "" {
			b.WriteString("msgstr " + quote(translated[0]) + "\n")
			continue
		}
		b.WriteString("msgid_plural " + quote(m.Plural) + "\n")
		for i, form := range translated[:f.plurals] {
			b.WriteString("msgstr[" + strconv.Itoa(i) + "] " + quote(form) + "\n")
		}
	}
	return b.String(), nil
}

func comments(m Message, old *po.Message) string {
	var b strings.Builder
	for line := range strings.SplitSeq(old.TranslatorComment, "\n") {
		if line != "" && !strings.HasPrefix(line, "~") { // the library reads obsolete entries as comments
			b.WriteString("# " + line + "\n")
		}
	}
	b.WriteString("#: " + strings.Join(m.Files, " ") + "\n")
	var flags []string
	if old.GetFuzzy() {
		flags = append(flags, "fuzzy")
	}
	if m.Format {
		flags = append(flags, "go-format")
	}
	if flags != nil {
		b.WriteString("#, " + strings.Join(flags, ", ") + "\n")
	}
	return b.String()
}

var escape = strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "\t", `\t`)

func quote(s string) string { return `"` + escape.Replace(s) + `"` }
