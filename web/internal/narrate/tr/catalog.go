package tr

import (
	"errors"
	"fmt"

	"github.com/chai2010/gettext-go/plural"
	"github.com/chai2010/gettext-go/po"

	"github.com/etcdscope/etcdscope/internal/base/locale"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
)

// Catalog holds the translations of one language. The nil Catalog is English.
type Catalog struct {
	forms  map[string][]string // by English template: its translation, or one for each plural form
	plural func(count int) int

	decimalComma bool // false: numbers stay in English notation
}

// Parse reads a gettext PO file. The empty text is English. Fuzzy and untranslated entries stay in English.
func Parse(text string) (*Catalog, error) {
	if text == "" {
		return nil, nil
	}
	file, err := po.Load([]byte(text))
	if err != nil {
		return nil, fmt.Errorf("reading the catalog: %w", err)
	}
	if file.MimeHeader.Language == "" {
		return nil, errors.New("the catalog has no Language header")
	}
	language := file.MimeHeader.Language
	decimalComma := locale.Find(language).DecimalComma
	c := &Catalog{make(map[string][]string, len(file.Messages)), plural.Formula(language), decimalComma}
	for i := range file.Messages {
		switch m := &file.Messages[i]; {
		case m.GetFuzzy():
		case m.MsgIdPlural != "":
			c.forms[m.MsgId] = m.MsgStrPlural
		default:
			c.forms[m.MsgId] = []string{m.MsgStr}
		}
	}
	return c, nil
}

// Template returns the translated template of a message, or the English one if there is none.
func (c *Catalog) Template(t msg.Text) string {
	if c != nil {
		form := 0
		if t.Plural != "" && c.plural != nil {
			form = c.plural(int(t.Count))
		}
		if forms := c.forms[t.Template]; form < len(forms) && forms[form] != "" {
			return forms[form]
		}
	}
	return t.English()
}

// translate puts a message into words.
func (c *Catalog) translate(t msg.Text) string {
	t.Args = c.arguments(t.Args)
	return t.In(c.Template)
}

// arguments translates those arguments that are messages or quantities.
func (c *Catalog) arguments(args []any) []any {
	out := make([]any, len(args))
	for i, arg := range args {
		switch v := arg.(type) {
		case msg.Source:
			arg = c.translate(v.Message())
		case msg.Number:
			arg = c.number(string(v))
		case msg.Verbatim:
			arg = membernames.Verbatim(string(v))
		case float64:
			arg = fractional{c, v}
		}
		out[i] = arg
	}
	return out
}
