package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Finding what a reader has to fill in: placeholders, variables that are not set, and IDs from the author's own run.

// Blank is such a part of a command, with a suggestion.
type Blank struct {
	Written string // as on the page
	Value   string
	Choices []Choice // if there is only a fixed set of values
	// Required is set if there is no suggestion, and the command makes no sense without a value.
	Required bool

	certain  bool   // the reader need not be asked
	variable string // its name, if it is one
	user     string // whose password it is
}

// Choice is a possible value, and what it stands for.
type Choice struct {
	Value string
	Label msg.Text
}

var (
	// <member-id>, [CLIENT-URL], {lease_id}, %data_dir%, LEASE_ID, and Hugo's shortcodes in a Markdown file.
	placeholder = lazy.Regexp(`\{\{[<%].*?[>%]\}\}|<\pL[\pL\d_ .:/|'-]*>|\[[\pL$<-][^\]\n]*\](?:\.\.\.)?|` +
		`\$?\{[A-Za-z][\w -]*\}|%[a-z_]+%|\$?\b(?:LEASE|MEMBER)[_-]?ID\b=?`)
	// (this|that), from a manual.
	alternatives   = lazy.Regexp(` (\([^\s()|]+(?:\|[^\s()|]+)+\))`)
	optionalPart   = lazy.Regexp(`(?i)end\]|option|flag|arg`)
	endsInWord     = lazy.Regexp(`\w$`)
	startsWithWord = lazy.Regexp(`^\w`)
	// Variables that the simulator's shell has a value for.
	provided = lazy.Regexp(`^(?:HOME|PWD|PATH|E?UID|RANDOM|SECONDS|HOSTNAME|(?:NODE|HOST|NAME)_?[1-9])$`)
)

// fillBlanks puts values into a command, and reports whether it can be run.
func (s *Session) fillBlanks(r *Result) bool {
	if r.block.Block == Setup || s.Tutorial.Start.replacesOwn && startsServer(firstWords(r.Text)) && s.allMembersUp() {
		return true
	}
	// A variable may be part of an alternative that is not chosen, and a text with placeholders cannot be parsed.
	if !s.fill(r, slices.Concat(s.placeholders(r.Text), s.foreignIDs(r), s.elidedFlags(r.Text))) {
		return false
	}
	if r.block.Block == Terminal {
		return true
	}
	if r.block.Text == "" && !r.Extra { // What the reader has edited is meant as it is.
		s.fill(r, slices.Concat(s.foreignHosts(r.Text), s.foreignCertificates(r.Text)))
	}
	return s.fill(r, s.unsetVariables(r.Text))
}

func (s *Session) fill(r *Result, blanks []Blank) bool {
	if i := slices.IndexFunc(blanks, func(b Blank) bool { return b.Required }); i >= 0 && r.block.unattended {
		r.end(Skipped, msg.New("This needs a value for %s", blanks[i].Written))
		return false
	}
	uncertain := slices.ContainsFunc(blanks, func(b Blank) bool { return !b.certain })
	if uncertain && !r.block.unattended && !s.ask(r, Values, blanks) {
		return false
	}

	for _, b := range blanks {
		switch {
		case b.Value == b.Written, b.variable != "" && b.Value == "":
			continue
		case b.variable != "":
			s.quietly(b.variable + "=" + quote(b.Value))
		default:
			r.Text = replaceWord(r.Text, b.Written, b.Value)
		}
		if b.user != "" {
			s.values.passwords[b.user] = b.Value
		} else if !b.certain && b.Choices == nil {
			s.values.chosen[b.Written] = b.Value
		} else if b.Choices != nil && identifier().MatchString(b.Written) && !strings.Contains(r.Text, "update") {
			s.values.ids[b.Written] = b.Value // The URL in an update says more about the member than a reused ID does.
		}
		r.Replacements = append(r.Replacements, Replacement{b.Written, b.Value})
	}
	return true
}

