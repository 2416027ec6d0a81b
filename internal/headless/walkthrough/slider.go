package walkthrough

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

// Number is a number in a command, which can become a slider.
type Number struct {
	Before, Digits, After string // together, its line
	line                  int    // the index of that line in its section
}

// number leaves out digits that are part of a name, an address or an ID.
var number = regexp.MustCompile(`[\s=](\d{1,12}(?:\.\d+)?)(ms|s|m|h|/s|%|[KMG]i?B)?`)

// Numbers returns the numbers in a section's commands.
func (s *Section) Numbers() (numbers []Number) {
	for _, i := range s.indexes(Config, Command, Continued) {
		text := s.Lines[i].Text
		code, _, _ := strings.Cut(text, " #")
		for _, at := range number.FindAllStringSubmatchIndex(code, -1) {
			if at[1] == len(code) || strings.ContainsRune(" \t;)", rune(code[at[1]])) {
				numbers = append(numbers, Number{Before: text[:at[2]], Digits: text[at[2]:at[3]], After: text[at[3]:], line: i})
			}
		}
	}
	return numbers
}

func (n Number) unit() string { return number.FindStringSubmatch(" 0" + n.After)[2] }

var plainWord = regexp.MustCompile(`\b[a-z][a-z-]*[a-z]\b`)

// subject says what the number measures: as a rule, the flag or the word before it.
func (n Number) subject() string {
	words := plainWord.FindAllString(n.Before, -1)
	if len(words) == 0 {
		return "value"
	}
	last := words[len(words)-1]
	better := map[string]string{"run": "wait", "slow": "slowdown", "grant": "ttl", "all": words[0], "rev": "revision"}
	if better[last] != "" {
		return better[last]
	}
	return last
}

// values returns a few values around the number, with the number itself in brackets.
func (n Number) values() string {
	own, _ := strconv.ParseFloat(n.Digits, 64) // The pattern allows only digits.
	around := []float64{own / 5, own / 2, own, 2 * own, 5 * own}
	switch {
	case n.subject() == "members":
		around = []float64{3, 5, 7, own}
	case own < 4 && n.unit() == "":
		around = []float64{1, 2, 3, 4, own}
	case own == 0:
		around = []float64{0, 1, 2, 5, 10}
	}
	order.Ascending(around)

	var words []string
	for _, value := range around {
		if value == own {
			words = append(words, "["+n.Digits+"]")
		} else if value >= 1 {
			words = append(words, strconv.FormatInt(int64(value), 10))
		}
	}
	words = slices.Compact(words)
	if len(words) == 1 {
		words = append(words, "1")
	}
	return strings.Join(words, " ")
}

func (d *Document) makeSlider(s *Section, index int) error {
	numbers := s.Numbers()
	if index < 0 || index >= len(numbers) {
		return gone()
	}
	n := numbers[index]
	subject := n.subject()
	name := d.unusedName(subject[strings.LastIndex(subject, "-")+1:])

	label := strings.ToUpper(subject[:1]) + strings.ReplaceAll(subject[1:], "-", " ")
	if subject == "ttl" {
		label = "TTL"
	}
	reference := "$" + name
	if unit := n.unit(); unit != "" {
		label += " (" + strings.Replace(unit, "/s", "per second", 1) + ")"
		reference = "${" + name + "}"
	}
	s.Lines[n.line].Text = n.Before + reference + n.After

	start := d.Start()
	start.insert(newLine(Slider, "$"+name+" "+label+": "+n.values()))
	if given := start.Value(Controls); !strings.Contains(given, "rerun") {
		start.Set(Controls, given+" rerun")
	}
	return nil
}

func (d *Document) unusedName(stem string) string {
	name := stem
	for n := 2; mentions(d.String(), name); n++ {
		name = stem + strconv.Itoa(n)
	}
	return name
}

func mentions(text, name string) bool {
	return controls.Set{{Name: name, Values: []string{""}}}.Expand(text) != text
}

// Uses reports whether a section has a slider's name in any line but a declaration.
func (s *Section) Uses(name string) bool {
	uses := func(l Line) bool { return l.Kind != Slider && l.Kind != Comment && mentions(l.Text, name) }
	return uses(s.Heading) || slices.ContainsFunc(s.Lines, uses)
}

// Sliders returns the lines that declare sliders and choices.
func (d *Document) Sliders() []Line {
	return slices.DeleteFunc(d.Lines(), func(l Line) bool { return l.Kind != Slider })
}

// Name returns the name that a slider's line declares.
func (l Line) Name() string {
	name, _ := FirstWord(l.Value())
	return strings.TrimPrefix(name, "$")
}

func (d *Document) usedSliders() (names []string) {
	for _, l := range d.Sliders() {
		if slices.ContainsFunc(d.Sections, func(s *Section) bool { return s.Uses(l.Name()) }) {
			names = append(names, l.Name())
		}
	}
	return names
}

// dropUnused removes those of some sliders that nothing uses any more.
func (d *Document) dropUnused(names []string) {
	used := d.usedSliders()
	for i, l := range slices.Backward(d.Sliders()) {
		if slices.Contains(names, l.Name()) && !slices.Contains(used, l.Name()) {
			_ = d.changeSlider(i, "") // It exists.
		}
	}
}

func (d *Document) changeSlider(index int, text string) error {
	for _, s := range d.Sections {
		own := s.indexes(Slider)
		if index < 0 || index >= len(own) {
			index -= len(own)
			continue
		}

		if text == "" {
			d.removeSlider(s, own[index])
			return nil
		}
		s.Lines[own[index]].Text = strings.Join(strings.Fields(text), " ")
		return new(controls.Set).Add(text)
	}
	return gone()
}

// removeSlider puts a slider's initial value wherever its name is.
func (d *Document) removeSlider(declaring *Section, line int) {
	var removed controls.Set
	_ = removed.Add(declaring.Lines[line].Text) // One with a mistake has no value to leave behind.
	declaring.Lines = slices.Delete(declaring.Lines, line, line+1)

	for _, s := range d.Steps() {
		s.Heading.Text = removed.Expand(s.Heading.Text)
		for i, l := range s.Lines {
			if l.Kind != Slider && l.Kind != Comment {
				s.Lines[i].Text = removed.Expand(l.Text)
			}
		}
	}
	if len(d.Sliders()) == 0 {
		d.Start().Set(Controls, strings.ReplaceAll(d.Start().Value(Controls), "rerun", ""))
	}
}
