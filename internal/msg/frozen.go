package msg

import "fmt"

// Frozen is a Text that can be compared with ==, for structs that keep a message next to its English.
type Frozen struct{ head any }

type frozenText struct {
	template, plural string
	count            int64
	args             any // a frozenArg, or nil
}

// frozenArg is a linked list of values, because a slice cannot be compared.
type frozenArg struct{ value, next any }

// Freeze returns the message as a comparable value. Arguments with a String method are replaced by its result.
func (t Text) Freeze() Frozen {
	var args any
	for i := len(t.Args) - 1; i >= 0; i-- {
		value := t.Args[i]
		switch v := value.(type) {
		case Source:
			value = v.Message().Freeze()
		case fmt.Stringer:
			value = v.String()
		}
		args = frozenArg{value, args}
	}
	return Frozen{frozenText{t.Template, t.Plural, t.Count, args}}
}

// Message returns the Text that was frozen.
func (f Frozen) Message() Text {
	head, _ := f.head.(frozenText)
	t := Text{Template: head.template, Plural: head.plural, Count: head.count}
	for arg, more := head.args.(frozenArg); more; arg, more = arg.next.(frozenArg) {
		t.Args = append(t.Args, arg.value)
	}
	return t
}

// Or returns the Text that was frozen, or the given English if there is none.
func (f Frozen) Or(english string) Text {
	if f.head == nil {
		return Raw(english)
	}
	return f.Message()
}
