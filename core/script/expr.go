package script

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Expr is a list of conditions joined with "and" and "or": what expect checks, and what "run until" waits for. "and"
// binds closer than "or".
type Expr []Condition

// Condition compares one fact of the world with a literal, or with another fact.
type Condition struct {
	Or      bool // it begins another way in which the expression can hold. Invariant: the first condition has it not
	Not     bool // it holds if the comparison does not
	Fact    Fact
	Op      Op
	Literal string
	None    bool // compared with the bare word none: the fact has no value. Invariant: then Literal is empty
	Other   Fact // compared with this. Invariant: then Literal is empty; if it has no name, there is none
}

// Fact names something that can be looked up: "leader", "value /pods/pod1", "n1.commit", "n2.value /pods/pod1".
type Fact struct {
	Of   Name   // the member or client it is about; empty: the whole
	Name string // one of those that Help lists
	Key  string // the key, if the fact takes one
}

// Op is a comparison.
type Op string

// The comparisons. Those of order compare whole numbers only; Contains looks for a text within a text.
const (
	Equal        Op = "=="
	NotEqual     Op = "!="
	Less         Op = "<"
	LessEqual    Op = "<="
	Greater      Op = ">"
	GreaterEqual Op = ">="
	Contains     Op = "contains"
)

var ops = [...]Op{Equal, NotEqual, Less, LessEqual, Greater, GreaterEqual, Contains}

// String returns the fact as a script writes it.
func (f Fact) String() string {
	s := f.Name
	if f.Of != "" {
		s = string(f.Of) + "." + s
	}
	if d, _ := findFact(f); d.Keyed {
		s += " " + quote(f.Key)
	}
	return s
}

// String returns the condition as a script writes it.
func (c Condition) String() string {
	if c.Not {
		return "not " + c.Fact.String() + " " + c.want()
	}
	return c.Fact.String() + " " + c.want()
}

func (c Condition) want() string {
	switch {
	case c.None:
		return string(c.Op) + " none"
	case c.Other.Name != "":
		return string(c.Op) + " " + c.Other.String()
	case c.Literal == "none" || isFact(c.Literal): // the text, not the absence or the fact
		return string(c.Op) + ` "` + c.Literal + `"`
	}
	return string(c.Op) + " " + quote(c.Literal)
}

// isFact reports whether a bare word names a fact of a member, a client or an API server.
func isFact(text string) bool {
	of, name, dotted := strings.Cut(text, ".")
	_, is := findFact(Fact{Of: Name(of), Name: name})
	return dotted && is
}

// String returns the expression as a script writes it.
func (e Expr) String() string {
	text := ""
	for i, c := range e {
		switch {
		case c.Or:
			text += " or "
		case i > 0:
			text += " and "
		}
		text += c.String()
	}
	return text
}

// Eval compares each condition with what get finds; get returns false for a fact that has no value, such as the leader
// when there is none, or the value of a key that does not exist. It returns whether all conditions hold, and says what
// was seen: all of it if they hold, else only what differs.
func (e Expr) Eval(get func(Fact) (string, bool)) (holds bool, seen string) {
	holds = e.Holds(get)
	var list []string
	for _, c := range e {
		if c.met(get) != holds {
			continue
		}
		text := sight(c.Fact, get)
		if c.Other.Name != "" {
			text += ", " + sight(c.Other, get)
		}
		switch {
		case holds:
		case c.Not:
			text += ", expected not " + c.want()
		default:
			text += ", expected " + c.want()
		}
		list = append(list, text)
	}
	return holds, strings.Join(list, "; ")
}

// sight says what a fact is.
func sight(f Fact, get func(Fact) (string, bool)) string {
	text, found := get(f)
	switch {
	case !found:
		return f.String() + " is none"
	case text == "none":
		return f.String() + ` is "none"`
	}
	return f.String() + " is " + quote(text)
}

// Holds is Eval for those who ask after every turn and need not know what was seen.
func (e Expr) Holds(get func(Fact) (string, bool)) bool {
	holds := true
	for _, c := range e {
		if c.Or && holds {
			return true
		}
		holds = (holds || c.Or) && c.met(get)
	}
	return holds
}

// met looks up what the condition compares.
func (c Condition) met(get func(Fact) (string, bool)) bool {
	if c.Other.Name != "" {
		text, found := get(c.Other)
		c.Literal, c.None = text, !found
	}
	return c.holds(get(c.Fact)) != c.Not
}

