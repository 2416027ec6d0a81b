// Package controls reads the sliders and choices of figures and lessons, and puts their values into a script.
//
//	slider $members Members: 1 [3] 5
//	choice $disk Disk: [ok as Healthy], slow 20 as Slow
package controls

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Most is how many controls a script may declare.
const Most = 20

const minValues, valuesMost = 2, 100

// Control is a slider or a choice.
type Control struct {
	Slider          bool
	Name, Label     string
	Values, Names   []string // the names are what the reader sees
	Initial, Chosen int
}

// Set is the controls of one script.
type Set []Control

// Add reads a line that declares a control.
func (s *Set) Add(line string) error {
	word, _ := firstWord(line)
	v, ok := Parse(line)
	if !ok || s.Find(v.Name) != nil {
		return msg.Errorf("Give it a name of its own, a label and 2 to %d values, as in: %s", valuesMost,
			word+" $members Members: 1 [3] 5")
	}
	*s = append(*s, v)
	return nil
}

func firstWord(text string) (word, rest string) {
	word, rest, _ = strings.Cut(strings.TrimSpace(strings.ReplaceAll(text, "\t", " ")), " ")
	return word, strings.TrimSpace(rest)
}

// Parse reads a line that declares a control, and reports whether it is a valid one.
func Parse(line string) (v Control, ok bool) {
	word, rest := firstWord(line)
	name, rest := firstWord(rest)
	label, values, hasValues := strings.CutLast(rest, ": ")
	isVariable := len(name) >= 2 && name[0] == '$' && nameLength(name[1:]) == len(name)-1
	hasLabel := hasValues && label != ""
	if word != "slider" && word != "choice" || !hasLabel || !isVariable {
		return v, false
	}
	v.Slider, v.Name, v.Label = word == "slider", name[1:], strings.TrimSpace(label)
	words := strings.Fields(values)
	if strings.Contains(values, ", ") {
		words = strings.Split(strings.Join(words, " "), ", ")
	}
	for _, word := range words {
		if len(word) > 2 && word[0] == '[' && word[len(word)-1] == ']' {
			word = word[1 : len(word)-1]
			v.Initial = slices.Index(v.Values, word)
			if v.Initial >= 0 { // it is in a range
				continue
			}
			v.Initial = len(v.Values)
		}
		low, high, _ := strings.Cut(word, "..")
		from, err := strconv.Atoi(low)
		to, err2 := strconv.Atoi(high)
		if err != nil || err2 != nil {
			v.Values = append(v.Values, word)
			continue
		}
		// A range stops at one value too many, which is enough to reject it below.
		for ; from <= to && len(v.Values) <= valuesMost; from++ {
			v.Values = append(v.Values, strconv.Itoa(from))
		}
	}
	for i, value := range v.Values {
		value, name, _ := strings.Cut(value, " as ")
		v.Values[i], v.Names = value, append(v.Names, cmp.Or(name, value))
	}
	v.Chosen = v.Initial
	return v, len(v.Values) >= minValues && len(v.Values) <= valuesMost && v.Initial < len(v.Values)
}

// nameLength returns the length of the variable name that a text begins with.
func nameLength(text string) int {
	return len(text) - len(strings.TrimLeftFunc(text, func(r rune) bool {
		return r == '_' || 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
	}))
}

// Find returns the control with a name, or nil.
func (s Set) Find(name string) *Control {
	if i := slices.IndexFunc(s, func(v Control) bool { return v.Name == name }); i >= 0 {
		return &s[i]
	}
	return nil
}

// Choose moves a control to a position, and reports whether that has changed anything.
func (s Set) Choose(name string, position int) bool {
	v := s.Find(name)
	if v == nil || position < 0 || position >= len(v.Values) || position == v.Chosen {
		return false
	}
	v.Chosen = position
	return true
}

// Reset gives every control its initial value.
func (s Set) Reset() {
	for i := range s {
		s[i].Chosen = s[i].Initial
	}
}

// Moved reports whether any control has left its initial value.
func (s Set) Moved() bool {
	return slices.ContainsFunc(s, func(v Control) bool { return v.Chosen != v.Initial })
}

// Expand replaces $name and ${name} with the values of the sliders and choices. Other names are left to the shell.
func (s Set) Expand(text string) string {
	parts := strings.Split(text, "$")
	for i := 1; i < len(parts); i++ {
		name, rest := parts[i][:nameLength(parts[i])], parts[i][nameLength(parts[i]):]
		if inner, braced := strings.CutPrefix(parts[i], "{"); braced && strings.Contains(inner, "}") {
			name, rest, _ = strings.Cut(inner, "}")
		}
		if v := s.Find(name); v != nil {
			parts[i] = v.Values[v.Chosen] + rest
		} else {
			parts[i] = "$" + parts[i]
		}
	}
	return strings.Join(parts, "")
}
