package readings

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// shownBytes is more of a key or a value than any view has room for.
const shownBytes = 120

// Value returns a value as one short line. A long one is described by its size.
func Value(value string) string {
	if len(value) > shownBytes {
		return tr.Size(int64(len(value)))
	}
	if value == "" {
		return `""`
	}
	return printable(value)
}

// Returned returns a value as a sentence about a read quotes it. One that is not text is described by its size.
func Returned(value string) string {
	isControl := func(r rune) bool { return unicode.IsControl(r) && !unicode.IsSpace(r) }
	if !utf8.ValidString(value) || strings.ContainsFunc(value, isControl) {
		return tr.T("%s of binary data", tr.Size(int64(len(value))))
	}
	return membernames.Verbatim(api.Shorten(value))
}

// Key returns a key as one line of limited length.
func Key(key string) string {
	if len(key) > shownBytes {
		key = key[:shownBytes/2] + "…" + key[len(key)-shownBytes/2:]
	}
	return printable(key)
}

// LastSegment returns what follows the last slash of a key, or the whole key if it is short.
func LastSegment(key string) string {
	if i := strings.LastIndexByte(strings.TrimSuffix(key, "/"), '/'); i > 0 && len(key) > 12 {
		return Key(key[i+1:])
	}
	return Key(key)
}

// Directory returns the prefix by which a key is grouped: "/registry/pods/" for a pod, otherwise its first segment.
// A key without a slash after its first character has none.
func Directory(key string) string {
	start := 1
	if strings.HasPrefix(key, "/registry/") {
		start = len("/registry/")
	}
	key = key[:min(len(key), shownBytes)]
	if len(key) > start {
		if i := strings.IndexByte(key[start:], '/'); i >= 0 {
			return key[:start+i+1]
		}
	}
	return ""
}

func printable(s string) string {
	return membernames.Verbatim(strings.Map(func(r rune) rune {
		if unicode.IsGraphic(r) {
			return r
		}
		return '·'
	}, strings.ToValidUTF8(membernames.Plain(s), "·")))
}
