package etcdconf

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
)

// endOfLine is the word that ends a line without a continuation.
const endOfLine = "\n"

// words splits a command line, a unit or a list of variables. It drops quotes, comments, line continuations and the
// dashes of a YAML list. A systemd Environment= line reads as an export.
func words(text string) (list []string) {
	unquote := strings.NewReplacer(`"`, "", "'", "", `\`, "")
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if strings.HasPrefix(line, ";") {
			continue
		}
		if rest, ok := strings.CutPrefix(line, "Environment="); ok {
			line = "export " + rest
		}
		for w := range strings.FieldsSeq(strings.TrimPrefix(line, "ExecStart=")) {
			if w[0] == '#' {
				break
			}
			list = addWord(list, w, unquote.Replace(w))
		}
		if n := len(list); n > 0 && list[n-1] != endOfLine && !strings.HasSuffix(line, `\`) {
			list = append(list, endOfLine)
		}
	}
	return list
}

// addWord appends a word, or joins it to the one that it continues. raw is the word with its quotes.
func addWord(list []string, raw, w string) []string {
	last, before := len(list)-1, ""
	if last > 0 && list[last] == endOfLine {
		last--
	}
	if last >= 0 {
		before = list[last]
	}
	sameLine := last == len(list)-1
	switch name, _, _ := strings.Cut(w, "="); {
	case (raw == `""` || raw == "''") && sameLine && isFlag(before) && !strings.Contains(before, "="):
		list[last] += "="
	case w == "" || w == "-":
	case sameLine && strings.HasPrefix(before, "ETCD_") && strings.HasSuffix(before, ":"): // as in a Compose file
		list[last] = strings.TrimSuffix(before, ":") + "=" + w
	case len(before) > script.ClusterBytesMax: // It is already too long for any setting, so stop joining.
		return append(list, w)
	case strings.HasSuffix(before, ",") && w[0] != '-' && !isVariable(name), // a list that goes on in the next line
		sameLine && strings.Count(before, "{{") > strings.Count(before, "}}"): // a template
		list[last] += w
		return list[:last+1]
	default:
		return append(list, w)
	}
	return list
}

const variableLetters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

func isVariable(name string) bool { return name != "" && strings.Trim(name, variableLetters) == "" }

// isFlag reports whether a word is a flag, and not a negative number.
func isFlag(word string) bool {
	return len(word) > 1 && word[0] == '-' && (word[1] < '0' || word[1] > '9')
}

// expand replaces $NAME, ${NAME}, ${NAME:-DEFAULT} and $(NAME), and leaves the ones that it does not know. A value that
// would grow past any setting's limit stays as it is.
func expand(value string, variables map[string]string) string {
	var out strings.Builder
	for rest := value; ; {
		before, after, found := strings.Cut(rest, "$")
		out.WriteString(before)
		if out.Len() > script.ClusterBytesMax {
			return value
		} else if !found {
			return out.String()
		}
		var name string
		switch {
		case strings.HasPrefix(after, "{"):
			name, rest, _ = strings.Cut(after[1:], "}")
		case strings.HasPrefix(after, "("):
			name, rest, _ = strings.Cut(after[1:], ")")
		default:
			rest = strings.TrimLeft(after, variableLetters)
			name = after[:len(after)-len(rest)]
		}
		name, fallback, hasFallback := strings.Cut(name, ":-")
		switch text, ok := variables[name]; {
		case hasFallback && text == "":
			out.WriteString(fallback)
		case ok:
			out.WriteString(text)
		default:
			out.WriteString("$" + after[:len(after)-len(rest)])
		}
	}
}
