package plan

import (
	"slices"
	"strings"
)

// Quote returns a text as one word of a shell command.
func Quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }

// WriteFile returns a command that writes a text as it is.
func WriteFile(file, text string) string {
	return "cat > " + file + " <<'END_OF_FILE'\n" + strings.TrimSuffix(text, "\n") + "\nEND_OF_FILE"
}

// ReplaceWord replaces a text wherever it is not part of a longer name or number.
func ReplaceWord(command, old, value string) string {
	parts := strings.Split(command, old)
	var out strings.Builder
	for i, part := range parts {
		switch {
		case i == 0:
		case continues(parts[i-1], old) || continues(old, part):
			out.WriteString(old)
		default:
			out.WriteString(value)
		}
		out.WriteString(part)
	}
	return out.String()
}

// ContainsWord reports whether ReplaceWord would find a text.
func ContainsWord(command, word string) bool {
	return word != "" && strings.Contains(command, word) && ReplaceWord(command, word, "") != command
}

// continues reports whether two texts would touch in the middle of a name or a number.
func continues(a, b string) bool {
	isWordByte := func(c byte) bool {
		return c == '_' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
	}
	return a != "" && b != "" && isWordByte(a[len(a)-1]) && isWordByte(b[0])
}

// misspells returns the candidate that a name is probably a slip of the finger for, or "".
func misspells(name string, candidates []string) string {
	at := slices.IndexFunc(candidates, func(candidate string) bool { return isSlip(name, candidate) })
	if at < 0 || slices.Contains(candidates, name) {
		return ""
	}
	return candidates[at]
}

// isSlip reports whether two names differ in one letter, or in the order of two. Names that are numbered or lettered,
// such as etcd1 and etcd2 or HOST_A and HOST_B, are meant to differ.
func isSlip(a, b string) bool {
	const shortest = 4
	if a == b || min(len(a), len(b)) < shortest {
		return false
	}
	start := 0
	for start < min(len(a), len(b)) && a[start] == b[start] {
		start++
	}
	isSuffix := start > 0 && strings.Contains("-_", a[start-1:start]) && len(a) == start+1
	a, b = a[start:], b[start:]
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	isSwap := len(a) == 2 && len(b) == 2 && a[0] == b[1] && a[1] == b[0]
	return (max(len(a), len(b)) == 1 || isSwap) && !isSuffix && !strings.ContainsAny(a+b, "0123456789")
}

// captures returns the different texts that the first group of an expression has matched.
func captures(matches [][]string) (list []string) {
	for _, m := range matches {
		if !slices.Contains(list, m[1]) {
			list = append(list, m[1])
		}
	}
	return list
}
