// Package gojson words JSON syntax errors and prints decoded values as Go does, because kubectl and the API server
// show both to their users. It cannot ask encoding/json for those errors, because their wording depends on the version
// of Go. The simulated Kubernetes has that of Go 1.26, and a run must print the same text whichever Go has built it.
package gojson

import (
	"strconv"
	"strings"
)

// UnexpectedEnd is the message for text that stops in the middle of a value.
const UnexpectedEnd = "unexpected end of JSON input"

// maxDepth is how deeply encoding/json lets values nest.
const maxDepth = 10000

// Check returns the first syntax error in text and how many bytes had been read then, or "" if text is one JSON value.
func Check(text string) (message string, offset int) {
	s := scanner{text: text}
	if s.value(0) {
		s.skipSpace()
		if s.pos < len(text) {
			s.fail("after top-level value")
		}
	}
	return s.message, min(s.pos+1, len(text))
}

// First returns the length of the value that text starts with, or the error that Go's stream decoder reports for it.
func First(text string) (length int, message string) {
	s := scanner{text: text}
	if !s.value(0) && s.message == UnexpectedEnd {
		return 0, "unexpected EOF"
	}
	return s.pos, s.message
}

type scanner struct {
	text    string
	pos     int
	message string
}

// fail records an error at the current byte. It always returns false.
func (s *scanner) fail(context string) bool {
	s.message = UnexpectedEnd
	if s.pos < len(s.text) {
		s.message = "invalid character " + strconv.QuoteRune(rune(s.text[s.pos])) + " " + context
	}
	return false
}

// take consumes the next byte if it is one of set.
func (s *scanner) take(set string) bool {
	ok := s.pos < len(s.text) && strings.IndexByte(set, s.text[s.pos]) >= 0
	if ok {
		s.pos++
	}
	return ok
}

// takeAll consumes all following bytes that are in set, and reports whether there were any.
func (s *scanner) takeAll(set string) bool {
	start := s.pos
	s.pos = len(s.text) - len(strings.TrimLeft(s.text[start:], set))
	return s.pos > start
}

func (s *scanner) skipSpace() { s.takeAll(" \t\r\n") }

// token consumes white space and then the next byte if it is one of set.
func (s *scanner) token(set string) bool {
	s.skipSpace()
	return s.take(set)
}

func (s *scanner) value(depth int) bool {
	s.skipSpace()
	switch {
	case depth > maxDepth:
		return s.fail("exceeded max depth")
	case s.take("{"):
		return s.token("}") || s.members(depth)
	case s.take("["):
		return s.token("]") || s.elements(depth)
	case s.take(`"`):
		return s.string()
	case s.take("t"):
		return s.literal("true")
	case s.take("f"):
		return s.literal("false")
	case s.take("n"):
		return s.literal("null")
	case s.take("-"):
		return s.number("in numeric literal")
	}
	return s.number("looking for beginning of value")
}

func (s *scanner) members(depth int) bool {
	for {
		switch {
		case !s.token(`"`):
			return s.fail("looking for beginning of object key string")
		case !s.string():
			return false
		case !s.token(":"):
			return s.fail("after object key")
		case !s.value(depth + 1):
			return false
		case !s.token(","):
			return s.take("}") || s.fail("after object key:value pair")
		}
	}
}

func (s *scanner) elements(depth int) bool {
	for s.value(depth + 1) {
		if !s.token(",") {
			return s.take("]") || s.fail("after array element")
		}
	}
	return false
}

// string consumes the rest of a string after its opening quote.
func (s *scanner) string() bool {
	for !s.take(`"`) {
		switch {
		case s.pos == len(s.text) || s.text[s.pos] < ' ':
			return s.fail("in string literal")
		case !s.take(`\`):
			s.pos++
		case s.take("u"):
			for range 4 {
				if !s.take("0123456789abcdefABCDEF") {
					return s.fail(`in \u hexadecimal character escape`)
				}
			}
		case !s.take(`"\/bfnrt`):
			return s.fail("in string escape code")
		}
	}
	return true
}

// literal consumes the rest of a word after its first letter.
func (s *scanner) literal(word string) bool {
	for i := 1; i < len(word); i++ {
		if !s.take(word[i : i+1]) {
			return s.fail("in literal " + word + " (expecting '" + word[i:i+1] + "')")
		}
	}
	return true
}

// number consumes an unsigned number. context words the error if there is no digit.
func (s *scanner) number(context string) bool {
	const digits = "0123456789"
	if !s.take("0") && !s.takeAll(digits) {
		return s.fail(context)
	}
	if s.take(".") && !s.takeAll(digits) {
		return s.fail("after decimal point in numeric literal")
	}
	if !s.take("eE") {
		return true
	}
	s.take("+-")
	return s.takeAll(digits) || s.fail("in exponent of numeric literal")
}
