package json

import (
	"strconv"
	"strings"
)

// write prints a value: over several lines if there is an indent, else on one.
func (v *Value) write(b *strings.Builder, level int, indent string) {
	newline := func(level int) {
		if indent != "" {
			b.WriteByte('\n')
			for range level {
				b.WriteString(indent)
			}
		}
	}
	switch v.Kind {
	case IsNull:
		b.WriteString("null")
	case IsTrue:
		b.WriteString("true")
	case IsFalse:
		b.WriteString("false")
	case IsNumber:
		b.WriteString(v.Text)
	case IsString:
		quote(b, v.Text)
	default:
		brackets := "[]"
		if v.Kind == IsObject {
			brackets = "{}"
		}
		b.WriteByte(brackets[0])
		for i := range v.List {
			if i > 0 {
				b.WriteByte(',')
			}
			newline(level + 1)
			if v.Kind == IsObject {
				quote(b, v.Keys[i])
				b.WriteByte(':')
				if indent != "" {
					b.WriteByte(' ')
				}
			}
			v.List[i].write(b, level+1, indent)
		}
		if len(v.List) > 0 {
			newline(level)
		}
		b.WriteByte(brackets[1])
	}
}

func quote(b *strings.Builder, s string) {
	b.WriteByte('"')
	// Most strings need no escapes, and some are very long.
	plain := 0
	for plain < len(s) && s[plain] >= ' ' && s[plain] < 0x7f && s[plain] != '"' && s[plain] != '\\' {
		plain++
	}
	b.WriteString(s[:plain])
	for _, r := range s[plain:] {
		switch i := strings.IndexRune("\"\\\b\f\n\r\t", r); {
		case i >= 0:
			b.WriteString(`\` + `"\bfnrt`[i:i+1])
		case r < ' ' || r == 0x7f:
			b.WriteString(`\u` + strconv.FormatUint(uint64(r)+0x10000, 16)[1:])
		default:
			b.WriteRune(r)
		}
	}
	b.WriteByte('"')
}
