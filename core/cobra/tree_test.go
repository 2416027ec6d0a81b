package cobra

// LeafFlags returns the flags, inherited ones included, of each command of a tool that does something. The keys are
// names such as "member add".
func LeafFlags(tool string) map[string][]Flag {
	flags := map[string][]Flag{}
	var walk func(at path)
	walk = func(at path) {
		c := at.last()
		for i := range c.Sub {
			walk(append(at[:len(at):len(at)], &c.Sub[i]))
		}
		if len(c.Sub) == 0 && c.Name() != "help" {
			flags[at.below()] = append(at.declared(), at.inherited()...)
		}
	}
	walk(path{&Tool(tool).root})
	return flags
}
