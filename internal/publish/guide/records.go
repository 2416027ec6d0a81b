package guide

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
)

var (
	placeholder = regexp.MustCompile(`\{\{([A-Za-z][\w-]*)(?::(\w+))?\}\}`)
	unit        = regexp.MustCompile(`^ m?s\b`)
	recordLine  = regexp.MustCompile(`(?m)^\s*record\s`)
)

// hasRecords reports whether the prose needs the figure to be played to its end.
func (s *sketch) hasRecords() bool { return recordLine.MatchString(s.spec.Script) }

// filledText returns the page's Markdown with the recorded values in place of the placeholders.
func (p *Page) filledText() (string, error) {
	records := map[string]string{}
	for _, s := range p.figures {
		if s.hasRecords() {
			result, err := s.check()
			if err != nil {
				return "", err
			}
			maps.Copy(records, result.Records)
		}
	}
	var filled []byte
	var problems []error
	done := 0
	for _, at := range placeholder.FindAllIndex(p.text, -1) {
		m := placeholder.FindStringSubmatch(string(p.text[at[0]:at[1]]))
		value, err := formatRecord(records, m[1], m[2])
		if err != nil {
			problems = append(problems, p.problem(p.lineAt(at[0]), "%s: %v", m[0], err))
		}
		if m[2] != "" && p.edition.DecimalComma {
			value = strings.NewReplacer(",", ".", ".", ",").Replace(value)
		}
		end := at[1] + len(unit.Find(p.text[at[1]:]))
		value = strings.ReplaceAll(value+string(p.text[at[1]:end]), " ", "\u00a0") // A unit stays with its number.
		filled, done = append(append(filled, p.text[done:at[0]]...), value...), end
	}
	return string(append(filled, p.text[done:]...)), errors.Join(problems...)
}

func formatRecord(records map[string]string, name, format string) (string, error) {
	value, found := records[name]
	if !found {
		return "", fmt.Errorf("no figure on this page has the line \"record %s FACT\"", name)
	}
	if value == "none" {
		return "", errors.New("the fact had no value when it was recorded")
	}
	if format == "" {
		return value, nil
	}
	number, err := strconv.ParseFloat(value, 64)
	if err != nil {
		return "", fmt.Errorf("%q is not a number", value)
	}
	switch format {
	case "size":
		return text.Size(int64(number)), nil
	case "s":
		return strconv.FormatFloat(number/1000, 'f', 1, 64), nil
	case "n":
		return text.Grouped(int64(math.Round(number))), nil
	}
	return "", errors.New("the formats are size, s and n")
}
