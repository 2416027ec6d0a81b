package shell

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Options are the settings of the set builtin, other than -e, which is a Mode.
type Options struct {
	Pipefail bool // a pipeline fails if any of its commands does
	Nounset  bool // expanding a variable that is not set is an error

	exportsAll bool // set -a, with which a file of variables is sourced
}

// set changes the mode and the options.
func (c *carrier) set(args []string) {
	if len(args) == 0 {
		c.refuse(&unsupported.Error{What: "listing variables", Instead: "Use: echo $NAME"})
	}
	for len(args) > 0 {
		flags := args[0]
		args = args[1:]
		if len(flags) < 2 || flags[0] != '-' && flags[0] != '+' {
			c.setOption(flags, flags, false)
			continue
		}
		for _, letter := range flags[1:] {
			name := string(letter)
			if letter == 'o' && len(args) > 0 {
				name, args = args[0], args[1:]
			}
			c.setOption(strings.TrimSpace(flags[:1]+string(letter)+" "+strings.TrimPrefix(name, string(letter))), name,
				flags[0] == '-')
		}
	}
}

func (c *carrier) setOption(written, name string, on bool) {
	switch name {
	case "e", "errexit":
		c.mode = GoesOn
		if on {
			c.mode = Stops
		}
	case "u", "nounset":
		c.options.Nounset = on
	case "a", "allexport":
		c.options.exportsAll = on
	case "pipefail":
		c.options.Pipefail = on
	case "E", "errtrace": // it only affects traps, which are refused
	case "x", "xtrace":
		if on {
			c.addNote(msg.New("set -x does not print commands here"))
		}
	default:
		c.refuse(&unsupported.Error{What: "set " + written, Instead: "Use -a, -e, -u or -o pipefail."})
	}
}

// shellArguments returns the text of sh -c TEXT and the flags before it, without -c and -l.
func shellArguments(argv []string) (text string, flags []string, ok bool) {
	for i := 1; i < len(argv)-1; i++ {
		arg := argv[i]
		if !strings.HasPrefix(arg, "-") || strings.HasPrefix(arg, "--") {
			flags = append(flags, arg)
			continue
		}
		if rest := strings.NewReplacer("c", "", "l", "").Replace(arg); rest != "-" {
			flags = append(flags, rest)
		}
		if strings.Contains(arg, "c") {
			return argv[i+1], flags, true
		}
	}
	return "", nil, false
}

func isShell(name string) bool {
	return name == "sh" || name == "bash" || name == "ash" || name == "dash"
}

// readsScript reports whether a command is a shell that reads its script from standard input, such as bash -s.
func readsScript(argv []string) bool {
	return isShell(base(argv[0])) && !slices.ContainsFunc(argv[1:], func(arg string) bool {
		return !strings.HasPrefix(arg, "-") || strings.Trim(arg, "-seux") != ""
	})
}
