package gojson

import (
	"encoding/json"
	"errors"
	"testing"
)

func TestErrorsAreThoseOfEncodingJSON(t *testing.T) {
	for _, text := range []string{``, `{`, `{a`, `{"a"`, `{"a" 1}`, `{"a":1 2}`, `{"a":1,}`, `[1 2]`, `[1,]`, `{}1`, `i`,
		"\xb7", `'a'`, `"a`, "\"\n\"", `"\q"`, `"\u12x"`, `trux`, `nil`, `-x`, `1.x`, `1ex`, `01`,
		` {"a": [1.5e-3, true, null, "\u00e9\n"], "b": {}} `} {
		var want json.SyntaxError
		wantMessage := ""
		if err, ok := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(text), new(any))); ok {
			want, wantMessage = *err, err.Error()
		}
		if message, offset := Check(text); message != wantMessage || message != "" && int64(offset) != want.Offset {
			t.Errorf("%q: got %q at %d, want %q at %d", text, message, offset, wantMessage, want.Offset)
		}
	}
}
