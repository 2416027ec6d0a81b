package compare

import (
	"slices"
	"strings"
)

// JSON is laid out with one property to a line, so that it can be compared like any other output. A page's JSON need
// not be valid, because it may have an ellipsis.

// asJSON returns the lines in that layout, or nil if they do not start like JSON.
func (m *matcher) asJSON(lines []line) (laidOut []line) {
	var text strings.Builder
	for _, l := range lines {
		if !l.optional {
			text.WriteString(l.text)
		}
	}
	tokens := jsonTokens(text.String())
	if len(tokens) == 0 || tokens[0] != "{" && tokens[0] != "[" {
		return nil
	}

	for len(tokens) > 0 {
		var value []string
		value, tokens = m.layOut(tokens, 0)
		for _, text := range value {
			laidOut = append(laidOut, line{text: text})
		}
	}
	return laidOut
}

// jsonTokens splits a text at brackets and commas, and drops the commas and the spaces outside strings.
func jsonTokens(text string) (tokens []string) {
	var token []byte
	flush := func() {
		if len(token) > 0 {
			tokens = append(tokens, string(token))
		}
		token = token[:0]
	}
	inString := false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case inString && c == '\\' && i+1 < len(text):
			token = append(token, c, text[i+1])
			i++
		case inString, c == '"':
			if !inString && ellipsis().Match(token) {
				flush()
			}
			token = append(token, c)
			inString = inString != (c == '"')
		case strings.IndexByte("{}[]", c) >= 0:
			flush()
			tokens = append(tokens, string(c))
		case c == ',':
			flush()
		case c != ' ' && c != '\t':
			token = append(token, c)
		}
	}
	flush()
	return tokens
}

// layOut returns the lines of the value that the tokens start with, and the tokens after it.
func (m *matcher) layOut(tokens []string, depth int) (lines, rest []string) {
	const maxDepth = 50
	opening, rest := tokens[0], tokens[1:]
	if opening != "{" && opening != "[" || depth > maxDepth {
		return []string{opening}, rest
	}

	var elements [][]string
	for len(rest) > 0 && rest[0] != "}" && rest[0] != "]" {
		var element []string
		element, rest = m.layOut(rest, depth+1)
		elements = append(elements, element)
	}
	isAbridged := slices.ContainsFunc(elements, func(element []string) bool { return ellipsis().MatchString(element[0]) })
	if opening == "[" && m.format.unordered && !isAbridged {
		slices.SortStableFunc(elements, func(a, b []string) int { return strings.Compare(m.sortKey(a), m.sortKey(b)) })
	}

	lines = append([]string{opening}, slices.Concat(elements...)...)
	if len(rest) > 0 {
		lines, rest = append(lines, rest[0]), rest[1:]
	}
	return lines, rest
}

// sortKey is the same for two elements that agree.
func (m *matcher) sortKey(element []string) string {
	var key strings.Builder
	for _, text := range element {
		key.WriteString(m.mask(text, masking{ids: true}))
	}
	return key.String()
}
