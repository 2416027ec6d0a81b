package script

import (
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Decode returns the text in the contents of a script or lesson file, which may have a byte order mark, be UTF-16, or
// end its lines with \r\n or \r. Its error is of type Errors.
func Decode(contents string) (string, error) {
	text, err := textfile.Decode(contents)
	if err != nil {
		return "", Errors{NewError(1, 1, msg.Of(err))}
	}
	return text, nil
}

// blameInvisible replaces the error of a line that has a space which is not one, as text copied from a web page does.
func blameInvisible(line string, err *Error) *Error {
	at := strings.IndexAny(line, "\u00a0\u202f\u2007\u200b\ufeff")
	if at < 0 || strings.ContainsAny(line[:at], `'"#`) {
		return err
	}
	return NewError(err.Line, 1+utf8.RuneCountInString(line[:at]),
		msg.New("This is a non-breaking or zero-width space. Retype it as an ordinary space."))
}
