package json

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
)

// ErrSyntax is what Parse wraps.
var ErrSyntax = errors.New("this is no JSON")

// depthMost bounds how deep arrays and objects may lie in each other.
const depthMost = 100

// Parse reads a text that is one value. An error names the byte where it stopped, counted from 0.
func Parse(text string) (Value, error) {
	r := Reader{Text: text}
	v, ok := r.Next()
	if ok && !r.More() {
		return v, nil
	}
	return Value{}, fmt.Errorf("%w: byte %d", ErrSyntax, min(r.Pos, len(text)))
}

// Reader reads values that stand behind each other.
type Reader struct {
	Text string
	Pos  int // of the first byte that has not been read
}

// More reports whether anything but space is left.
func (r *Reader) More() bool {
	r.skip()
	return r.Pos < len(r.Text)
}

// Next reads the next value. ok is false if what stands there is none.
func (r *Reader) Next() (v Value, ok bool) { return r.value(0) }

func (r *Reader) skip() {
	for r.Pos < len(r.Text) && strings.IndexByte(" \t\r\n", r.Text[r.Pos]) >= 0 {
		r.Pos++
	}
}

func (r *Reader) take(c byte) bool {
	r.skip()
	if r.Pos < len(r.Text) && r.Text[r.Pos] == c {
		r.Pos++
		return true
	}
	return false
}

func (r *Reader) value(depth int) (v Value, ok bool) {
	r.skip()
	if r.Pos == len(r.Text) || depth > depthMost {
		return v, false
	}
	switch r.Text[r.Pos] {
	case '{':
		return r.object(depth)
	case '[':
		return r.array(depth)
	case '"':
		v.Kind = IsString
		v.Text, ok = r.String()
		return v, ok
	}
	for kind, word := range [...]string{IsNull: "null", IsFalse: "false", IsTrue: "true"} {
		if strings.HasPrefix(r.Text[r.Pos:], word) {
			r.Pos += len(word)
			return Value{Kind: Kind(kind)}, true
		}
	}
	n := r.Pos
	for n < len(r.Text) && strings.IndexByte("+-.eE0123456789", r.Text[n]) >= 0 {
		n++
	}
	v = Value{Kind: IsNumber, Text: r.Text[r.Pos:n]}
	if !isNumber(v.Text) {
		return v, false
	}
	r.Pos = n
	return v, true
}

// isNumber reports whether a text is a number of JSON. Zeros in front are let through, as jq does.
func isNumber(s string) bool {
	whole, rest := text.Digits(strings.TrimPrefix(s, "-"))
	if after, ok := strings.CutPrefix(rest, "."); ok {
		fraction, after := text.Digits(after)
		if rest = after; fraction == "" {
			return false
		}
	}
	if rest != "" && (rest[0] == 'e' || rest[0] == 'E') {
		rest = rest[1:]
		if rest != "" && (rest[0] == '+' || rest[0] == '-') {
			rest = rest[1:]
		}
		exponent, after := text.Digits(rest)
		if rest = after; exponent == "" {
			return false
		}
	}
	return whole != "" && rest == ""
}

func (r *Reader) array(depth int) (v Value, ok bool) {
	v.Kind = IsArray
	r.Pos++
	if r.take(']') {
		return v, true
	}
	for {
		x, ok := r.value(depth + 1)
		if !ok {
			return v, false
		}
		v.List = append(v.List, x)
		if r.take(']') {
			return v, true
		}
		if !r.take(',') {
			return v, false
		}
	}
}

// manyKeys is how many keys an object has at least when looking through all of them for each would take long.
const manyKeys = 64

func (r *Reader) object(depth int) (v Value, ok bool) {
	v.Kind = IsObject
	var places map[string]int // of the keys, once there are many
	r.Pos++
	if r.take('}') {
		return v, true
	}
	for {
		r.skip()
		key, ok := r.String()
		if !ok || !r.take(':') {
			return v, false
		}
		x, ok := r.value(depth + 1)
		if !ok {
			return v, false
		}
		at, known := places[key]
		if places == nil {
			at = slices.Index(v.Keys, key)
			known = at >= 0
		}
		if known { // the last of the same name counts
			v.List[at] = x
		} else {
			v.Keys, v.List = append(v.Keys, key), append(v.List, x)
			places = placed(places, v.Keys)
		}
		if r.take('}') {
			return v, true
		}
		if !r.take(',') {
			return v, false
		}
	}
}

// placed adds the last key to the places of all.
func placed(places map[string]int, keys []string) map[string]int {
	switch {
	case places != nil:
		places[keys[len(keys)-1]] = len(keys) - 1
	case len(keys) == manyKeys:
		places = make(map[string]int, 2*manyKeys)
		for i, key := range keys {
			places[key] = i
		}
	}
	return places
}

// String reads a string in its quotes, which has to begin right here.
func (r *Reader) String() (s string, ok bool) {
	if r.Pos == len(r.Text) || r.Text[r.Pos] != '"' {
		return "", false
	}
	rest := r.Text[r.Pos+1:]
	// The most frequent case, a string without escapes, shares the text.
	if n := strings.IndexByte(rest, '"'); n >= 0 && strings.IndexByte(rest[:n], '\\') < 0 {
		r.Pos += n + 2
		return rest[:n], true
	}
	var b strings.Builder
	for r.Pos++; r.Pos < len(r.Text); r.Pos++ {
		switch c := r.Text[r.Pos]; {
		case c == '"':
			r.Pos++
			return b.String(), true
		case c == '\\' && r.Pos+1 < len(r.Text):
			r.Pos++
			if !r.escape(&b) {
				return "", false
			}
		default:
			b.WriteByte(c)
		}
	}
	return "", false
}

func (r *Reader) escape(b *strings.Builder) bool {
	c := r.Text[r.Pos]
	if i := strings.IndexByte(`"\/bfnrt`, c); i >= 0 {
		b.WriteByte("\"\\/\b\f\n\r\t"[i])
		return true
	}
	if c != 'u' || r.Pos+4 >= len(r.Text) {
		return false
	}
	n, err := strconv.ParseUint(r.Text[r.Pos+1:r.Pos+5], 16, 32)
	if r.Pos += 4; err != nil {
		return false
	}
	if n >= 0xd800 && n < 0xdc00 && strings.HasPrefix(r.Text[r.Pos+1:], `\u`) && r.Pos+6 < len(r.Text) {
		if low, err := strconv.ParseUint(r.Text[r.Pos+3:r.Pos+7], 16, 32); err == nil && low >= 0xdc00 && low < 0xe000 {
			n = 0x10000 + (n-0xd800)<<10 + (low - 0xdc00)
			r.Pos += 6
		}
	}
	b.WriteRune(rune(n))
	return true
}