// holds compares. Two whole numbers compare as numbers, so that 7 equals 07; all else compares as text, and text has
// no order.
func (c Condition) holds(text string, found bool) bool {
	if c.Op == Contains {
		return found && strings.Contains(text, c.Literal)
	}
	if c.None || !found { // what has no value is neither more nor less than anything
		return c.Op == Equal && c.None == !found || c.Op == NotEqual && c.None == found
	}
	want, err1 := strconv.ParseInt(c.Literal, 10, 64)
	got, err2 := strconv.ParseInt(text, 10, 64)
	numbers := err1 == nil && err2 == nil
	same := text == c.Literal || (numbers && want == got)
	switch c.Op {
	case Equal:
		return same
	case NotEqual:
		return !same
	case Less:
		return numbers && got < want
	case LessEqual:
		return numbers && got <= want
	case Greater:
		return numbers && got > want
	default: // GreaterEqual: the parser lets no other in
		return numbers && got >= want
	}
}

// ParseExpr reads an expression. Its error is an *Error.
func ParseExpr(text string) (Expr, error) {
	list, end, err := cut(1, text, true)
	if err != nil {
		return nil, err
	}
	r := &reader{line: 1, words: list, end: end}
	e := r.expr()
	r.done()
	if r.err != nil {
		return nil, r.err
	}
	return e, nil
}

// expr reads conditions as long as "and" or "or" follows.
func (r *reader) expr() Expr {
	e := Expr{r.condition()}
	for or := r.peek("or"); or || r.peek("and"); or = r.peek("or") {
		r.next("")
		c := r.condition()
		c.Or = or
		e = append(e, c)
	}
	return e
}

func (r *reader) condition() Condition {
	c := Condition{Not: r.take("not")}
	var d FactDoc
	if c.Fact, d = r.fact(); r.err != nil {
		return c
	}
	if d.Kind == FlagFact && (r.peek("and") || r.peek("or") || r.peek("for") || r.peek("within") || len(r.words) == 0) {
		c.Op, c.Literal = Equal, "true" // "expect n1.up" says it all
		return c
	}
	c.Op = Equal // "violation log-matching" needs no sign
	if d.Name != "violation" || slices.ContainsFunc(ops[:], func(op Op) bool { return r.peek(string(op)) }) {
		c.Op = r.op(d)
	}
	r.literal(&c, d)
	return c
}

func (r *reader) fact() (Fact, FactDoc) {
	w, ok := r.next(msg.Mark("a fact such as leader or n1.commit"))
	if !ok {
		return Fact{}, FactDoc{}
	}
	of, name, dotted := strings.Cut(w.text, ".")
	if !dotted {
		of, name = "", w.text
	}
	f := Fact{Of: Name(of), Name: name}
	d, ok := findFact(f)
	if !ok {
		r.failFact(w, f)
	} else if d.Name == "sending" {
		f.Key = r.oneOf(msg.Mark("message kind"), MessageKinds[:])
	} else if d.Keyed {
		f.Key = r.text(msg.Mark("a key"))
	}
	return f, d
}

func (r *reader) failFact(w word, f Fact) {
	switch {
	case w.quoted || !strings.ContainsAny(w.text, "=<>!"):
		r.fail(w.col, "Unknown fact %q. %v", w.text, suggestFact(f))
	default:
		r.fail(w.col, "Unknown fact %q. Put spaces around the comparison operator.", w.text)
	}
}

func (r *reader) op(d FactDoc) Op {
	w, ok := r.next(msg.Mark("a comparison such as =="))
	if !ok {
		return ""
	}
	for _, op := range ops {
		if string(op) != w.text || w.quoted {
			continue
		}
		if op == Contains && d.Kind != TextFact {
			r.fail(w.col, "The fact %s is not text. Compare it with == or !=.", d.Name)
		}
		if op != Equal && op != NotEqual && d.Kind != NumberFact && d.Kind != TextFact {
			r.fail(w.col, "The fact %s is not a number. Compare it with == or !=.", d.Name)
		}
		return op
	}
	r.fail(w.col, "%q is not a comparison operator. Use ==, !=, <, <=, >, >= or contains.", w.text)
	return ""
}

// literal reads what the fact is compared with, and refuses what the fact can never be.
func (r *reader) literal(c *Condition, d FactDoc) {
	if len(r.words) > 0 && !r.words[0].quoted && isFact(r.words[0].text) {
		c.Other, _ = r.fact()
		return
	}
	none := r.peek("none")
	w, ok := r.expect(d.want())
	if !ok {
		return
	}
	ordered := c.Op != Equal && c.Op != NotEqual && c.Op != Contains
	if none && !ordered && c.Op != Contains {
		c.None = true
		return
	}
	if w.text == "in-doubt" && d.Kind == ChoiceFact {
		w.text = "indeterminate" // so old links and scripts call it
	}
	c.Literal = w.text
	if _, err := strconv.ParseInt(w.text, 10, 64); err != nil && (ordered || d.Kind == NumberFact) {
		r.fail(w.col, "%q is not a whole number. Use a number such as 4.", w.text)
	}
	if !d.allows(w.text) {
		r.fail(w.col, "%v can never be %q. Expected %v.", c.Fact, w.text, d.want())
	}
}
