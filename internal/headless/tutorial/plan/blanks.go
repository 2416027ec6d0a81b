package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Finding what a reader has to fill in: placeholders, variables that are not set, and IDs from the author's own run.

// Blank is a part of a command that may need a value from the run.
type Blank struct {
	Written string // as on the page
	Form    Form
	Kind    string // what it stands for, as named in the table of kinds, or ""

	Before, After string   // the text of the command on either side
	Variable      string   // its name, if it is one
	Options       []string // of a Choice
	Gateway       *Gateway // whose address it is

	isSet bool // an earlier command of the page sets the variable
}

// Form is how a blank is written.
type Form int

// The forms.
const (
	Placeholder    Form = iota // such as <member-id>; the command is not run without a value
	Tentative                  // a placeholder that may also be the user's text, so it stays if there is no value
	Optional                   // such as [endpoint]; it is left out if there is no value
	Choice                     // (this|that)
	Variable                   // it needs a value unless it has been set
	Identifier                 // it needs a value if it is from the author's run
	GatewayAddress             // it gets an endpoint of the gateway
)

// IsOpen reports whether a reader who has followed the page so far would have to supply a value.
func (b Blank) IsOpen() bool {
	return !b.isSet && b.Form != GatewayAddress && (b.Kind != "" || b.Form != Tentative && b.Form != Identifier)
}

const capitals = `[A-Z][A-Z\d]*(?:[_-][A-Z\d]+)+|[A-Z]{2,}\d?`

var (
	// <member-id>, [CLIENT-URL], {lease_id}, %data_dir%, and Hugo's shortcodes in a Markdown file.
	placeholder = lazy.Regexp(codeblock.AngleBrackets + `|\[[\pL$<-][^\]\n]*\](?:\.\.\.)?|\$?\{[A-Za-z][\w -]*\}|%[a-z_]+%`)
	inCapitals  = lazy.Regexp(`^(?:` + capitals + `)$`)
	// A word in capitals where a value can stand: not in a variable's name, and not as part of a longer word or path.
	capitalsValue = lazy.Regexp(`(?:[\s=,"']|://)(` + capitals + `)(?:$|[\s:,"'])`)
	// (this|that), from a manual.
	alternatives = lazy.Regexp(` (\([^\s()|]+(?:\|[^\s()|]+)+\))`)
	optionalPart = lazy.Regexp(`(?i)end\]|option|flag|arg`)
	// Variables that the simulator's shell has a value for.
	provided = lazy.Regexp(`^(?:HOME|PWD|PATH|E?UID|RANDOM|SECONDS|HOSTNAME|(?:NODE|HOST|NAME)_?[1-9])$`)

	// LongID matches the IDs of leases and members, in hexadecimal or as JSON has them, and simple tokens.
	LongID     = lazy.Regexp(`\b(?:[0-9]{17,20}|[0-9a-f]{12,16}|[A-Za-z]{16}\.[0-9]+)\b`)
	idArgument = lazy.Regexp(`(?i)(?:--lease[= ]+|lease +(?:revoke|timetolive|keep-alive) +(?:--\w+ +)?|` +
		`(?:member +(?:remove|update|promote)|move-leader) +|(?:member|lease)_?id=)["']?([0-9a-f]{4,16})\b`)
)

func (p *Planner) findBlanks(s *Step) {
	p.dropOptionalParts(s)
	findChoices(s)
	findPlaceholders(s)
	findIdentifiers(s)
	for _, g := range slices.Backward(p.progress.gateways) {
		for _, address := range []string{"127.0.0.1:" + g.Port, "localhost:" + g.Port} {
			if s.Method != StartGateway && ContainsWord(s.Syntax.Text, address) {
				s.addBlank(Blank{Written: address, Form: GatewayAddress, Gateway: g})
			}
		}
	}
	if s.Origin != Typed {
		findCapitals(s)
		p.findVariables(s)
	}
}

// addBlank adds a blank unless it is part of another.
func (s *Step) addBlank(b Blank) {
	if !slices.ContainsFunc(s.Blanks, func(other Blank) bool { return ContainsWord(other.Written, b.Written) }) {
		s.Blanks = append(s.Blanks, b)
	}
}

// blankAt returns a blank for a part of a step's text.
func (s *Step) blankAt(start, end int, form Form) Blank {
	text := s.Syntax.Text
	b := Blank{Written: text[start:end], Form: form, Before: text[:start], After: text[end:]}
	b.Kind = kindOf(b)
	return b
}

