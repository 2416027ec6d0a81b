package messages

import "slices"

// Gap stands for a value in the text of a Group.
const Gap = "…"

// Group is a meaning with the texts of its messages.
type Group struct {
	Meaning *Meaning
	Texts   []string
}

// Groups returns all log messages and then all errors of the API, for readers to look up.
func Groups() (groups []Group) {
	for _, p := range parse(table) {
		if len(groups) == 0 || groups[len(groups)-1].Meaning != p.meaning {
			groups = append(groups, Group{Meaning: p.meaning})
		}
		text := p.head
		for _, part := range p.parts {
			text += Gap + part.text
		}
		last := &groups[len(groups)-1]
		if !slices.Contains(last.Texts, text) {
			last.Texts = append(last.Texts, text)
		}
	}
	for i := range apiErrors {
		groups = append(groups, Group{Meaning: &apiErrors[i].meaning, Texts: apiErrors[i].texts})
	}
	return groups
}
