package certtool

import (
	"slices"
	"strings"
)

// setting is a flag without its dashes, or a line of a configuration file.
type setting struct{ name, value string }

// settings keep their order, because openssl prints in the order of its flags.
type settings []setting

func (list settings) has(name string) bool { return list.all(name) != nil }

func (list settings) all(name string) (values []string) {
	for _, s := range list {
		if s.name == name {
			values = append(values, s.value)
		}
	}
	return values
}

// get returns the last value of a setting, or "".
func (list settings) get(name string) string { return list.getOr(name, "") }

func (list settings) getOr(name, otherwise string) string {
	if values := list.all(name); values != nil {
		return values[len(values)-1]
	}
	return otherwise
}

// syntax describes the part of a command that is simulated. All of the programs accept --flag, and -flag=value.
type syntax struct {
	command          string
	switches, valued string // names of flags
	operands         int    // at most
	flagsFirst       bool   // flags end at the first operand
	dashes           string // how the program's help spells a flag, if not with one dash
}

const anyNumber = 100 // of operands

func among(name, list string) bool { return slices.Contains(strings.Fields(list), name) }

// parse reads a command's arguments, and refuses those that are not in its syntax.
func (p *program) parse(s syntax, args []string) (flags settings, operands []string) {
	for len(args) > 0 {
		arg := args[0]
		args = args[1:]
		name, value, glued := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		isFlag := len(arg) > 1 && arg[0] == '-' && (!s.flagsFirst || operands == nil)
		switch {
		case !isFlag && len(operands) < s.operands:
			operands = append(operands, arg)
		case isFlag && among(name, s.switches) && (!glued || value == "true"), isFlag && among(name, s.valued) && glued:
			flags = append(flags, setting{name, value})
		case isFlag && among(name, s.valued) && len(args) > 0:
			flags = append(flags, setting{name, args[0]})
			args = args[1:]
		case isFlag && among(name, s.valued):
			p.failf("%s: Option %s needs a value", strings.TrimPrefix(s.command, "openssl "), arg)
		default:
			p.refuse(s.command+" "+arg, s.hint())
		}
	}
	return flags, operands
}

func (s syntax) hint() string {
	names := strings.Fields(s.switches + " " + s.valued)
	if len(names) == 0 {
		return "Leave it out."
	}
	slices.Sort(names)
	separator := " -" + strings.TrimPrefix(s.dashes, "-")
	return "You can use:" + separator + strings.Join(names, separator)
}

// first splits a subcommand from its arguments.
func first(args []string) (string, []string) {
	if len(args) == 0 {
		return "", nil
	}
	return args[0], args[1:]
}

// trim keeps a no-break space from a web page, on which the real programs fail too.
func trim(text string) string { return strings.Trim(text, " \t\r") }

// commaList returns the items of a list without the spaces around them, and skips empty ones.
func commaList(text string) (items []string) {
	for item := range strings.SplitSeq(text, ",") {
		if item := trim(item); item != "" {
			items = append(items, item)
		}
	}
	return items
}
