package redact

import "strings"

// span is a part of a line.
type span struct{ start, end int }

func (s span) in(line string) string { return line[s.start:s.end] }
func (s span) isEmpty() bool         { return s.start == s.end }

// password returns the second half of NAME:PASSWORD.
func (s span) password(line string) span {
	colon := strings.IndexByte(s.in(line), ':')
	if colon < 0 {
		return span{s.end, s.end}
	}
	return span{s.start + colon + 1, s.end}
}

// valueOf finds the value that follows a name. If the name is a flag whose value is on the next line, it announces
// that as the given kind.
func (f *Filter) valueOf(line string, name span, kind continuation) span {
	at := name.end + len(quoteAt(line, name.end))
	isQuoted := at > name.end
	rest := line[at:]
	switch {
	case strings.HasPrefix(rest, "="):
		return assignedValue(line, name, at+1)
	case strings.HasPrefix(rest, " = "):
		return valueAt(line, at+len(" = "), startsLine(line, name))
	case strings.HasPrefix(rest, ":"):
		return f.fieldValue(line, name, at+1, isQuoted)
	case line[name.start] != '-':
		return span{}
	case strings.TrimLeft(rest, " \t\r,\\") == "":
		f.next = kind
		return span{}
	}

	if isQuoted && rest[0] == ',' { // in a list of arguments
		at++
	} else if rest[0] != ' ' && rest[0] != '\t' {
		return span{}
	}
	v := valueAt(line, skipSpaces(line, at), false)
	if strings.HasPrefix(v.in(line), "--") {
		return span{}
	}
	return v
}

// assignedValue finds the value of NAME=VALUE. It can contain spaces if the pair is quoted or has the line to itself.
func assignedValue(line string, name span, at int) span {
	v := valueAt(line, at, false)
	hasOwnQuotes := v.start > at
	if hasOwnQuotes || v.isEmpty() {
		return v
	}

	end := v.end
	if quote := quoteBefore(line, name.start); quote != "" {
		const maxPassphrase = 200
		end = closingQuote(line[:min(len(line), at+maxPassphrase)], at, quote)
	} else if startsLine(line, name) {
		end = valueAt(line, at, true).end
	}
	if end <= v.end {
		return v
	}
	more := line[v.end:end]
	isCommand := strings.Contains(more, " -") || strings.Contains(more, "=") || strings.Contains(more, "etcd")
	if isCommand {
		return v
	}
	return span{at, end}
}

// fieldValue finds the value of "NAME: VALUE" in YAML, JSON or a sentence.
func (f *Filter) fieldValue(line string, name span, afterColon int, isQuoted bool) span {
	at := skipSpaces(line, afterColon)
	isField := startsLine(line, name)
	if isField && strings.HasPrefix(line[at:], "&") { // A YAML anchor stays, because other lines refer to it.
		at = skipSpaces(line, valueAt(line, at, false).end)
	}
	for _, scheme := range [...]string{"Bearer ", "Basic "} {
		if strings.HasPrefix(line[at:], scheme) {
			return valueAt(line, at+len(scheme), false)
		}
	}

	rest := line[at:]
	isUnquoted := !isQuoted && quoteAt(line, at) == ""
	switch {
	case isField && hasPrefix(rest, "|", ">") && len(strings.TrimSpace(rest)) <= len("|-"):
		f.next, f.blockIndent = yamlBlock, name.start
	case hasPrefix(rest, "{", "[", ">"), isField && hasPrefix(rest, "*"): // a collection, its end or a YAML alias
	case isUnquoted && at == afterColon && isPort(rest):
	case isUnquoted && !isField && continuesSentence(rest):
	default:
		return valueAt(line, at, isField && !isQuoted)
	}
	return span{}
}

func isPort(s string) bool {
	after := strings.TrimLeft(s, "0123456789")
	return after == "" || hasPrefix(after, " ", ",", "/", ":", `"`)
}

// continuesSentence tells "invalid token: signature is invalid" from "invalid token: kXcR.12".
func continuesSentence(s string) bool {
	return hasPrefix(strings.TrimLeft(s, "abcdefghijklmnopqrstuvwxyz"), " ", ": ")
}

// startsLine reports whether a name is the first word of its line, as in YAML or a file of variables.
func startsLine(line string, name span) bool {
	const maxIndent = 200
	if name.start > maxIndent {
		return false
	}
	before := strings.Trim(line[:name.start], " \t-#\"'")
	return before == "" || before == "export"
}

// valueAt returns the text in quotes at a position, or else the word there, or else the rest of the line.
func valueAt(line string, at int, isWholeLine bool) span {
	if quote := quoteAt(line, at); quote != "" {
		return span{at + len(quote), closingQuote(line, at+len(quote), quote)}
	}
	if isWholeLine {
		return span{at, at + len(strings.TrimRight(line[at:], " \t\r\\"))}
	}

	end := at
	for end < len(line) && !endsWord(line, end) {
		end++
	}
	// Punctuation at the end belongs to the list that the word is in.
	return span{at, at + len(strings.TrimRight(line[at:end], ",;]}"))}
}

// endsWord takes a quote for the end of a word only if the word does not go on after it.
func endsWord(line string, at int) bool {
	if quote := quoteAt(line, at); quote != "" {
		next := at + len(quote)
		return next == len(line) || !isAlphanumeric(rune(line[next]))
	}
	return line[at] == ' ' || line[at] == '\t' || line[at] == '\r'
}

// quoteAt returns the quote at a position, with the backslashes that it has in JSON within JSON.
func quoteAt(line string, at int) string {
	const maxBackslashes = 3
	end := at
	for end < len(line) && end-at < maxBackslashes && line[end] == '\\' {
		end++
	}
	if end < len(line) && (line[end] == '"' || line[end] == '\'') {
		return line[at : end+1]
	}
	return ""
}

func quoteBefore(line string, at int) string {
	for _, quote := range [...]string{`\"`, `"`, `'`} {
		if strings.HasSuffix(line[:at], quote) {
			return quote
		}
	}
	return ""
}

// closingQuote returns the position of the next quote that is not escaped, or the end of the line.
func closingQuote(line string, at int, quote string) int {
	for at < len(line) {
		switch found := quoteAt(line, at); {
		case found == quote:
			return at
		case strings.HasPrefix(line[at:], `\\`) && len(found) != len(`\\\"`):
			at += len(`\\`)
		default:
			at += max(len(found), 1)
		}
	}
	return len(line)
}

func skipSpaces(line string, at int) int { return len(line) - len(strings.TrimLeft(line[at:], " \t")) }