// dropOptionalParts leaves out the parts of a synopsis that are in brackets, such as [flags].
func (p *Planner) dropOptionalParts(s *Step) {
	var parts []string
	for _, b := range placeholders(s) {
		isFlag := strings.ContainsAny(b.Written, "$=") || b.Written[1] == '-' || optionalPart().MatchString(b.Written)
		if b.Form == Optional && (isFlag || b.Kind == "") {
			parts = append(parts, b.Written)
		}
	}
	for _, written := range parts {
		p.replace(s, written, "")
	}
}

func findChoices(s *Step) {
	for _, at := range alternatives().FindAllStringSubmatchIndex(s.Syntax.Text, -1) {
		if !s.Syntax.IsText(at[2]) {
			written := s.Syntax.Text[at[2]:at[3]]
			s.addBlank(Blank{Written: written, Form: Choice, Options: strings.Split(strings.Trim(written, "()"), "|")})
		}
	}
}

func findPlaceholders(s *Step) {
	for _, b := range placeholders(s) {
		s.addBlank(b)
	}
}

func placeholders(s *Step) (blanks []Blank) {
	for _, at := range placeholder().FindAllStringIndex(s.Syntax.Text, -1) {
		b := s.blankAt(at[0], at[1], Placeholder)
		mark, isText := b.Written[0], s.Syntax.IsText(at[0])
		isCode := mark == '$' || strings.HasSuffix(b.Before, "<")
		startsWord := strings.ContainsAny(b.Before[max(len(b.Before)-1, 0):], " =/")
		isAddress := mark == '[' && strings.Contains(b.Written, "IP")
		switch {
		case isCode, mark != '<' && (isText && !isAddress || !startsWord):
			continue
		case mark == '[':
			b.Form = Optional
		case isText, mark == '{' && b.Written[1] != '{':
			b.Form = Tentative
		}
		blanks = append(blanks, b)
	}
	return blanks
}

// literalKinds are those for which a word in capitals works as it is, so it may be the user's own.
var literalKinds = []string{"", "key", "value", "user", "role", "password", "snapshot", "directory"}

// findCapitals finds placeholders such as YOUR-SERVER-IP, in the places where such a word could not be meant literally.
func findCapitals(s *Step) {
	text := s.Syntax.Text
	for start := 0; ; {
		at := capitalsValue().FindStringSubmatchIndex(text[start:])
		if at == nil {
			return
		}
		b := s.blankAt(start+at[2], start+at[3], Placeholder)
		start += at[3]

		// Its name alone counts only in an assignment, since etcdctl put color SERVER_IP means what it says.
		isAssigned := isAny(s.words(), "", "export") && strings.HasSuffix(strings.TrimRight(b.Before, `"'`), "=")
		isInURL := strings.HasSuffix(b.Before, "://") && !strings.HasPrefix(b.After, ":") // Any host may be written so.
		isPlaced := kindByPlace(b) != "" && (!isInURL || kindByName(b) != "")
		if (isPlaced || isAssigned) && !slices.Contains(literalKinds, b.Kind) && !isData(s, b.Written) {
			s.addBlank(b)
		}
	}
}

// isData reports whether a text is in a key or a value that a step writes.
func isData(s *Step, text string) bool {
	return anyCall(s.Calls, func(words codeblock.Words) bool {
		return words.Is("etcdctl", "put") && words.Operands().Mentions(text)
	})
}

func findIdentifiers(s *Step) {
	text := s.Syntax.Text
	if s.Origin != Typed && !ShowsError(s.Shown) {
		for _, at := range idArgument().FindAllStringSubmatchIndex(text, -1) {
			s.addBlank(s.blankAt(at[2], at[3], Identifier))
		}
	}
	for _, written := range LongID().FindAllString(text, -1) {
		s.addBlank(Blank{Written: written, Form: Identifier})
	}
}

func (p *Planner) findVariables(s *Step) {
	scope := p.progress.scope
	for _, name := range s.Syntax.Variables() {
		written := "$" + name
		if !ContainsWord(s.Syntax.Text, written) {
			written = "${" + name + "}"
		}
		at := strings.Index(s.Syntax.Text, written)
		if at < 0 || s.Syntax.Sets(name) || provided().MatchString(name) {
			continue
		}
		if meant := misspells(name, scope.Names()); meant != "" {
			s.remark(Correction, msg.New("The page has set $%s, and not $%s", meant, name))
		}
		b := s.blankAt(at, at+len(written), Variable)
		b.Variable, b.isSet = name, scope.IsSet(name)
		if b.Kind == "lease" && p.progress.keepsLease && !b.isSet { // The page means its own variable, and has missed it.
			b.Kind = ""
		}
		s.addBlank(b)
	}
}
