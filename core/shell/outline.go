package shell

import (
	"slices"
	"strings"
)

// Outline is the structure of a text, for callers that have to understand commands before they run them, or instead.
type Outline struct {
	Calls  []Call // in the order in which they start, so a substitution comes before the command that has it
	Loops  []Loop
	Quotes []Span // quoted text, substitutions and here-documents
	End    int    // where the text would end without its final comments

	Unfinished   bool // it goes on in another line
	OpenDocument bool // that line would be part of a here-document
}

// Span is a part of a text, in bytes.
type Span struct{ Start, End int }

// Call is a simple command.
type Call struct {
	Words        []Word // with the assignments before its program
	Redirections []Redirection
	Place
}

// Place is what the text around a call means for it.
type Place struct {
	Function    string // whose definition it is in, or ""
	Substituted bool   // it is in $(…)
	Piped       bool   // another command reads its output
	Background  bool
	Tested      bool // the text goes on if it fails, as after if or before ||
	InLoop      bool
}

// Word is a word as it is written.
type Word struct {
	Span
	Parts []Part
}

// Part is a piece of a word.
type Part struct {
	Text     string // without quotes, and not expanded
	Variable string // its name, if the part is $NAME or ${NAME}
	Literal  bool   // it has nothing to expand
	Quoted   bool
}

// Redirection is a command's input or output.
type Redirection struct {
	Descriptor int    // 1 for standard output, 2 for standard error, and anything else for input
	Operator   string // <, >, >>, >& or <<
	Target     Word   // the file, or the text of a here-document; its span includes the operator
}

// Loop is the head of a loop.
type Loop struct {
	Variable string // of a for
	Values   []Word // of a for
	Forever  bool   // its condition is always true
}

// OutlineOf reads any text. After a syntax error, the outline has what came before that.
func OutlineOf(text string) Outline {
	r := &reader{text: text}
	items := r.all()
	o := Outline{Quotes: r.quotes, End: len(strings.TrimRight(text, " \t\n"))}
	o.Unfinished = r.err != nil && r.err.More
	o.OpenDocument = o.Unfinished && len(r.docs) > 0
	for _, comment := range slices.Backward(r.comments) {
		if comment.End >= o.End {
			o.End = len(strings.TrimRight(text[:comment.Start], " \t\n"))
		}
	}
	o.addItems(items, Call{})
	return o
}

// addItems adds the calls in a list. They inherit the flags of the context.
func (o *Outline) addItems(list []item, context Call) {
	for _, it := range list {
		for i, p := range it.pipes {
			for k := range p.commands {
				call := context
				call.Background = call.Background || it.background
				call.Tested = call.Tested || p.not || slices.Contains(it.or[min(i, len(it.or)):], true)
				call.Piped = call.Piped || k < len(p.commands)-1
				o.addCommand(&p.commands[k], call)
			}
		}
	}
}

func (o *Outline) addCommand(c *command, call Call) {
	var words []Word
	for _, w := range c.written {
		words = append(words, o.addWord(w.span, w.word, call))
	}
	for _, d := range c.redirects {
		target := d.target
		if d.body != nil {
			target = *d.body
		}
		redirection := Redirection{Descriptor: d.fd, Operator: d.op, Target: Word{d.span, partsOf(target)}}
		call.Redirections = append(slices.Clip(call.Redirections), redirection)
	}

	switch {
	case c.flow != nil:
		o.addFlow(c.flow, words, call)
	case c.function != "":
		call.Function = c.function
		o.addItems(c.group, call)
	case c.group != nil:
		o.addItems(c.group, call)
	case words != nil || c.redirects != nil:
		call.Words = words
		o.Calls = append(o.Calls, call)
	}
}

func (o *Outline) addFlow(f *flow, values []Word, call Call) {
	switch f.word {
	case "for":
		o.Loops = append(o.Loops, Loop{Variable: f.name, Values: values})
		call.InLoop = true
	case "while", "until":
		o.Loops = append(o.Loops, Loop{Forever: f.word == "while" && isAlwaysTrue(f.asks[0])})
		call.InLoop = true
	}

	condition := call
	condition.Tested = true
	for i, body := range f.bodies {
		if i < len(f.asks) {
			o.addItems(f.asks[i], condition)
		}
		o.addItems(body, call)
	}
}

func isAlwaysTrue(condition []item) bool {
	return len(condition) == 1 && slices.Contains([]string{"true", ":", "[ 1 ]", "[ true ]"}, condition[0].text)
}

// addWord adds the commands that a word substitutes, and returns the word.
func (o *Outline) addWord(span Span, w word, context Call) Word {
	inner := Place{Substituted: true, Tested: context.Tested, InLoop: context.InLoop, Function: context.Function}
	for _, p := range w {
		o.addItems(p.items, Call{Place: inner})
	}
	return Word{span, partsOf(w)}
}

func partsOf(w word) (parts []Part) {
	for _, p := range w {
		public := Part{Text: p.source, Quoted: p.quoted}
		switch {
		case p.kind == literal:
			public.Text, public.Literal = p.text, true
		case p.kind == variable && p.op == "" && p.trim == "" && isName(p.text):
			public.Variable = p.text
		}
		parts = append(parts, public)
	}
	return parts
}
