package script

import "github.com/etcdscope/etcdscope/internal/textfile"

// Decode returns the text in the contents of a script or lesson file, which may have a byte order mark, be UTF-16, or
// end its lines with \r\n or \r. Its error is of type Errors.
func Decode(contents string) (string, error) {
	text, err := textfile.Decode(contents)
	if err != nil {
		return "", Errors{{Line: 1, Col: 1, Msg: err.Error()}}
	}
	return text, nil
}
