package golden

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"io"
	"regexp"
	"strings"
)

const linkPrefix = "#walkthrough=2."

var packedLink = regexp.MustCompile(regexp.QuoteMeta(linkPrefix) + `[\w-]+`)

// unpackLinks replaces each link to a walkthrough with its script. The compressed bytes differ between versions of Go,
// and a digest should change only when the script does.
func unpackLinks(text string) string {
	return packedLink.ReplaceAllStringFunc(text, func(link string) string {
		script, err := unpack(strings.TrimPrefix(link, linkPrefix))
		if err != nil {
			return link
		}
		return linkPrefix + string(script)
	})
}

func unpack(encoded string) ([]byte, error) {
	packed, err := base64.RawURLEncoding.DecodeString(encoded)
	if err != nil {
		return nil, err
	}
	r, err := zlib.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}
