package markdown

import (
	"html"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

var (
	tag           = regexp.MustCompile(`<(/?)(div|script|section|span)\b((?:[^>"']|"[^"]*"|'[^']*')*)>`)
	attribute     = regexp.MustCompile(`data-etcd-(\w+)(?:=(?:"([^"]*)"|'([^']*)'|([^\s>]+)))?`)
	comment       = regexp.MustCompile(`(?s)<!--.*?-->`)
	preformatted  = regexp.MustCompile(`(?is)<pre\b[^>]*>(.*?)</pre>`)
	anyTag        = regexp.MustCompile(`</?[A-Za-z](?:[^>"']|"[^"]*"|'[^']*')*>`)
	languageClass = regexp.MustCompile(`^(?:<[^>]*>)?<[^>]*\blanguage-([\w-]+)`)
	lineBreak     = regexp.MustCompile(`(?i)<br ?/?>`)
)

var attributeNames = strings.Fields("before blocks config labels on run setup skip theme view")

// ReadHTML returns the page in an HTML file that a person has written. It does not know any highlighter's markup.
func ReadHTML(source string) plan.Page {
	r := &reader{}
	r.readHTML(strings.ReplaceAll(source, "\r\n", "\n"), 1)
	return r.page
}

// readHTML reads markup that begins on the given line of the file.
func (r *reader) readHTML(markup string, line int) {
	markup = comment.ReplaceAllStringFunc(markup, func(text string) string {
		return strings.Repeat("\n", strings.Count(text, "\n"))
	})
	done := 0
	for _, at := range preformatted.FindAllStringSubmatchIndex(markup, -1) {
		before, code := markup[done:at[2]], markup[at[2]:at[3]]
		r.readTags(before)
		r.intro.WriteString(textOf(before))
		line += strings.Count(before, "\n")
		language := ""
		if m := languageClass.FindStringSubmatch(markup[at[0]:at[3]]); m != nil {
			language = m[1]
		}
		r.addBlock(textOf(code), language, line)
		line += strings.Count(code, "\n")
		done = at[3]
	}
	r.readTags(markup[done:])
}

func textOf(markup string) string {
	return html.UnescapeString(anyTag.ReplaceAllString(lineBreak.ReplaceAllString(markup, "\n"), ""))
}

func (r *reader) readTags(markup string) {
	for _, t := range tag.FindAllStringSubmatch(markup, -1) {
		if t[1] == "/" {
			r.open = r.open[:max(len(r.open)-1, 0)]
			continue
		}
		attributes := map[string]string{}
		for _, a := range attribute.FindAllStringSubmatch(t[3], -1) {
			attributes[a[1]] = html.UnescapeString(a[2] + a[3] + a[4])
			if !slices.Contains(attributeNames, a[1]) {
				r.page.Unknown = append(r.page.Unknown, "data-etcd-"+a[1])
			}
		}
		if config, found := attributes["config"]; found {
			r.page.Config = config
		}
		if setup, found := attributes["setup"]; found {
			r.page.Setup = setup
		}
		if !strings.HasSuffix(t[3], "/") {
			r.open = append(r.open, attributes)
		}
	}
}
