package catalog

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Check returns what is wrong with a PO file as a translation of some messages, one problem a line.
func Check(text string, messages []Message) ([]string, error) {
	f, err := parse(text)
	if err != nil {
		return nil, err
	}
	var problems []string
	report := func(problem, id string) { problems = append(problems, fmt.Sprintf("%s: %q", problem, id)) }
	used := map[string]bool{}
	for _, m := range messages {
		used[m.ID] = true
		if problem := f.problemWith(m); problem != "" {
			report(problem, m.ID)
		}
	}
	for i := range f.order {
		if id := f.order[i].MsgId; !used[id] {
			report("obsolete", id)
		} else if f.entries[id] != &f.order[i] {
			report("duplicate", id)
		}
	}
	for line := range strings.Lines(text) {
		if id, ok := strings.CutPrefix(line, "#~ msgid "); ok {
			report("obsolete", strings.Trim(id, "\"\r\n"))
		}
	}
	return problems, nil
}

func (f *file) problemWith(m Message) string {
	entry := f.entries[m.ID]
	switch {
	case entry == nil || entry.MsgIdPlural != m.Plural:
		return "missing"
	case entry.GetFuzzy():
		return "fuzzy"
	case slices.Contains(forms(entry), "") || m.Plural != "" && len(forms(entry)) != f.plurals:
		return "untranslated"
	}
	english := cmp.Or(m.Plural, m.ID)
	for _, form := range forms(entry) {
		switch {
		case m.Format &&
			(!maps.Equal(verbsOf(form), verbsOf(english)) || strings.Contains(verb.ReplaceAllString(form, ""), "%")),
			!m.Format && !strings.Contains(english, "%") && strings.Contains(form, "%"):
			return "different format verbs"
		case !slices.Equal(marksOf(form), marksOf(english)):
			return "different | or $name marks"
		}
	}
	return ""
}

var verb = regexp.MustCompile(`%([-+#0-9.]*)(?:\[(\d+)\])?([a-zA-Z%])`)

// verbsOf returns how a template formats each of its arguments, by position.
func verbsOf(format string) map[int]string {
	verbs, next := map[int]string{}, 1
	for _, m := range verb.FindAllStringSubmatch(format, -1) {
		if m[3] == "%" {
			continue
		}
		if index, err := strconv.Atoi(m[2]); err == nil {
			next = index
		}
		if how := m[1] + m[3]; !strings.Contains(verbs[next], how) {
			verbs[next] += how
		}
		next++
	}
	return verbs
}

var mark = regexp.MustCompile(`\||\$[a-z]+`)

// marksOf returns the "|" that ends an event's verb, and the $names of facts in the tour's text.
func marksOf(text string) []string { return slices.Sorted(slices.Values(mark.FindAllString(text, -1))) }
