package codeblock

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/shell"
)

// Word is a word of a command.
type Word struct {
	Start, End int    // in the command's text
	Text       string // without its quotes

	parts []shell.Part
}

// Words are a program's name and arguments, with whatever comes before the name.
type Words []Word

func newWord(from shell.Word) Word {
	w := Word{Start: from.Start, End: from.End, parts: from.Parts}
	var text strings.Builder
	for i := range w.parts {
		w.parts[i].Text = reveal.Replace(w.parts[i].Text)
		text.WriteString(w.parts[i].Text)
	}
	w.Text = text.String()
	return w
}

func newWords(from []shell.Word) (words Words) {
	for _, w := range from {
		words = append(words, newWord(w))
	}
	return words
}

// IsLiteral reports whether a word has nothing to expand.
func (w Word) IsLiteral() bool {
	return !slices.ContainsFunc(w.parts, func(p shell.Part) bool { return !p.Literal })
}

// Assignment splits NAME=VALUE. The name is "" for any other word.
func (w Word) Assignment() (name, value string) {
	name, value, found := strings.Cut(w.Text, "=")
	isForeign := func(r rune) bool {
		return r != '_' && (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z')
	}
	if !found || name == "" || name[0] <= '9' || strings.ContainsFunc(name, isForeign) {
		return "", ""
	}
	return name, value
}

// launchers run the rest of their line.
var launchers = []string{"sudo", "-E", "env", "exec", "nohup", "time"}

// Bare returns a command without the variables and launchers before its program.
func (ws Words) Bare() Words {
	for len(ws) > 0 {
		name, _ := ws[0].Assignment()
		if name == "" && !slices.Contains(launchers, ws[0].Text) {
			break
		}
		ws = ws[1:]
	}
	return ws
}

// Program returns the name of a command's program, without its directory.
func (ws Words) Program() string { return base(ws.Bare().At(0)) }

// At returns the text of a word, or "" if there are fewer.
func (ws Words) At(i int) string {
	if i < 0 || i >= len(ws) {
		return ""
	}
	return ws[i].Text
}

// Index returns the position of the first word that is one of the texts, or -1.
func (ws Words) Index(texts ...string) int {
	return slices.IndexFunc(ws, func(w Word) bool { return slices.Contains(texts, w.Text) })
}

// Has reports whether any word is one of the texts.
func (ws Words) Has(texts ...string) bool { return ws.Index(texts...) >= 0 }

// Mentions reports whether any word contains a text.
func (ws Words) Mentions(text string) bool {
	return slices.ContainsFunc(ws, func(w Word) bool { return strings.Contains(w.Text, text) })
}

// From returns the words from a program's name on, which may follow ssh or docker exec. It is nil without that program.
func (ws Words) From(program string) Words {
	for i, w := range slices.Backward(ws) {
		if base(w.Text) == program {
			return ws[i:]
		}
	}
	return nil
}

// Flag returns the value of a flag, written with an equals sign or as the next word.
func (ws Words) Flag(name string) string {
	for i, w := range ws {
		if w.Text == name {
			return ws.At(i + 1)
		}
		if value, found := strings.CutPrefix(w.Text, name+"="); found {
			return value
		}
	}
	return ""
}

// valueFlags are the flags that take the next word as their value, by program.
var valueFlags = map[string]string{
	"etcdctl": etcdFlags,
	"etcdutl": etcdFlags,
	"kubectl": " -n --namespace -o --output -l --selector -f --filename -c --container --kubeconfig --context ",
	"ssh":     " -i -o -p -l -F -J ",
	"scp":     " -i -o -P -F -J ",
	"docker":  " -e --env -u --user -w --workdir ",
	"podman":  " -e --env -u --user -w --workdir ",
	"mkdir":   " -m ",
	"timeout": " -s -k ",
}

const etcdFlags = " --endpoints --cacert --cert --key --user --password -w --write-out --dial-timeout " +
	"--command-timeout --keepalive-time --keepalive-timeout -d --discovery-srv --lease --rev --limit --order " +
	"--sort-by --consistency --ttl --peer-urls --data-dir --wal-dir --name --initial-cluster --initial-cluster-token " +
	"--initial-advertise-peer-urls --bump-revision --new-user-password "

// Operands returns a program's arguments without its flags and their values. They start with any subcommand.
func (ws Words) Operands() (operands Words) {
	ws = ws.Bare()
	takingValues := valueFlags[ws.Program()]
	for i := 1; i < len(ws); i++ {
		switch text := ws[i].Text; {
		case text == "--":
			return append(operands, ws[i+1:]...)
		case !strings.HasPrefix(text, "-") || text == "-":
			operands = append(operands, ws[i])
		case strings.Contains(takingValues, " "+text+" "):
			i++
		}
	}
	return operands
}

// Is reports whether the words call a program, with the given subcommands.
func (ws Words) Is(program string, subcommands ...string) bool {
	if ws.Program() != program {
		return false
	}
	operands := ws.Operands()
	for i, name := range subcommands {
		if operands.At(i) != name {
			return false
		}
	}
	return true
}

// Join returns the texts of the words, with spaces between them.
func (ws Words) Join() string {
	texts := make([]string, len(ws))
	for i, w := range ws {
		texts[i] = w.Text
	}
	return strings.Join(texts, " ")
}

func base(path string) string {
	return strings.TrimSuffix(path[strings.LastIndexAny(path, `/\`)+1:], ".exe")
}
