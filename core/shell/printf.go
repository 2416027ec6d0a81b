package shell

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
)

// printf knows %s, %d, %x, %X, %o, %u and %%, with widths, and the backslashes of C.
func (c *carrier) printf(args []string, s streams) {
	if len(args) == 0 {
		c.complain(&s, exitUsage, "printf: usage: printf FORMAT [ARGUMENT …]")
		return
	}
	if strings.HasPrefix(args[0], "-") {
		c.refuse(badFormat(args[0]))
		return
	}
	format, rest := args[0], args[1:]

	for {
		unused := len(rest)
		for i := 0; i < len(format); i++ {
			switch {
			case format[i] == '\\':
				text, n := script.Unescape(format[i+1:])
				if n == 0 {
					text = `\`
				}
				s.out.WriteString(text)
				i += n
			case format[i] != '%' || i+1 == len(format):
				s.out.WriteByte(format[i])
			default:
				d := readDirective(format[i+1:])
				rest = c.directive(d, rest, s)
				i += d.size
			}
		}
		// The format is used again for the arguments that are left, unless it takes none.
		if len(rest) == 0 || len(rest) == unused || c.abandoned != 0 {
			return
		}
	}
}

// directive is one of printf's: %s, %-20s, %.0s, %05d.
type directive struct {
	verb       byte
	size       int // how many bytes it has behind the %
	left, zero bool
	width, cut int // cut: how much of a text is printed; -1: all
	ok         bool
}

func readDirective(text string) directive {
	d := directive{cut: -1}
	number := func() (n int) {
		for ; d.size < len(text) && text[d.size] >= '0' && text[d.size] <= '9'; d.size++ {
			n = min(10*n+int(text[d.size]-'0'), outputMost+1) // any more is refused as too much text
		}
		return n
	}
	for ; d.size < len(text) && (text[d.size] == '-' || text[d.size] == '0'); d.size++ {
		d.left, d.zero = d.left || text[d.size] == '-', d.zero || text[d.size] == '0'
	}
	d.width = number()
	if strings.HasPrefix(text[d.size:], ".") {
		d.size++
		d.cut = number()
	}
	if d.size < len(text) {
		d.verb = text[d.size]
		d.size++
	}
	d.ok = d.verb == 's' || strings.IndexByte("diuxXo", d.verb) >= 0 && d.cut < 0 || d.verb == '%' && d.size == 1
	return d
}

// pad makes a text as wide as a directive wants it.
func (d *directive) pad(text string) string {
	fill := max(d.width-len(text), 0)
	switch {
	case d.left:
		return text + strings.Repeat(" ", fill)
	case d.zero && d.verb != 's' && strings.HasPrefix(text, "-"):
		return "-" + strings.Repeat("0", fill) + text[1:]
	case d.zero && d.verb != 's':
		return strings.Repeat("0", fill) + text
	}
	return strings.Repeat(" ", fill) + text
}

// badDirective returns the first directive of a format that there is none of here.
func badDirective(format string) (text string, bad bool) {
	for i := 0; i+1 < len(format); i++ {
		if format[i] == '%' {
			d := readDirective(format[i+1:])
			if !d.ok {
				return format[i : i+1+d.size], true
			}
			i += d.size
		}
	}
	return "", false
}

func (c *carrier) directive(d directive, rest []string, s streams) []string {
	if d.verb == '%' && d.ok {
		s.out.WriteByte('%')
		return rest
	}
	arg := ""
	if len(rest) > 0 {
		arg, rest = rest[0], rest[1:]
	}
	switch {
	case d.verb == 's':
		if d.cut >= 0 {
			arg = arg[:min(d.cut, len(arg))]
		}
		s.out.WriteString(c.bounded(d.pad(arg)))
	case d.ok:
		text, ok := d.number(arg)
		if !ok {
			c.complain(&s, 1, "printf: "+script.Word(arg)+": expected numeric value")
		}
		s.out.WriteString(c.bounded(d.pad(text)))
	default:
		c.refuse(badFormat("%" + string(rune(d.verb))))
	}
	return rest
}

// number writes a number as a directive wants it. Members' IDs need all 64 bits.
func (d *directive) number(arg string) (text string, ok bool) {
	if arg == "" {
		arg = "0"
	}
	n, err := strconv.ParseInt(arg, 0, 64)
	if d.verb == 'd' || d.verb == 'i' {
		return strconv.FormatInt(n, 10), err == nil
	}
	u := uint64(n)
	if err != nil {
		u, err = strconv.ParseUint(arg, 0, 64)
	}
	switch d.verb {
	case 'u':
		return strconv.FormatUint(u, 10), err == nil
	case 'o':
		return strconv.FormatUint(u, 8), err == nil
	}
	text = strconv.FormatUint(u, 16)
	if d.verb == 'X' {
		text = strings.ToUpper(text)
	}
	return text, err == nil
}

func badFormat(directive string) *unsupported.Error {
	return &unsupported.Error{What: "printf " + directive, Instead: "Use %s, %d or %x, or awk's printf."}
}
