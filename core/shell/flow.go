package shell

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Loops and if. Like all of an item they are carried out from their beginning for each answer.

// roundsMost bounds the rounds of an item's loops.
const roundsMost = 400

// flow is a loop, or an if.
type flow struct {
	word   string   // for, while, until or if
	name   string   // of a for: its variable
	list   []word   // of a for: what it goes through
	asks   [][]item // of a while and an until: one; of an if: one for each then
	bodies [][]item // of an if: one more than it asks if there is an else
}

// flow reads what begins with for, while, until or if.
func (r *reader) flow(c *command, word string) {
	f := &flow{word: word}
	c.flow = f
	start := r.pos
	r.pos += len(word)
	part := func(closing string) (list []item, end string) {
		list = r.list(closing)
		want := closing[strings.LastIndexByte(closing, ' ')+1:]
		switch end = r.closed(closing); {
		case r.err != nil:
		case end == "":
			r.unclosed(start, word, want)
		case len(list) == 0:
			r.fail(r.pos, "There is no command before %s. Add one.", end)
		default:
			r.pos += len(end)
		}
		return list, end
	}
	add := func(to *[][]item, closing string) string {
		list, end := part(closing)
		*to = append(*to, list)
		return end
	}
	switch word {
	case "for":
		r.each(c)
		add(&f.bodies, "done")
	case "if":
		for end := "elif"; end == "elif"; {
			add(&f.asks, "then")
			if end = add(&f.bodies, "elif else fi"); end == "else" {
				add(&f.bodies, "fi")
			}
		}
	default:
		add(&f.asks, "do")
		add(&f.bodies, "done")
	}
	r.behind(c, word)
}

// each reads the head of a for: NAME in WORD …, and do.
func (r *reader) each(c *command) {
	f := c.flow
	r.blanks()
	start := r.pos
	if r.at("((") {
		r.refuse(start, msg.Raw("for ((…))"), msg.Mark("Use: for i in {1..5}"))
		r.skipBalanced('(', ')')
	}
	name, _ := r.until(ends).fixed()
	f.name = name
	if r.blanks(); !isName(name) || r.closed("in") == "" {
		r.refuse(start, msg.New("this form of for"), msg.Mark("Use: for NAME in VALUE …; do … done"))
	}
	r.take("in")
	for r.blanks(); r.pos < len(r.text) && strings.IndexByte("\n;&|<>()", r.text[r.pos]) < 0; r.blanks() {
		f.list = append(f.list, r.braces(r.wordOf(c))...)
	}
	if r.at(";") {
		r.pos++
	}
	if r.lines(); r.closed("do") == "" {
		if r.pos == len(r.text) {
			r.unfinished(start, "This for loop has no do. Add ; do … done after its values.")
		}
		r.fail(r.pos, "This for loop has no do. Add ; do … done after its values.")
		return
	}
	r.pos += len("do")
}

// leaving says how a loop is left, or only its round.
type leaving uint8

const (
	stays leaving = iota
	breaks
	continues
)

// flow carries out a loop or an if.
func (c *carrier) flow(f *flow, in input, out *strings.Builder) bool {
	switch f.word {
	case "for":
		values, ended := c.fields(f.list)
		if !ended || c.abandoned != 0 {
			return ended
		}
		c.status = 0
		for _, value := range values {
			c.vars = c.vars.With(Var{Name: f.name, Value: value})
			if on, ended := c.round(f, in, out); !on {
				return ended
			}
		}
	case "if":
		for i := range f.asks {
			yes, ended := c.asked(f.asks[i], in, out)
			if !ended || c.leaves() {
				return ended
			}
			if yes {
				return c.items(f.bodies[i], in, out)
			}
		}
		c.status = 0
		if len(f.bodies) > len(f.asks) {
			return c.items(f.bodies[len(f.asks)], in, out)
		}
	default:
		for status := 0; ; status = c.status {
			yes, ended := c.asked(f.asks[0], in, out)
			if !ended || c.leaves() {
				return ended
			}
			if yes != (f.word == "while") {
				c.status = status
				return true
			}
			if on, ended := c.round(f, in, out); !on {
				return ended
			}
		}
	}
	return true
}

// asked carries out what stands behind if, while or until: a failure is an answer there.
func (c *carrier) asked(list []item, in input, out *strings.Builder) (yes, ended bool) {
	c.tests++
	ended = c.items(list, in, out)
	c.tests--
	return c.status == 0, ended
}

// round carries out a loop's commands once. on is false if that was the last time.
func (c *carrier) round(f *flow, in input, out *strings.Builder) (on, ended bool) {
	if c.rounds++; c.rounds > roundsMost {
		c.refuse(tooManyRounds("a loop"))
		return false, true
	}
	c.loops++
	ended = c.items(f.bodies[0], in, out)
	c.loops--
	left := c.leaving
	c.leaving = stays
	return ended && left != breaks && !c.leaves(), ended
}

// leaves reports whether nothing more of a list is to be carried out.
func (c *carrier) leaves() bool { return c.quits || c.leaving != stays || c.abandoned != 0 }
