// Package snippet writes the HTML that people copy to put a figure into their own page.
//
// That HTML passes through Markdown, Vue, MDX, template engines and minifiers, and each damages something:
//
//   - Vue and minifiers join the lines of an element's text, so the script is an attribute.
//   - Markdown formats what is inside a tag that it does not know, so a div wraps it. A blank line would end the div.
//   - MDX removes the indentation of an attribute's lines, which YAML needs.
//   - Minifiers take "controls" for the Boolean attribute of <video> and drop its value, so it becomes data-controls.
//   - Template engines read {{ and {%.
package snippet

import (
	"regexp"
	"strings"
)

var (
	// An ampersand is left alone where it cannot begin a character reference, as in "put a 1 &".
	reference = regexp.MustCompile(`&([#\w])`)
	markup    = strings.NewReplacer(`"`, "&quot;", "<", "&lt;", "{{", "{&#123;", "{%", "{&#37;", "\r", "&#13;")
	blanks    = strings.NewReplacer(" ", "&#32;", "\t", "&#9;")
)

func escape(text string) string { return markup.Replace(reference.ReplaceAllString(text, "&amp;$1")) }

const closing = "</etcd-scope></div>"

// opening begins an <etcd-scope> element. More attributes are pairs of names and values; empty ones are left out.
func opening(view, controls, script string, more ...string) string {
	var b strings.Builder
	attributes := append([]string{"view", view, "data-controls", controls}, more...)
	b.WriteString("<div><etcd-scope")
	for i := 0; i+1 < len(attributes); i += 2 {
		if attributes[i+1] != "" {
			b.WriteString(" " + attributes[i] + `="` + escape(attributes[i+1]) + `"`)
		}
	}
	b.WriteString(` script="`)
	for line := range strings.SplitSeq(escape(strings.Trim(script, "\n")), "\n") {
		if line == "" {
			b.WriteString("&#10;")
			continue
		}
		b.WriteString("\n  " + blanks.Replace(line[:1]) + line[1:])
	}
	return b.String() + "\n\">"
}
