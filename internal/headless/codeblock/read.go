// Package codeblock reads a block of shell commands as people write it in a tutorial, and separates the commands from
// everything else. In this block, for example, there are two commands, and each has one line of output:
//
//	# Write a key, and then delete it.
//	$ etcdctl put tea \
//	>   green
//	OK
//	$ etcdctl del tea   # prints how many
//	1
//
// If a block has prompts, they say which lines are commands. Otherwise a line's first word does. The console, runnable
// pages and `etcdscope check` all use this reader.
package codeblock

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// MaxBytes is the size of the longest block that callers should pass to Read.
const MaxBytes = 64 << 10

// Command is one command of a block, with all of its lines.
type Command struct {
	*Syntax     // without prompts; a transaction's typed input has become a here-document
	Line    int // where it starts in the block, from 0

	Output   []string // what the block shows it printing
	Comments []string // those next to it, without their #

	SpaceAfterBackslash bool // on its first line, from which it has been removed

	Aside bool // a comment says to run it in another terminal
	Typed bool // it is a line that is typed at etcdctl watch -i
}

// Block is the result of Read.
type Block struct {
	Commands []Command
	Preamble []string // the lines before the first command that are not comments
	Ignored  int      // how many lines are output, or text before the first command
	Prompted bool     // its commands have prompts
	Plain    bool     // a shell can run the text as it is
}

type reader struct {
	lines   []string
	at      int // the line that is being read
	aliases []string

	prompted      bool // the block has prompts
	rootPrompts   bool // they look like comments
	promptsOutput bool // its output has them too

	block    Block
	printing int      // the command that output belongs to, or -1
	watching bool     // that command is etcdctl watch -i
	groups   int      // how many braces of plain groups are open
	inHelp   bool     // it has printed its help, whose examples are not commands
	comments []string // that wait for the next command
	adjacent bool     // no blank line has come since the last command
	echoing  bool     // the comments since then show its output
}

// Read reads a block. Any text is valid, but it may have no commands. Aliases are those that its page defines.
func Read(text string, aliases ...string) Block {
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimPrefix(text, "\ufeff"))
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	r := &reader{lines: dedent(withoutNumbers(lines)), printing: -1, aliases: slices.Concat(aliases, Aliases(text))}
	r.findPrompts()
	r.block.Prompted = r.prompted
	r.block.Plain = !r.prompted && slices.Equal(r.lines, dedent(lines))
	for r.at < len(r.lines) {
		r.readLine()
	}

	for i := range r.block.Commands {
		c := &r.block.Commands[i]
		c.Output = trimBlank(c.Output)
	}
	r.block.Plain = r.block.Plain && r.block.Ignored == 0
	return r.block
}

