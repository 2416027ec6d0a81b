package shell

// The grammar of constructs that are refused. They are read all the same, to find where they end.

// unknownOperator is the op of a ${…} whose form is refused.
const unknownOperator = "…"

// skipBalanced goes from an opening bracket to just after the one that closes it.
func (r *reader) skipBalanced(opening, closing byte) {
	start, depth := r.pos, 0
	for r.pos < len(r.text) {
		switch r.text[r.pos] {
		case opening:
			depth++
		case closing:
			depth--
		}
		r.pos++
		if depth == 0 {
			return
		}
	}
	r.unclosed(start, string(opening), string(closing))
}

// function reads what follows the name in a function's definition.
func (r *reader) function(c *command, name word) {
	c.function, _ = name.fixed()
	c.words, c.written = nil, nil
	r.blanks()
	if r.at("(") {
		r.skipBalanced('(', ')')
	}

	r.lines()
	switch {
	case r.at("{"):
		r.group(c, "{", "}")
	case r.at("("):
		r.group(c, "(", ")")
	case r.pos == len(r.text):
		r.unclosed(c.at, c.function+"()", "}")
	}
}

// cases reads case WORD in PATTERN) LIST ;; … esac. Its lists become the bodies of a flow.
func (r *reader) cases(c *command) {
	c.flow = &flow{word: "case"}
	r.pos += len("case")
	r.blanks()
	r.wordOf(c)
	r.blanks()
	if !r.take("in") {
		return // It is a sentence that begins with that word.
	}

	for r.lines(); r.pos < len(r.text) && r.closed("esac") == ""; r.lines() {
		r.until(")")
		r.take(")")
		c.flow.bodies = append(c.flow.bodies, r.list(";; esac"))
		r.take(";;")
	}
	if !r.take("esac") {
		r.unclosed(c.at, "case", "esac")
	}
	r.behind(c, "esac")
}
