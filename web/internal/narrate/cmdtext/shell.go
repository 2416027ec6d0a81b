package cmdtext

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// CtrlC is the console input for that key.
const CtrlC = "\x03"

// savedComment tells the editor's here-documents, which are known to succeed, from typed ones. Being part of the
// command, it survives in a link.
const savedComment = " # saved in the editor: "

// AsSave labels the here-document with which the editor writes a file, unless that makes it too long for a link.
func AsSave(c script.Shell, file string) script.Shell {
	labeled := c
	labeled.Text = strings.Replace(c.Text, "'\n", "'"+savedComment+strconv.QuoteToASCII(path.Base(file))+"\n", 1)
	if _, err := script.Parse(labeled.String()); err != nil || strings.Contains(file, "\n") {
		return c
	}
	return labeled
}

// SavedFile returns the name to show for the file that a command from AsSave writes, or "" for any other command.
func SavedFile(c script.Command) string {
	const nameMost = 40
	typed, _ := c.(script.Shell)
	first, _, _ := strings.Cut(typed.Text, "\n")
	_, quoted, _ := strings.Cut(first, savedComment)
	name, _ := strconv.Unquote(quoted)
	return membernames.Verbatim(tr.Clip(name, nameMost))
}

// ShellLabel names a shell's text in a word or two. It returns "" if the text only sets variables.
func ShellLabel(c script.Shell) string {
	const labelMost = 24
	if file := SavedFile(c); file != "" {
		return tr.T("%s saved", file)
	}

	var first []string
	isPiped := false
	calls := shell.OutlineOf(c.Text).Calls
	for _, call := range calls {
		words := programAndArguments(call)
		switch {
		case call.Substituted:
			continue
		case call.InLoop, first != nil && words != nil && !isPiped:
			return tr.T("script")
		case first == nil:
			first = words
		}
		isPiped = call.Piped
	}
	substitutes := slices.ContainsFunc(calls, func(call shell.Call) bool { return call.Substituted })
	switch {
	case first == nil && !substitutes:
		return ""
	case first == nil, strings.Contains(first[0], "$"):
		return tr.T("script")
	}

	label := path.Base(first[0])
	hasSubcommand := len(first) > 1 && first[1] != "" && !strings.ContainsAny(first[1][:1], "-$")
	if hasSubcommand && strings.HasSuffix(label, "tl") { // etcdctl, etcdutl, kubectl, systemctl or crictl
		label += " " + first[1]
	}
	return membernames.Verbatim(tr.Clip(label, labelMost))
}

// programAndArguments returns a call's words from its program's name on, or nil if it only sets variables.
func programAndArguments(call shell.Call) (words []string) {
	for _, w := range call.Words {
		var text strings.Builder
		for _, part := range w.Parts {
			text.WriteString(part.Text)
		}
		word := text.String()
		isPreamble := strings.Contains(word, "=") || word == "export" || word == "sudo"
		if words != nil || !isPreamble {
			words = append(words, word)
		}
	}
	return words
}
