package gateway

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/gojson"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// maxDepth limits how deeply messages nest. etcd's default limit of 128 operations allows fewer levels than this.
const maxDepth = 300

const space = " \t\r\n"

// message is the fields that a request sets, with one entry for each element of a repeated field.
type message []value

type value struct {
	name   string
	number int64 // of an integer, a bool or an enum
	bytes  string
	fields message
}

func (m message) get(name string) value {
	for _, v := range m {
		if v.name == name {
			return v
		}
	}
	return value{}
}

func (m message) bytes(name string) string { return m.get(name).bytes }
func (m message) number(name string) int64 { return m.get(name).number }
func (m message) flag(name string) bool    { return m.get(name).number != 0 }

// decoder reads a body in two passes, as the real gateway does. encoding/json finds the end of the next value and
// reports syntax errors, and then protojson checks that value against the schema. The first error is kept.
type decoder struct {
	rest  string // of the body, after the current value
	text  string // the current value, which is valid JSON
	start int    // of the last token in text
	end   int
	err   error

	alarmMember uint64
}

func (d *decoder) fail(err error) {
	if d.err == nil {
		d.err = err
	}
}

// failAt records one of protojson's errors, which give the position of a token.
func (d *decoder) failAt(offset int, kind, problem string) {
	before := d.text[:offset]
	line := strings.Count(before, "\n") + 1
	column := utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]) + 1
	d.fail(&Status{api.InvalidArgument, fmt.Sprintf("proto: %s(line %d:%d): %s", kind, line, column, problem)})
}

// expect reports whether the last token is the opening bracket that the schema calls for.
func (d *decoder) expect(token, bracket string) bool {
	if token != bracket {
		d.failAt(d.start, "syntax error ", "unexpected token "+token)
	}
	return d.err == nil
}

// next reads one message. An empty body is an empty message.
func (d *decoder) next(messageType string) message {
	body := strings.TrimLeft(d.rest, space)
	if body == "" {
		return nil
	}
	length, problem := gojson.First(body)
	if problem != "" {
		d.fail(&Status{api.InvalidArgument, problem})
		return nil
	}

	d.text = body[:length]
	d.rest = body[length:]
	d.end = 0
	return d.message(d.token(), messageType, 0)
}

// readStream returns the messages before the first error, which the real gateway does not report to the client.
func readStream(body, messageType string) (list []message) {
	d := decoder{rest: body}
	for strings.TrimLeft(d.rest, space) != "" {
		m := d.next(messageType)
		if d.err != nil {
			break
		}
		list = append(list, m)
	}
	return list
}

// token returns the next bracket, string, number or literal as it is written, or "" at the end.
func (d *decoder) token() string {
	rest := strings.TrimLeft(d.text[d.end:], space+",:")
	length := min(1, len(rest))
	if !strings.Contains("{}[]", rest[:length]) {
		length, _ = gojson.First(rest)
	}
	d.start = len(d.text) - len(rest)
	d.end = d.start + length
	return rest[:length]
}

// skip passes over the value that starts with the last token.
func (d *decoder) skip() {
	length, _ := gojson.First(d.text[d.start:])
	d.end = d.start + length
}

func (d *decoder) message(first, messageType string, depth int) (m message) {
	if depth > maxDepth {
		d.fail(&unsupported.Error{What: fmt.Sprintf("a request nested more than %d levels deep", maxDepth),
			Instead: "Nest fewer transactions."})
	}
	if !d.expect(first, "{") {
		return nil
	}

	var seen []string
	hasOneof := false // no request has more than one oneof
	for name := d.token(); name != "}" && d.err == nil; name = d.token() {
		nameAt := d.start
		f, known := findField(messageType, unquote(name))
		token := d.token()
		if !known {
			d.skip()
			continue
		}

		switch {
		case slices.Contains(seen, f.name):
			d.failAt(nameAt, "", "duplicate field "+name)
		case token == "null":
		case f.oneof != "" && hasOneof:
			d.failAt(nameAt, "", "error parsing "+name+", oneof etcdserverpb."+messageType+"."+f.oneof+" is already set")
		case f.repeated:
			m = append(m, d.list(token, f, depth)...)
		default:
			hasOneof = hasOneof || f.oneof != ""
			m = append(m, d.value(token, f, depth))
		}
		seen = append(seen, f.name)
	}
	return m
}

func (d *decoder) list(first string, f field, depth int) (list []value) {
	if !d.expect(first, "[") {
		return nil
	}
	for token := d.token(); token != "]" && d.err == nil; token = d.token() {
		list = append(list, d.value(token, f, depth))
	}
	return list
}

func (d *decoder) value(token string, f field, depth int) value {
	v := value{name: f.name}
	valid := true
	switch names := enumValues(f.kind); {
	case names != nil && token[0] == '"':
		v.number = int64(slices.Index(names, unquote(token)))
		if v.number < 0 {
			return value{} // an unknown name is discarded, like an unknown field
		}
	case names != nil:
		f.kind = "enum"
		v.number, valid = parseInteger(token, f.kind)
	case f.kind == "int64", f.kind == "uint64":
		v.number, valid = parseInteger(token, f.kind)
	case f.kind == "bool":
		v.number = int64(slices.Index([]string{"false", "true"}, token))
		valid = v.number >= 0
	case f.kind == "string":
		v.bytes = unquote(token)
		valid = token[0] == '"'
	case f.kind == "bytes":
		v.bytes, valid = parseBytes(token)
	default:
		v.fields = d.message(token, f.kind, depth+1)
	}
	if !valid {
		d.failAt(d.start, "", "invalid value for "+f.kind+" field "+camelCase(f.name)+": "+token)
	}
	return v
}