// replaceWord replaces a text wherever it is not part of a longer name or number.
func replaceWord(command, old, value string) string {
	continues := func(a, b string) bool { return endsInWord().MatchString(a) && startsWithWord().MatchString(b) }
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

func hasBlank(blanks []Blank, written string) bool {
	return slices.ContainsFunc(blanks, func(b Blank) bool { return replaceWord(b.Written, written, "") != b.Written })
}

func (s *Session) placeholders(command string) (blanks []Blank) {
	for _, at := range alternatives().FindAllStringSubmatchIndex(command, -1) {
		b := Blank{Written: command[at[2]:at[3]]}
		for option := range strings.SplitSeq(strings.Trim(b.Written, "()"), "|") {
			b.Choices = append(b.Choices, Choice{Value: option})
		}
		b.Value = b.Choices[0].Value
		if !codeblock.IsText(command, at[2]) {
			blanks = append(blanks, b)
		}
	}

	for _, at := range placeholder().FindAllStringIndex(command, -1) {
		written, before := command[at[0]:at[1]], command[:at[0]]
		isCode := written[0] == '$' || strings.HasSuffix(written, "=") || strings.HasSuffix(before, "<")
		if isCode || hasBlank(blanks, written) {
			continue
		}
		isText := codeblock.IsText(command, at[0])
		startsWord := strings.ContainsAny(before[max(len(before)-1, 0):], " =/")
		isAddress := written[0] == '[' && strings.Contains(written, "IP")
		if written[0] != '<' && (isText && !isAddress || !startsWord) {
			continue
		}
		b := s.suggest(slot{written, before, command[at[1]:]})
		if b.Required && written[0] == '[' || isOptional(written) {
			b = Blank{Written: written, certain: true}
		}
		if !b.Required || !isText && (written[0] != '{' || written[1] == '{') {
			blanks = append(blanks, b)
		}
	}
	return blanks
}

var elision = lazy.Regexp(`etcdctl +(?:\.\.\.|…)\s`)

// elidedFlags fills in "etcdctl ... get", with which a page avoids repeating its endpoints and certificates.
func (s *Session) elidedFlags(command string) []Blank {
	written := strings.TrimSpace(elision().FindString(command))
	if written == "" {
		return nil
	}
	value := strings.Join(append([]string{"etcdctl"}, s.values.connection...), " ")
	return []Blank{{Written: written, Value: value, certain: true}}
}

// isOptional reports whether something in brackets is a part of a synopsis that can be left out.
func isOptional(written string) bool {
	return written[0] == '[' && (strings.ContainsAny(written, "$=") || written[1] == '-' ||
		optionalPart().MatchString(written))
}

func (s *Session) unsetVariables(command string) (blanks []Blank) {
	vars := s.world().Console().Vars(reader())
	program, err := vars.Read(command)
	if err != nil {
		return nil
	}
	used, set := program.Variables()
	for _, name := range used {
		_, isSet := vars.Get(name)
		written := "$" + name
		if !strings.Contains(command, written) {
			written = "${" + name + "}"
		}
		if isSet || slices.Contains(set, name) || provided().MatchString(name) || hasBlank(blanks, written) {
			continue
		}
		before, after, _ := strings.Cut(command, written)
		b := s.suggest(slot{written, before, after})
		b.variable = name
		b.Required = false // A real shell would expand it to nothing.
		blanks = append(blanks, b)
	}
	return blanks
}

var (
	// Lease and member IDs, in hexadecimal or as JSON has them, and the tokens of simple authentication.
	identifier = lazy.Regexp(`\b(?:[0-9]{17,20}|[0-9a-f]{12,16}|[A-Za-z]{16}\.[0-9]+)\b`)
	idArgument = lazy.Regexp(`(?i)(?:--lease[= ]+|lease +(?:revoke|timetolive|keep-alive) +(?:--\w+ +)?|` +
		`(?:member +(?:remove|update|promote)|move-leader) +|(?:member|lease)_?id=)["']?([0-9a-f]{4,16})\b`)
)

// foreignIDs finds the IDs in a command that are from another run.
func (s *Session) foreignIDs(r *Result) (blanks []Blank) {
	for _, written := range identifier().FindAllString(r.Text, -1) {
		if own := s.values.ids[written]; own != "" && own != written && !hasBlank(blanks, written) {
			blanks = append(blanks, Blank{Written: written, Value: own, certain: true})
		}
	}
	isMeantToFail := showsError().MatchString(strings.Join(r.Command.Output, "\n"))
	for _, at := range idArgument().FindAllStringSubmatchIndex(r.Text, -1) {
		written := r.Text[at[2]:at[3]]
		if hasBlank(blanks, written) || s.isOwnID(written) || isMeantToFail || r.block.Block == Terminal {
			continue
		}
		b := s.suggest(slot{written, r.Text[:at[2]], r.Text[at[3]:]})
		if b.Required {
			r.note(msg.New("%s is an ID from the author's run, and this run has none to put in its place", written))
			continue
		}
		blanks = append(blanks, b)
	}
	return blanks
}
