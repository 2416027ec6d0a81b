package shell

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Running a command on a member's machine with ssh, or logging in to it.

// A login is stored in the shell's variables, under names that no command can use. loginVariable has the member's
// number, and the variables of the shell that ran ssh are kept with outerPrefix before their names.
const (
	loginVariable = "!login"
	outerPrefix   = "@"
)

// ssh takes ssh HOST off the front of a command. Like the real one, it has a shell read the rest again.
func (m *meant) ssh(piped bool) bool {
	n := flagsEnd(m.argv, 1, "-i -o -p -l -F -J")
	if n == len(m.argv) {
		m.refuse("ssh without a host", "Name a member, as in: ssh n2")
		return false
	}
	host := m.argv[n][strings.IndexByte(m.argv[n], '@')+1:]
	m.container, m.env = &container{runtime: "ssh", name: host, stdin: true}, nil
	if n+1 == len(m.argv) && !piped {
		m.kind = login
		return false
	}
	text := strings.TrimPrefix(strings.Join(m.argv[n+1:], " "), "-- ")
	if strings.Contains(text, open) {
		text = open
	}
	m.argv = []string{"sh", "-c", text}
	if words := strings.Fields(strings.TrimPrefix(text, "sudo ")); len(words) == 0 {
		m.argv = []string{"sh"}
	} else if readsScript(words) {
		m.argv = words
	}
	return true
}

// Login returns the number of the member whose machine the shell is logged in to, or 0.
func (vs Vars) Login() int {
	text, _ := vs.Get(loginVariable)
	member, _ := strconv.Atoi(text)
	return member
}

// logIn makes the following commands run on a member's machine, with no variables set.
func (c *carrier) logIn(member int, name string) {
	if c.loops+c.subshells > 0 {
		c.refuse(&unsupported.Error{What: "logging in from a loop, a pipeline or a subshell",
			Instead: "Put the command on the same line, as in: ssh n2 journalctl -u etcd"})
		return
	}
	if _, full := c.vars.Get(strings.Repeat(outerPrefix, depthMost) + loginVariable); full {
		c.refuse(&unsupported.Error{What: "nesting this many logins", Instead: "Leave some with exit."})
		return
	}
	vars := Vars{{Name: loginVariable, Value: strconv.Itoa(member)}}
	for _, v := range c.vars {
		v.Name = outerPrefix + v.Name
		vars = vars.With(v)
	}
	c.vars, c.member, c.status = vars, member, 0
	c.addNote(msg.New("Commands now run on the machine of %s. Type exit to leave", name))
}

// loggedOut returns the variables as they were before the latest login.
func (vs Vars) loggedOut() (outer Vars) {
	for _, v := range vs {
		if name, kept := strings.CutPrefix(v.Name, outerPrefix); kept {
			v.Name = name
			outer = append(outer, v)
		}
	}
	return outer
}

// logsIn reports whether a program is ssh without a command.
func (p *Program) logsIn() bool {
	c := p.plain()
	return c != nil && len(c.redirects) == 0 && find(c.fixedWords(), false).kind == login
}
