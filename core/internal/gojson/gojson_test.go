package gojson

import (
	"encoding/json"
	"testing"
)

// The messages and offsets were recorded from encoding/json in Go 1.26.8.
func TestErrorsAreThoseOfEncodingJSON(t *testing.T) {
	for _, want := range []struct {
		text    string
		offset  int
		message string
	}{
		{``, 0, `unexpected end of JSON input`},
		{`{`, 1, `unexpected end of JSON input`},
		{`{a`, 2, `invalid character 'a' looking for beginning of object key string`},
		{`{"a"`, 4, `unexpected end of JSON input`},
		{`{"a" 1}`, 6, `invalid character '1' after object key`},
		{`{"a":1 2}`, 8, `invalid character '2' after object key:value pair`},
		{`{"a":1,}`, 8, `invalid character '}' looking for beginning of object key string`},
		{`[1 2]`, 4, `invalid character '2' after array element`},
		{`[1,]`, 4, `invalid character ']' looking for beginning of value`},
		{`{}1`, 3, `invalid character '1' after top-level value`},
		{`i`, 1, `invalid character 'i' looking for beginning of value`},
		{"\xb7", 1, `invalid character '·' looking for beginning of value`},
		{`'a'`, 1, `invalid character '\'' looking for beginning of value`},
		{`"a`, 2, `unexpected end of JSON input`},
		{"\"\n\"", 2, `invalid character '\n' in string literal`},
		{`"\q"`, 3, `invalid character 'q' in string escape code`},
		{`"\u12x"`, 6, `invalid character 'x' in \u hexadecimal character escape`},
		{`trux`, 4, `invalid character 'x' in literal true (expecting 'e')`},
		{`nil`, 2, `invalid character 'i' in literal null (expecting 'u')`},
		{`-x`, 2, `invalid character 'x' in numeric literal`},
		{`1.x`, 3, `invalid character 'x' after decimal point in numeric literal`},
		{`1ex`, 3, `invalid character 'x' in exponent of numeric literal`},
		{`01`, 2, `invalid character '1' after top-level value`},
		{` {"a": [1.5e-3, true, null, "\u00e9\n"], "b": {}} `, 0, ``},
	} {
		message, offset := Check(want.text)
		if message != want.message || message != "" && offset != want.offset {
			t.Errorf("%q: got %q at %d, want %q at %d", want.text, message, offset, want.message, want.offset)
		}
		if json.Valid([]byte(want.text)) != (message == "") {
			t.Errorf("%q: encoding/json disagrees about whether this is valid", want.text)
		}
	}
}
