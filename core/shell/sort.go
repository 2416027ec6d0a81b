package shell

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

const sortFlags = "--numeric-sort=n --human-numeric-sort=h --reverse=r --unique=u --ignore-case=f --stable=s " +
	"--ignore-leading-blanks=b --key=k --field-separator=t"

// sortKey is a range of fields and how to compare it.
type sortKey struct {
	from, to int    // counted from 1; a to of 0 is the end of the line
	options  string // of n, h, f, b and r
}

// sortLines sorts lines by their bytes or by numbers, as a whole or by columns.
func sortLines(args []string, in string) result {
	f := filterFlags("sort", args)
	if r, bad := f.refused(); bad {
		return r
	}
	separator := f.value('t')
	if f.has('t') && len(separator) != 1 {
		return mistaken(exitUsage, "sort: multi-character tab '"+separator+"'")
	}
	keys, ok := f.sortKeys()
	if !ok {
		return notSimulated("sort -k "+f.value('k'), "Use whole fields, as in sort -k2,2nr.")
	}
	byKeys := func(a, b string) (order int) {
		for _, k := range keys {
			order = cmp.Or(order, k.compare(k.text(a, separator), k.text(b, separator)))
		}
		return order
	}
	list := split(in)
	order.Stable(list, func(a, b string) int {
		if order := byKeys(a, b); order != 0 || f.has('u') || f.has('s') {
			return order
		}
		if f.has('r') { // lines with equal keys are compared as a whole
			a, b = b, a
		}
		return strings.Compare(a, b)
	})
	var b strings.Builder
	for i, line := range list {
		if i == 0 || !f.has('u') || byKeys(list[i-1], line) != 0 {
			b.WriteString(line + "\n")
		}
	}
	return result{out: b.String()}
}

// sortKeys reads each -k FIELD[,FIELD]. A key without options of its own takes those of the command.
func (f *flags) sortKeys() (keys []sortKey, ok bool) {
	for i, spec := range f.values {
		if f.set[i] != 'k' {
			continue
		}
		first, second, ranged := strings.Cut(spec, ",")
		from, options := text.Digits(first)
		to, more := text.Digits(second)
		k := sortKey{options: cmp.Or(options+more, f.set)}
		k.from, _ = strconv.Atoi(from) // 0 if it is missing
		k.to, _ = strconv.Atoi(to)
		if k.from == 0 || ranged && k.to == 0 || strings.Trim(options+more, "nhfbr") != "" {
			return nil, false
		}
		keys = append(keys, k)
	}
	if keys == nil {
		keys = []sortKey{{from: 1, options: f.set}}
	}
	return keys, true
}

// text returns the key's part of a line. Without a separator, a field includes the blanks before it.
func (k sortKey) text(line, separator string) string {
	fieldEnd := func(n int) (at int) {
		for i := 0; i < n && at < len(line); i++ {
			ends := separator
			if separator == "" {
				at, ends = len(line)-len(strings.TrimLeft(line[at:], " \t")), " \t"
			} else if i > 0 {
				at++
			}
			next := strings.IndexAny(line[at:], ends)
			if next < 0 {
				return len(line)
			}
			at += next
		}
		return at
	}
	start, end := fieldEnd(k.from-1), len(line)
	if k.from > 1 {
		start += len(separator)
	}
	if k.to > 0 {
		end = fieldEnd(k.to)
	}
	return line[min(start, end):end]
}

func (k sortKey) compare(a, b string) int {
	has := func(option string) bool { return strings.Contains(k.options, option) }
	if has("r") {
		a, b = b, a
	}
	if has("b") {
		a, b = strings.TrimLeft(a, " \t"), strings.TrimLeft(b, " \t")
	}
	switch {
	case has("h"):
		return cmp.Or(magnitude(a)-magnitude(b), compareNumbers(a, b))
	case has("n"):
		return compareNumbers(a, b)
	case has("f"):
		a, b = strings.ToUpper(a), strings.ToUpper(b)
	}
	return strings.Compare(a, b)
}

// magnitude ranks the suffix of a size such as 2.5M.
func magnitude(size string) int {
	suffix := strings.TrimLeft(strings.TrimLeft(size, " \t"), "-0123456789.")
	if suffix == "" {
		return 0
	}
	rank := 1 + strings.Index("KMGTPE", strings.Replace(suffix[:1], "k", "K", 1))
	return rank * cmp.Compare(compareNumbers(size, "0"), 0)
}

// compareNumbers compares the numbers that two texts begin with, however long they are. A text without one counts as 0.
func compareNumbers(a, b string) int {
	minusA, wholeA, restA := number(a)
	minusB, wholeB, restB := number(b)
	zero := func(whole, rest string) bool { return whole == "" && strings.Trim(rest, "0") == "" }
	minusA, minusB = minusA && !zero(wholeA, restA), minusB && !zero(wholeB, restB)
	switch {
	case minusA && !minusB:
		return -1
	case minusB && !minusA:
		return 1
	}
	n := len(wholeA) - len(wholeB)
	if n == 0 {
		n = strings.Compare(wholeA, wholeB)
	}
	if n == 0 {
		n = strings.Compare(strings.TrimRight(restA, "0"), strings.TrimRight(restB, "0"))
	}
	if minusA {
		return -n
	}
	return n
}

// number takes apart the number that a text begins with.
func number(line string) (minus bool, whole, fraction string) {
	line = strings.TrimLeft(line, " \t")
	line, minus = strings.CutPrefix(line, "-")
	whole, line = text.Digits(line)
	if rest, ok := strings.CutPrefix(line, "."); ok {
		fraction, _ = text.Digits(rest)
	}
	return minus, strings.TrimLeft(whole, "0"), fraction
}
