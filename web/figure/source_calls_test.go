package figure

import (
	"encoding/base64"
	"testing"
)

func TestAFileIsReadHoweverItWasSaved(t *testing.T) {
	for contents, want := range map[string]any{
		"\ufeffsay a\r\n":             "say a\n",
		"say\u00a0a\nput a 1\u00a0kB": "say a\nput a 1\u00a0kB",
		"say caf\xe9":                 nil,
	} {
		encoded := base64.StdEncoding.EncodeToString([]byte(contents))
		got, err := decodeFile(call{text: func(string) string { return encoded }})
		if got != want || (err != nil) != (want == nil) {
			t.Errorf("%q gives %q and the error %v, want %q", contents, got, err, want)
		}
	}
}
