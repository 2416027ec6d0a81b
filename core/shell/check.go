package shell

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// checker looks over a program before anything of it is carried out: what there is not, is refused while nothing has
// happened.
type checker struct {
	r *reader
}

// open stands for what is known only when the program runs.
const open = "\x00"

// items looks over a list. fed: it has something to read.
func (k checker) items(list []item, fed bool) {
	for i := range list {
		for p := range list[i].pipes {
			for c := range list[i].pipes[p].commands {
				k.command(&list[i].pipes[p].commands[c], fed || c > 0)
			}
		}
	}
}

func (k checker) command(c *command, piped bool) {
	var argv []string
	for _, w := range c.words {
		k.word(w)
		text, ok := w.fixed()
		if !ok {
			text = open
		}
		argv = append(argv, text)
	}
	for _, a := range c.assigns {
		k.word(a.value)
	}
	for _, d := range c.redirects {
		k.word(d.target)
		if d.body != nil {
			k.word(*d.body)
			piped = true
		}
		piped = piped || d.op == "<"
	}
	k.items(c.group, piped)
	if f := c.flow; f != nil {
		for _, w := range f.list {
			k.word(w)
		}
		for _, list := range append(f.asks[:len(f.asks):len(f.asks)], f.bodies...) {
			k.items(list, piped)
		}
	}
	if len(argv) > 0 && !k.r.vars.hasAlias(c.name()) {
		k.meaning(c, find(argv, piped), piped)
	}
	k.r.vars = k.r.vars.afterChecking(c)
}

func (k checker) word(w word) {
	for i := range w {
		k.items(w[i].items, false)
		k.word(w[i].other)
	}
}

// meaning refuses commands that there are none of.
func (k checker) meaning(c *command, m meant, piped bool) {
	for _, n := range m.notes {
		k.r.addNote(n)
	}
	known := !slices.ContainsFunc(m.argv, func(arg string) bool { return strings.Contains(arg, open) })
	var refusal *unsupported.Error
	switch text, _, _ := shellArguments(m.argv); {
	case m.kind == refused && !strings.Contains(m.refusal.What, open):
		refusal = m.refusal
	case m.kind == listing:
		_, refusal = parsePS(m.argv)
	case m.kind == texted && text != open:
		p, err := Vars(nil).read(text, piped)
		if e := mistake(err); e != nil {
			k.r.objectWith(c.at, msg.New("In the script for %s: %v", m.argv[0], e.Mistake.Problem()), e.NotSimulated)
			return
		}
		k.r.notes = append(k.r.notes, p.Remarks...)
	case m.kind == filtered && known && !piped && needsInput(m.argv):
		refusal = readingTerminal(m.argv[0])
	case m.kind == filtered && known:
		refusal = findFilter(m.argv[0]).carry(m.argv[1:], "").refusal
	case m.kind == builtin && m.argv[0] == "printf" && len(m.argv) > 1:
		if text, bad := badDirective(m.argv[1]); bad && m.argv[1] != open {
			refusal = badFormat(text)
		}
	case m.kind == builtin && m.argv[0] == "date" && known:
		if _, ok := dateFormat(m.argv[1:]); !ok {
			refusal = dateMisused()
		}
	case m.kind == builtin && m.argv[0] == "xargs":
		if _, command := xargsFlags(m.argv[1:]); len(command) > 0 {
			k.meaning(c, find(command, true), true)
		}
	case m.kind == unknown && m.argv[0] != open:
		k.unknown(c, m.argv[0])
	}
	if refusal != nil {
		k.r.refuse(c.at, msg.Raw(refusal.What), refusal.Instead)
	}
}

// unknown says what was probably meant by a name.
func (k checker) unknown(c *command, name string) {
	if _, sourced := k.r.vars.Get(sourcedVariable); sourced {
		return
	}
	next := msg.New("To list the commands, run help.")
	if near := script.Near(name, commands()); near != "" {
		next = msg.New("Did you mean %q?", near)
	}
	if name == "k" {
		next = msg.New("First run: alias k=kubectl")
	}
	k.r.lack(c.at, msg.New("Unknown command %q. %v", name, next))
}

// commands returns the names of all that can be carried out.
func commands() []string {
	list := []string{"etcdctl", "etcdutl", "curl", "journalctl", "systemctl", "issue-cert", "kubeadm", "openssl"}
	for _, f := range filters {
		list = append(list, f.name)
	}
	return append(append(list, script.Commands()...), builtins[:]...)
}
