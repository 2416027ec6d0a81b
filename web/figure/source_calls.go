package figure

import (
	"encoding/base64"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/playback/figurescript"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/fromrun"
)

// These calls give the editor a script to start from.

func fromRun(c call) (any, error) {
	l, err := player.Decode(c.text("fragment"))
	if err != nil {
		return nil, err
	}
	return fromrun.Walkthrough(l, &rehearsal{})
}

func fromFigure(c call) (any, error) {
	script := walkthrough.FromFigure(c.text("title"), c.text("view"), c.text("controls"), c.text("script"))
	_, hasSpeed := figurescript.ParseSpeed(c.text("speed")) // The attribute can also be "adaptive".
	return walkthrough.WithPlayback(script, c.text("autoplay") == "true", when(hasSpeed, c.text("speed"))), nil
}

// decodeFile returns the text in a file's bytes, which arrive in Base64.
func decodeFile(c call) (any, error) {
	contents, err := base64.StdEncoding.DecodeString(c.text("bytes"))
	if err != nil {
		return nil, err
	}
	text, err := textfile.Decode(string(contents))
	if err != nil {
		return nil, err
	}
	if strings.ContainsRune(text, 0) || !utf8.ValidString(text) {
		return nil, msg.Errorf("it is not UTF-8 text. If it is a script, save it as UTF-8")
	}
	return withPlainSpaces(text), nil
}

// withPlainSpaces repairs the lines in which a web page or a word processor has made every space non-breaking.
func withPlainSpaces(text string) string {
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		if !strings.Contains(l, " ") {
			lines[i] = strings.ReplaceAll(l, "\u00a0", " ")
		}
	}
	return strings.Join(lines, "\n")
}
