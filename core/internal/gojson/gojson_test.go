package gojson

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
)

func TestErrorsAreThoseOfEncodingJSON(t *testing.T) {
	// Go 1.27 rewords these errors. The simulated Kubernetes is built with an earlier Go, so with a later one the test
	// can compare only which texts are refused.
	sameWording := strings.Contains(json.Unmarshal([]byte("1.x"), new(any)).Error(), "after decimal point")
	for _, text := range []string{``, `{`, `{a`, `{"a"`, `{"a" 1}`, `{"a":1 2}`, `{"a":1,}`, `[1 2]`, `[1,]`, `{}1`, `i`,
		"\xb7", `'a'`, `"a`, "\"\n\"", `"\q"`, `"\u12x"`, `trux`, `nil`, `-x`, `1.x`, `1ex`, `01`,
		` {"a": [1.5e-3, true, null, "\u00e9\n"], "b": {}} `} {
		var want json.SyntaxError
		wantMessage := ""
		if err, ok := errors.AsType[*json.SyntaxError](json.Unmarshal([]byte(text), new(any))); ok {
			want, wantMessage = *err, err.Error()
		}
		message, offset := Check(text)
		if (message == "") != (wantMessage == "") ||
			sameWording && message != "" && (message != wantMessage || int64(offset) != want.Offset) {
			t.Errorf("%q: got %q at %d, want %q at %d", text, message, offset, wantMessage, want.Offset)
		}
	}
}
