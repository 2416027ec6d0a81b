package input

import (
	"strconv"
	"strings"
)

// A log has hundreds of thousands of JSON lines, and a terminal or a log shipper may have cut some of them short. So
// this scanner builds no tree and accepts the part of a value that is there.

// field is a member of a JSON object. Its value is still JSON.
type field struct{ key, value string }

// object is the members of a JSON object.
type object []field

// scan appends the members of the object or the elements of the array that s starts with, and returns what follows it.
func scan(list object, s string) (_ object, rest string) {
	if s == "" || s[0] != '{' && s[0] != '[' {
		return list, s
	}
	key := ""
	for i := 1; i < len(s); {
		switch s[i] {
		case '}', ']':
			return list, strings.TrimSpace(s[i+1:])
		case ' ', '\t', ',', ':':
			i++
			continue
		}
		end := valueEnd(s, i)
		if s[0] == '{' && key == "" {
			key = strings.Trim(s[i:end], `"`)
		} else {
			list, key = append(list, field{key, s[i:end]}), ""
		}
		i = end
	}
	return list, ""
}

func members(s string) object {
	list, _ := scan(nil, s)
	return list
}

// valueEnd returns the position after the value that starts at i, which is always greater than i.
func valueEnd(s string, i int) int {
	for depth := 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			for i++; i < len(s) && s[i] != '"'; i++ {
				if s[i] == '\\' {
					i++
				}
			}
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		default:
			if i+1 < len(s) && strings.IndexByte(",}] ", s[i+1]) < 0 {
				continue
			}
		}
		if depth <= 0 {
			break
		}
	}
	return min(i+1, len(s))
}

// nesting returns how many more brackets a line of JSON opens than it closes.
func nesting(s string) (depth int) {
	for i := 0; i < len(s); i++ {
		switch s[i] {
		case '"':
			i = valueEnd(s, i) - 1
		case '{', '[':
			depth++
		case '}', ']':
			depth--
		}
	}
	return depth
}

// raw returns a member's value as JSON, or "" if there is no such member.
func (o object) raw(key string) string {
	for i := range o {
		if o[i].key == key {
			return o[i].value
		}
	}
	return ""
}

// text returns a member's value. A string loses its quotes, and the strings of an array are joined with commas.
func (o object) text(key string) string {
	value := o.raw(key)
	if !strings.HasPrefix(value, "[") {
		return unquote(value)
	}
	var list []string
	for _, element := range members(value) {
		list = append(list, unquote(element.value))
	}
	return strings.Join(list, ",")
}

func (o object) number(key string) int64 { return integer(o.text(key)) }

// id returns a member ID or a cluster ID in hex. etcdctl prints it as a number, or in hex with --hex.
func (o object) id(key string) string {
	if n, err := strconv.ParseUint(o.raw(key), 10, 64); err == nil {
		return strconv.FormatUint(n, 16)
	}
	return o.text(key)
}

// unquote returns the printable text of a JSON string, and any other value as it is.
func unquote(value string) string {
	s, quoted := strings.CutPrefix(value, `"`)
	if !quoted {
		return value
	}
	s = strings.TrimSuffix(s, `"`)
	if strings.IndexByte(s, '\\') < 0 {
		return s
	}
	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' || i+1 == len(s) {
			out = append(out, s[i])
			continue
		}
		i++
		switch s[i] {
		case 'n', 'r', 'b', 'f':
			out = append(out, ' ')
		case 't':
			out = append(out, '\t')
		case 'u':
			const hexDigits = 4
			c, _ := strconv.ParseUint(s[i+1:min(i+1+hexDigits, len(s))], 16, 16)
			out, i = append(out, string(rune(c))...), i+hexDigits
		default:
			out = append(out, s[i])
		}
	}
	return Printable(string(out))
}

// integer returns the number that s starts with, or 0.
func integer(s string) int64 {
	n, _ := strconv.ParseInt(s[:digits(s)], 10, 64)
	return n
}

// digits returns how many digits s starts with.
func digits(s string) (n int) {
	for n < len(s) && s[n] >= '0' && s[n] <= '9' {
		n++
	}
	return n
}
