package cmdtext

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Punctuated ends a note with a period, unless a colon in its last sentence introduces something to copy.
func Punctuated(note msg.Text) string {
	if english := note.String(); strings.LastIndex(english, ": ") > strings.LastIndex(english, ". ") {
		return tr.Of(note)
	}
	return strings.TrimSuffix(tr.Of(note), ".") + "."
}

// informational matches what etcd's tools, cfssl and openssl print on standard error when all is well.
var informational = lazy.Regexp(`\tinfo\t|\[INFO\]|^(-----$|subject=|writing RSA key|.* self-signature ok)`)

// IsInformational reports whether a text on standard error is only a program's log, and should not look like an error.
func IsInformational(stderr string) bool {
	for line := range strings.Lines(stderr) {
		if !informational().MatchString(strings.TrimSuffix(line, "\n")) {
			return false
		}
	}
	return true
}