// Commands splits a text that has nothing but commands and comments, so that a line that is neither fails when it runs.
func Commands(text string) (list []Command) {
	r := &reader{lines: dedent(strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n"))}
	for ; r.at < len(r.lines); r.at++ {
		if first := strings.TrimSpace(r.lines[r.at]); first != "" && first[0] != '#' {
			c := Command{Line: r.at}
			c.Syntax, r.at = r.gather(r.at, first)
			list = append(list, c)
		}
	}
	return list
}

func trimBlank(lines []string) []string {
	text := strings.Trim(strings.Join(lines, "\n"), "\n")
	if strings.TrimSpace(text) == "" {
		return nil
	}
	return strings.Split(text, "\n")
}

// findPrompts decides whether the block has prompts. Lines in a here-document or a quoted text don't count.
func (r *reader) findPrompts() {
	hasRoot, hasBare := false, false
	for at := 0; at < len(r.lines); at++ {
		line := r.lines[at]
		if _, found := cutPrompt(line, false); found {
			r.prompted = true
			return
		}
		if command, found := cutPrompt(line, true); found {
			hasRoot = true
			_, at = r.gather(at, command)
		} else if trimmed := strings.TrimSpace(line); isCommand(trimmed) {
			hasBare = hasBare || !hasRoot || callsEtcd(trimmed)
			_, at = r.gather(at, trimmed)
		}
	}
	r.rootPrompts = hasRoot && !hasBare
	r.prompted = r.rootPrompts
}

func (r *reader) readLine() {
	line := r.lines[r.at]
	trimmed := strings.TrimSpace(line)
	command, hasPrompt := cutPrompt(line, r.rootPrompts)
	command = strings.TrimSpace(command)
	switch {
	case r.watching && (command == "progress" || strings.HasPrefix(command, "watch ")):
		r.block.Commands = append(r.block.Commands, Command{Syntax: Parse(command), Line: r.at, Typed: true})
		r.block.Plain = false
	case hasPrompt && command == "":
	case command == "{" && r.opensPlainGroup():
		r.groups++
	case command == "}" && r.groups > 0:
		r.groups--
	case strings.HasPrefix(command, "#"), strings.HasPrefix(command, "// "):
		r.readComment(command)
	case hasPrompt && r.isPromptedOutput(command):
		r.block.Ignored++
		r.addOutput(command)
	case hasPrompt || r.startsCommand(trimmed):
		r.readCommand(command)
	case trimmed == "":
		r.adjacent = false
		r.echoing = false
		r.addOutput("")
	default:
		r.block.Ignored++
		r.inHelp = r.inHelp || trimmed == "NAME:" || strings.EqualFold(trimmed, "usage:")
		r.addOutput(line)
	}
	r.at++
}

// opensPlainGroup reports whether braces only hold commands together for pasting, so that each can be run by itself.
func (r *reader) opensPlainGroup() bool {
	group, _ := r.gather(r.at, "{")
	return strings.HasSuffix(group.Text, "}") && r.startsCommand("{")
}

// isPromptedOutput allows for authors who put a prompt before every line. The first such line gives them away.
func (r *reader) isPromptedOutput(line string) bool {
	isOutput := r.printing >= 0 && (commentedOutput().MatchString(line) || r.promptsOutput && !isCommand(line))
	r.promptsOutput = r.promptsOutput || isOutput
	return isOutput
}

// startsCommand reports whether a line without a prompt is a command.
func (r *reader) startsCommand(line string) bool {
	first := len(r.block.Commands) == 0
	switch {
	case line == "", r.inHelp:
		return false
	case r.prompted && !first:
		return callsEtcd(line)
	case !first && r.block.Commands[len(r.block.Commands)-1].OpensEditor(): // The file's text may follow.
		return callsEtcd(line) || resumesShell().MatchString(line)
	case line == "(" || line == "{":
		inside, _ := r.gather(r.at, line)
		words := inside.First().Words
		if len(words) == 0 {
			return false
		}
		firstLine, _, _ := strings.Cut(inside.Text[words[0].Start:], "\n")
		return isCommand(firstLine)
	case !first && strings.HasPrefix(line, "ETCD_") && r.followsMemberAdd():
		return false
	}
	return isCommand(line) || function().MatchString(line) || usesAlias(line, r.aliases) ||
		mayBeCommand().MatchString(line) && r.followsSilentCommand()
}

var resumesShell = lazy.Regexp(`^(?:sudo|systemctl|vim?|nano|source|mkdir|chmod|chown|mv|cp|scp|ssh|docker|cat) `)

// followsMemberAdd reports whether the last command prints variables, and has shown other output already.
func (r *reader) followsMemberAdd() bool {
	last := r.block.Commands[len(r.block.Commands)-1]
	return last.Etcdctl().Is("etcdctl", "member", "add") && trimBlank(last.Output) != nil
}

var (
	function       = lazy.Regexp(`^(?:function +[\w-]+|[\w-]+ *\(\)) *(?:\(\) *)?(?:\{|$)`)
	mayBeCommand   = lazy.Regexp(`^[a-z][\w-]* +[^\s=:]`)
	silentPrograms = []string{"", "export", "alias", "unset", "cd", "mkdir"}
)

// followsSilentCommand reports whether the last command prints nothing, so that what follows cannot be its output.
func (r *reader) followsSilentCommand() bool {
	if r.printing < 0 || trimBlank(r.block.Commands[r.printing].Output) != nil {
		return false
	}
	last := r.block.Commands[r.printing]
	return last.First().Function != "" || len(last.Main()) == 1 && slices.Contains(silentPrograms, last.First().Program())
}

func (r *reader) addOutput(line string) {
	if r.printing >= 0 {
		c := &r.block.Commands[r.printing]
		c.Output = append(c.Output, line)
	} else if line != "" {
		r.block.Preamble = append(r.block.Preamble, line)
	}
}

var (
	aside = lazy.Regexp(`(?i)(?:terminal|shell|window|终端|窗口)[^:：]*[:：]\s*(?:\$ )?(\S*etcdctl .*)`)
	// Some authors print output as comments. These are its beginnings that no remark has.
	commentedOutput = lazy.Regexp(`^(?:OK$|PUT$|\{"|lease [0-9a-f]{8}|Error: |\+--)`)
	outputHeading   = lazy.Regexp(`^(?i:output|result|输出)[:：]$`)
)

func (r *reader) readComment(line string) {
	r.block.Plain = r.block.Plain && line[0] == '#'
	text := strings.TrimSpace(strings.TrimLeft(line, "#/"))
	if m := aside().FindStringSubmatch(text); m != nil {
		r.block.Commands = append(r.block.Commands, Command{Syntax: Parse(m[1]), Line: r.at, Aside: true})
		return
	}
	result, hasArrow := strings.CutPrefix(text, "=> ")
	switch {
	case r.adjacent && !r.echoing && outputHeading().MatchString(text):
		r.echoing = true
		return
	case r.adjacent && hasArrow:
		r.addOutput(result)
		return
	}
	if r.adjacent && (r.echoing || commentedOutput().MatchString(text)) {
		r.echoing = true
		r.addOutput(text)
		return
	}
	if r.adjacent {
		c := &r.block.Commands[r.printing]
		c.Comments = append(c.Comments, text)
	}
	r.comments = append(r.comments, text)
}

func (r *reader) readCommand(first string) {
	r.dropCaption()
	c := Command{Line: r.at, Comments: r.comments}
	c.SpaceAfterBackslash = strings.HasSuffix(first, `\`) && !strings.HasSuffix(r.lines[r.at], `\`)
	c.Syntax, r.at = r.gather(r.at, first)
	end := c.outline.End
	if comment := strings.Trim(c.Text[end:], "# \t\n"); comment != "" && !c.outline.Unfinished {
		c.Comments = append(c.Comments, comment)
		if result, hasArrow := strings.CutPrefix(comment, "=> "); hasArrow {
			c.Output = []string{result}
		}
		c.Syntax = Parse(c.Text[:end])
	}
	isAliased := usesAlias(c.Text, r.aliases) && c.First().At(1) == "txn" && !c.First().Reads
	if c.ReadsTransaction() || isAliased {
		c.Syntax = Parse(c.Text + r.readTransaction())
	}

	r.printing = len(r.block.Commands)
	r.block.Commands = append(r.block.Commands, c)
	r.watching = c.IsInteractiveWatch()
	r.comments = nil
	r.adjacent = true
	r.inHelp = false
	r.echoing = false
}

var caption = lazy.Regexp(`[:：]\s*$|^\p{Han}`)

// dropCaption takes a line such as "In another terminal:" out of the last command's output.
func (r *reader) dropCaption() {
	if r.printing < 0 {
		return
	}
	c := &r.block.Commands[r.printing]
	if n := len(c.Output); n >= 2 && c.Output[n-2] == "" && caption().MatchString(c.Output[n-1]) {
		c.Output = c.Output[:n-1]
	}
}

var (
	flagLine           = lazy.Regexp(`^\s*--[a-z]`)
	brokenContinuation = lazy.Regexp(`\\[ \t\x{a0}]+(?:#.*)?$`)
)

// gather returns the whole command that starts on a line, and its last line. One that never ends is just that line.
func (r *reader) gather(start int, first string) (command *Syntax, last int) {
	command = Parse(first)
	text := first // It is ahead of the command while more lines are certain to follow, since parsing each would be slow.
	for last = start; last+1 < len(r.lines); last++ {
		next := r.lines[last+1]
		// These two are the author's mistakes, but what follows them is certainly not output.
		spaceAfterBackslash := brokenContinuation().MatchString(text[strings.LastIndex(text, "\n")+1:])
		noBackslash := flagLine().MatchString(next) && strings.Contains(text, "etcd") && !strings.Contains(text, "help")
		if !command.outline.Unfinished && !spaceAfterBackslash && !noBackslash {
			return command, last
		}
		inDocument := command.outline.OpenDocument
		if !inDocument && r.prompted && surePrompt().MatchString(next) {
			break
		}
		if r.prompted && (next == ">" || strings.HasPrefix(next, "> ")) {
			next = strings.TrimPrefix(next[1:], " ")
		}

		text += "\n" + next
		mayEnd := !strings.HasSuffix(next, ` \`) || strings.Contains(next, "#") || !command.outline.Unfinished
		if inDocument {
			mayEnd = strings.Contains(command.Text, strings.TrimSpace(next))
		}
		if mayEnd {
			command = Parse(text)
		}
	}

	command = Parse(text)
	if command.outline.Unfinished && !command.outline.OpenDocument && !strings.HasSuffix(first, `\`) {
		return Parse(first), start
	}
	return command, last
}

// Join returns commands as one text, in the form that Read leaves as it is.
func Join(commands []Command) string {
	var texts []string
	for _, c := range commands {
		texts = append(texts, c.Text)
	}
	return strings.Join(texts, "\n")
}
