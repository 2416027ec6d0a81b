package cmdtext

import (
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Starter returns the program on a machine that has given a command, or "" if the user has.
func Starter(c script.Command) script.Starter {
	switch c := c.(type) {
	case script.Restart:
		return c.By
	case script.Crash:
		return c.By
	case script.ServerAdd:
		return c.By
	case script.ControllerAdd:
		return c.By
	case script.ToProgram:
		return c.By
	}
	return ""
}

// ByProgram describes a command that has a Starter. It returns "" for any other.
func ByProgram(c script.Command) string {
	by := Starter(c)
	if by == "" {
		return ""
	}
	who := map[script.Starter]string{script.ByShell: tr.T("Your command"), script.BySystemd: "systemd",
		script.ByKubelet: tr.T("The kubelet")}[by]

	switch c := c.(type) {
	case script.Restart:
		return tr.T("%s starts %s", who, process(c.Member, by))
	case script.Crash:
		if c.Clean {
			return tr.T("%s stops %s", who, process(c.Member, by))
		}
		return tr.T("%s kills %s", who, process(c.Member, by))
	case script.ServerAdd:
		return tr.T("%s starts %s", who, "kube-apiserver")
	case script.ControllerAdd:
		return tr.T("Kubernetes controllers start")
	}
	return tr.T("%s stops a controller", who)
}

// process names what is started or stopped. A node has the name of its member, and the kubelet does not stop the node.
func process(name script.Name, by script.Starter) string {
	if _, isMember := name.Member(); isMember && by == script.ByKubelet {
		return tr.T("etcd on %s", name)
	}
	return string(name)
}
