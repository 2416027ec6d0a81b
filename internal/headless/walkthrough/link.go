package walkthrough

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Prefix begins the fragment of every link to a walkthrough.
const Prefix = "#walkthrough="

const linkVersion = 2

// Link is a walkthrough and a place in it. As a URL fragment, it reads:
//
//	#walkthrough=2.SCRIPT&step=2&choices=0.3&present
//
// The script follows a line with the script.Defaults that it was written for, which version 1 lacks. The two are
// compressed with zlib, whose checksum catches a damaged link, and then encoded as base64url.
type Link struct {
	Script  string
	Step    int   // how many steps have been taken
	Choices []int // the position of each slider and choice; nil leaves them at their initial values
	Present bool
}

// Fragment returns the link's URL fragment.
func (l Link) Fragment() string {
	var packed bytes.Buffer
	w := zlib.NewWriter(&packed)
	_, _ = io.WriteString(w, string(script.CurrentDefaults)+"\n"+l.Script) // Writing to memory cannot fail.
	_ = w.Close()
	encoded := base64.RawURLEncoding.EncodeToString(packed.Bytes())
	return Prefix + strconv.Itoa(linkVersion) + "." + encoded + l.Place()
}

// Place returns the part of the fragment that follows the script.
func (l Link) Place() (text string) {
	if l.Step > 0 {
		text += "&step=" + strconv.Itoa(l.Step)
	}
	separator := "&choices="
	for _, position := range l.Choices {
		text += separator + strconv.Itoa(position)
		separator = "."
	}
	if l.Present {
		text += "&present"
	}
	return text
}

// ParseLink reads a URL fragment. It ignores parameters that it does not know.
func ParseLink(fragment string) (Link, error) {
	if len(fragment) > 2*script.ScriptBytesMax {
		return Link{}, tooLarge()
	}
	packed, place, _ := strings.Cut(strings.TrimPrefix(fragment, Prefix), "&")
	text, err := unpack(packed)
	if err != nil {
		return Link{}, err
	}

	l := Link{Script: text}
	for parameter := range strings.SplitSeq(place, "&") {
		switch name, value, _ := strings.Cut(parameter, "="); name {
		case "step":
			l.Step = count(value)
		case "choices":
			l.Choices = nil
			for _, position := range strings.SplitN(value, ".", controls.Most) {
				l.Choices = append(l.Choices, count(position))
			}
		case "present":
			l.Present = true
		}
	}
	return l, nil
}

// count reads a number that is not negative. Anything else counts as 0, because the walkthrough can still be shown.
func count(text string) int {
	n, _ := strconv.ParseUint(text, 10, 16)
	return int(n)
}

// maxDefaultsBytes is the room for the line before the script.
const maxDefaultsBytes = 256

// unpack returns the script of a link, with the meaning that it had when the link was made.
func unpack(packed string) (string, error) {
	damaged := msg.Errorf("This link is incomplete or damaged. Ask its sender for the whole link, or for the file.")
	number, encoded, _ := strings.Cut(packed, ".")
	version := count(number)
	if version > linkVersion {
		return "", msg.Errorf("This link needs a newer version of etcdscope.")
	}

	r, err := zlib.NewReader(base64.NewDecoder(base64.RawURLEncoding, strings.NewReader(encoded)))
	if err != nil || version == 0 {
		return "", damaged
	}
	payload, err := io.ReadAll(io.LimitReader(r, maxDefaultsBytes+script.ScriptBytesMax+1))
	defaults, text := string(script.FormerDefaults), string(payload)
	if version > 1 {
		defaults, text, _ = strings.Cut(text, "\n")
	}
	if len(text) > script.ScriptBytesMax {
		return "", tooLarge()
	}
	if err != nil || !utf8.Valid(payload) || len(defaults) >= maxDefaultsBytes || !strings.Contains(defaults, "=") {
		return "", damaged
	}
	return Pin(text, script.Defaults(defaults)), nil
}

func tooLarge() error {
	return msg.Errorf("A figure's script must be text of at most %d bytes.", script.ScriptBytesMax)
}
