package etcdconf

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/yaml"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// document is a part of the text between two lines of ---. It may be YAML, or a unit, variables or a command line.
type document struct {
	text        string
	linesBefore int // in the whole text
	value       json.Value
	err         error // why it is not valid YAML
}

func parseDocument(text string, linesBefore int) document {
	d := document{text: text, linesBefore: linesBefore}
	d.value, d.err = yaml.Parse(text)
	return d
}

// documentsOf splits a text. Each document starts with the end of the line before it, which is line 0 for the first.
func documentsOf(text string) (documents []document) {
	linesBefore := -1
	for part := range strings.SplitSeq("\n"+text, "\n---") {
		documents = append(documents, parseDocument(part, linesBefore))
		linesBefore += strings.Count(part, "\n") + 1
	}
	return documents
}

// problem says why a document is not valid YAML, with the line number in the whole text. A tab gets a sentence of its
// own, because it is invisible and the library only calls it a character that cannot start a token.
func (d document) problem() msg.Text {
	var parsed *yaml.Error
	if !errors.As(d.err, &parsed) || parsed.Line == 0 {
		return msg.Raw(d.err.Error())
	}
	// The library may stop earlier or later than the tab, so the first tab is blamed wherever it is.
	for i, line := range strings.Split(d.text, "\n") {
		if hasTabIndent(line, i+1 == parsed.Line) {
			return msg.New("Line %d is indented with a tab. Use spaces.", d.linesBefore+i+1)
		}
	}
	located := *parsed
	located.Line += d.linesBefore
	return msg.Raw(located.Error())
}

// hasTabIndent reports whether a line starts with a tab. A tab after spaces can be part of a script in a block of text,
// so it counts only in the line that the library has rejected.
func hasTabIndent(line string, rejected bool) bool {
	if rejected {
		line = strings.TrimLeft(line, " ")
	}
	return strings.HasPrefix(line, "\t") && strings.TrimSpace(line) != ""
}

// topKeys returns the keys at the left margin of a document that is laid out as a YAML map, and nil for any other
// text. It tells a broken YAML file from a command line or the output of kubectl describe, which were never YAML.
func (d document) topKeys() (keys []string) {
	for line := range strings.Lines(d.text) {
		if strings.ContainsRune(" \t\r\n#-", rune(line[0])) {
			continue
		}
		key, _, isPair := strings.Cut(line, ":")
		if !isPair || key == "" || key[0] < 'a' || key[0] > 'z' || strings.ContainsAny(key, " =") {
			return nil
		}
		keys = append(keys, key)
	}
	return keys
}

// checkSyntax records a YAML file that does not parse. If its flags could be read as words, it may be an excerpt, so
// that is only worth a note, unless it has settings that are lost that way.
func (r *reader) checkSyntax(d document, hadFlags bool) {
	keys := d.topKeys()
	switch {
	case d.err == nil || keys == nil || r.invalid != nil:
	case slices.ContainsFunc(keys, isConfigKey):
		r.invalid = invalidFile(d)
	case hadFlags:
		r.notes = append(r.notes, msg.New("Only the flags were read, because the text is not valid YAML: %v", d.problem()))
	case r.unreadable == nil:
		r.unreadable = invalidFile(d)
	}
}

func invalidFile(d document) error {
	return msg.Errorf("The configuration is not valid YAML: %v", d.problem())
}
