package cobra

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/version"
)

// The tables describe the tools of etcd 3.6. This file has what later versions change.

// update gives a tool the flags, commands and help of a version.
func (p *Program) update(has *version.Traits) {
	root := &p.root
	add := func(list *[]Flag, f Flag) { *list = append(slices.Clip(*list), f) }
	if p.style == asEtcdutl {
		if has.LockTimeout {
			add(&root.Inherited, Flag{Name: "timeout", Kind: Span, Default: "10s",
				Usage: "time to wait to obtain a file lock on db file, 0 to block indefinitely"})
		}
		return
	}
	if has.RangeStream {
		add(&path{root}.next("get", false).Flags, Flag{Name: "stream", Kind: Bool, Usage: "Use the RangeStream RPC"})
	}
	if has.TokenFlag {
		add(&root.Inherited, Flag{Name: "auth-jwt-token", Kind: String,
			Usage: "JWT token used for authentication (if this option is used, --user and --password should not be set)"})
	}
	if !has.GroupedHelp {
		return
	}
	p.style = asGroups
	add(&root.Flags, Flag{Name: "help", Short: "h", Own: true})
	options := Command{Use: "options", Short: "Show the global command-line flags"}
	root.Sub = slices.Insert(root.Sub, len(root.Sub)-1, options)
	for i := range root.Sub {
		if c := &root.Sub[i]; c.Name() == "snapshot" {
			c.Example = strings.ReplaceAll(c.Example, " wih ", " with ")
			c.Sub = slices.Clone(c.Sub)
			c.Sub[0].Example = strings.ReplaceAll(c.Sub[0].Example, " wih ", " with ")
		} else if len(c.Sub) > 0 {
			c.Long, c.Short = c.Short, c.Short+". Use `etcdctl "+c.Name()+" --help` to see subcommands"
		}
	}
}

// groups are the sections of etcdctl's list of commands.
var groups = [...]struct{ title, names string }{
	{"Key-value commands", "compaction del get lease put txn watch"},
	{"Cluster maintenance commands", "alarm defrag downgrade endpoint member move-leader snapshot"},
	{"Concurrency commands", "elect lock"},
	{"Authentication commands", "auth role user"},
	{"Utility commands", "check completion help make-mirror options version"},
}

// help returns what --help prints. Only with groups is that more than the usage that follows a mistake.
func (p *Program) help(at path) string {
	if p.style != asGroups {
		return p.usage(at)
	}
	return strings.TrimRight(cmp.Or(at.last().Long, at.last().Short), " \t\n") + "\n\n" + p.usage(at) +
		"Use \"etcdctl options\" for a list of global command-line options (applies to all commands).\n"
}

func (p *Program) options() string {
	return "The following options can be passed to any command:\n\n" + plainFlags(path{&p.root}.declared()) + "\n"
}

// groupedUsage is cobra's usage without the flags of the program itself.
func groupedUsage(at path, local []Flag) string {
	c := at.last()
	s := "Usage:\n  " + useLine(at)
	if len(c.Sub) > 0 {
		s = "Usage:\n  " + at.String() + " [command]"
	}
	if c.Example != "" {
		s += "\n\nExamples:\n" + c.Example
	}
	if len(at) == 1 {
		for _, g := range groups {
			others := func(c Command) bool { return !slices.Contains(strings.Fields(g.names), c.Name()) }
			s += "\n\n" + g.title + commandList(slices.DeleteFunc(slices.Clone(c.Sub), others))
		}
		return s + moreHelp(at) + "\n"
	}
	if len(c.Sub) > 0 {
		s += "\n\nAvailable Commands:" + commandList(c.Sub)
	}
	s += "\n\nFlags:\n" + plainFlags(local)
	if inherited := plainFlags(at[1:].inherited()); inherited != "" {
		s += "\n\nGlobal Flags:\n" + inherited
	}
	return s + moreHelp(at) + "\n"
}
