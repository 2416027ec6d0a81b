package figurescript

import (
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

var (
	shellWord = regexp.MustCompile(`(?:'[^']*'|"(?:\\.|[^"\\])*"|\S)+`)
	// figureWords begin the lines that are not commands.
	figureWords = []string{"button", "step", "slider", "choice", "say", "clear", "start", "record", "expect", "config"}
	// connectors are followed by a command on the same line.
	connectors = []string{"--", "|", "&&", "||", "!", "{", "(", "if", "then", "else", "do", "while", "until", "from",
		"etcdctl", "kubectl", "help"}
)

// joined returns a mistake if a script is one line that reads as several. Vue and minifiers join an element's lines,
// and "put a 1 put b 2" would run without an error, because etcdctl ignores extra arguments.
func joined(text string) error {
	lines := slices.DeleteFunc(linesOf(text), func(l line) bool { return strings.TrimSpace(l.Text) == "" })
	if len(lines) != 1 {
		return nil
	}
	words := shellWord.FindAllString(lines[0].Text, 100) // The second line begins early, or not at all.
	limit := len(words)
	if limit > 0 && (words[0] == "choice" || words[0] == "slider") {
		limit-- // Its last label may end in any word, such as "defrag".
	}
	var starts []int
	for i := 1; i < limit; i++ {
		if mayBeginLine(words[:i], words[i]) {
			starts = append(starts, i)
		}
	}
	for n, start := range starts {
		endsLine := func(end int) bool { return isWholeLine(words[start:end]) }
		if isWholeLine(words[:start]) && (slices.ContainsFunc(starts[n+1:], endsLine) || endsLine(len(words))) {
			return lines[0].mistake(tr.T("The script's lines seem to have been joined before %q, as Vue and HTML "+
				"minifiers do. Write one command per line; the script attribute keeps line breaks.", words[start]))
		}
	}
	return nil
}

// mayBeginLine reports whether a word is more likely to begin a line than to continue the words before it.
func mayBeginLine(before []string, word string) bool {
	isTool := func(word string) bool { return word == "etcdctl" || word == "kubectl" }
	isOurs := func(word string) bool { return slices.Contains(figureWords, word) || script.CategoryOf(word) != "" }
	isFlag := func(word string) bool { return word[0] == '-' }
	switch first, previous := before[0], before[len(before)-1]; {
	case first == "when" && strings.HasSuffix(previous, ":"): // Its caption or its answer follows.
		return false
	case !isOurs(word) && !isTool(word):
		return false
	case slices.Contains(connectors, previous) || strings.HasSuffix(previous, ";") || slices.Contains(before, "--"):
		return false
	case first == "say": // It is prose, in which any word can occur.
		return strings.ContainsAny(previous[len(previous)-1:], ".?!:")
	case isTool(first): // Their subcommands and flags come first.
		return isTool(word) || len(before) > 2 && !slices.ContainsFunc(before[1:3], isFlag) && before[1] != "rollout"
	case first != "lock" && first != "timeout" && (first[0] == '#' || isOurs(first)):
		return true
	}
	return slices.Contains(figureWords, word) // Any other program may take a command as its arguments.
}

// isWholeLine reports whether words are a line of a script that lacks nothing.
func isWholeLine(words []string) bool {
	text := strings.Join(words, " ")
	if strings.Contains(text, "$") && words[0] != "slider" && words[0] != "choice" {
		return len(words) > 1 // The value is on another line.
	}
	p, err := newProgram(walkthrough.Parse(text))
	if err != nil || len(p.Setup.Lines) == 0 {
		return err == nil
	}
	command, _, _ := strings.Cut(text, " | ")
	if r, _ := script.ParseLine(command); r.Refusal != nil { // as for "put key", which lacks its value
		return false
	}
	_, err = p.compile(p.Setup.Lines, nil)
	return err == nil
}
