package shell

import "strings"

// Variables returns the names of the variables that a program expands without a default, and of those that it sets.
func (p *Program) Variables() (used, set []string) {
	var v variables
	v.items(p.items)
	return v.used, v.set
}

type variables struct{ used, set []string }

func (v *variables) items(list []item) {
	for _, it := range list {
		for _, p := range it.pipes {
			for i := range p.commands {
				v.command(&p.commands[i])
			}
		}
	}
}

func (v *variables) command(c *command) {
	for _, a := range c.assigns {
		v.set = append(v.set, a.name)
		v.word(a.value)
	}
	declares := false
	for i, w := range c.words {
		v.word(w)
		if len(w) == 0 {
			continue
		}
		name, _, _ := strings.Cut(w[0].text, "=")
		if declares {
			v.set = append(v.set, name)
		}
		declares = declares || i == 0 && (name == "export" || name == "readonly" || name == "read")
	}
	for _, d := range c.redirects {
		v.word(d.target)
		if d.body != nil {
			v.word(*d.body)
		}
	}
	v.items(c.group)
	if f := c.flow; f != nil {
		v.set = append(v.set, f.name)
		for _, w := range f.list {
			v.word(w)
		}
		for _, list := range append(f.asks[:len(f.asks):len(f.asks)], f.bodies...) {
			v.items(list)
		}
	}
}

func (v *variables) word(w word) {
	for _, p := range w {
		if p.kind == variable && p.op == "" && isName(p.text) {
			v.used = append(v.used, p.text)
		}
		v.items(p.items)
		v.word(p.other)
	}
}
