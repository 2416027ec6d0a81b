package plan

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// What a call is for, as the rules have to know it.

func isAny(words codeblock.Words, programs ...string) bool {
	return slices.Contains(programs, words.Program())
}

// anyCall reports whether one of the calls satisfies a condition.
func anyCall(calls []codeblock.Call, satisfies func(codeblock.Words) bool) bool {
	return slices.ContainsFunc(calls, func(c codeblock.Call) bool { return satisfies(c.Words) })
}

func startsServer(words codeblock.Words) bool {
	return isAny(words, "etcd") && !words.Has("--version", "-version", "--help", "-h", "gateway", "grpc-proxy")
}

func controlsUnit(words codeblock.Words) bool {
	return isAny(words, "systemctl") && words.Has("etcd", "etcd.service")
}

func startsUnit(words codeblock.Words) bool {
	return controlsUnit(words) && (words.Has("start", "restart") || words.Has("enable") && words.Has("--now"))
}

// needsCluster reports whether etcdctl sends a request.
func needsCluster(words codeblock.Words) bool {
	subcommand := words.Operands().At(0)
	return isAny(words, "etcdctl") && !slices.Contains([]string{"", "version", "help"}, subcommand) &&
		!words.Has("--help", "-h")
}

// isRequest is needsCluster for any client.
func isRequest(words codeblock.Words) bool {
	return needsCluster(words) || isKubectl(words) && !words.Has("config", "version") || curlsEtcd(words)
}

func curlsEtcd(words codeblock.Words) bool {
	return isAny(words, "curl") && (words.Mentions("2379") || words.Mentions(":2381") || words.Mentions("/v3/"))
}

func usesEtcd(words codeblock.Words) bool {
	return isAny(words, "etcd", "etcdctl", "etcdutl", "kubectl", "systemctl")
}

func isKubectl(words codeblock.Words) bool { return isAny(words, "kubectl", "k") }

func isDocker(words codeblock.Words) bool { return isAny(words, "docker", "podman") }

func isCompose(words codeblock.Words) bool {
	return isAny(words, "docker-compose") || isDocker(words) && words.Bare().At(1) == "compose"
}

func isComposeUp(words codeblock.Words) bool { return isCompose(words) && words.Has("up") }

func changesMembers(words codeblock.Words) bool {
	return words.Is("etcdctl", "member", "add") || words.Is("etcdctl", "member", "remove")
}

// disturbs reports whether a call leaves a member that is not running.
func disturbs(words codeblock.Words) bool {
	return changesMembers(words) || controlsUnit(words) && words.Has("stop", "kill") ||
		isAny(words, "kill", "pkill", "killall") || script.CategoryOf(words.Program()) == script.Processes
}

// madeFiles returns the files and directories that a call creates.
func madeFiles(c codeblock.Call) (files []string) {
	operands := c.Operands()
	switch {
	case isAny(c.Words, "mkdir", "touch", "tee", "vi", "vim", "nano"):
		files = strings.Fields(operands.Join())
	case isAny(c.Words, "cp", "mv"), c.Is("etcdctl", "snapshot", "save"):
		files = append(files, operands.At(len(operands)-1))
	}
	files = append(files, c.Writes, c.Flag("--data-dir"), c.Flag("-out"), c.Flag("-keyout"))
	return slices.DeleteFunc(files, func(file string) bool { return file == "" })
}

// OnlyLooks reports whether a step certainly leaves the cluster and its machines as they are.
func (s *Step) OnlyLooks() bool {
	lookers := strings.Fields("awk cat column cut df diff dig file grep head ip journalctl jq less ls lsof man more nc " +
		"netstat nslookup ping ps sort ss stat tail top tree uname wc which yq")
	changers := strings.Fields("put del txn add remove apply create restore enable disable downgrade make-mirror set")
	for _, c := range s.Calls {
		looks := isAny(c.Words, lookers...) || isAny(c.Words, "etcdctl") ||
			c.Has("get", "describe", "status", "logs", "ps", "version")
		if !looks || c.Has(changers...) || c.Writes != "" && c.Writes != "/dev/null" {
			return false
		}
	}
	return s.Calls != nil
}

// IsAboutEtcd reports whether a step does more than prepare the shell or the machine.
func (s *Step) IsAboutEtcd() bool {
	isOwn := func(words codeblock.Words) bool {
		return script.IsCommand(words.Program()) && !shell.Knows(words.Program())
	}
	isTool := func(words codeblock.Words) bool {
		return isAny(words, "etcd", "etcdctl", "etcdutl", "kubeadm") || isRequest(words) || controlsUnit(words)
	}
	return s.Shown != nil || s.Method == StartProcfile || anyCall(s.Calls, isTool) || anyCall(s.Calls, isOwn)
}

// StartsUnit reports whether a step has systemd start etcd.
func (s *Step) StartsUnit() bool { return anyCall(s.Calls, startsUnit) }

// StartsOwnCluster reports whether a step is not simulated because a ready cluster has taken the place of the page's.
func (s *Step) StartsOwnCluster() bool { return s.Rule == ownClusterRule }

// Repeats reports whether a step keeps printing whatever else happens, unlike a watch.
func (s *Step) Repeats() bool {
	return s.Syntax.Loops != nil || anyCall(s.Calls, calling("etcdctl", "lease")) || anyCall(s.Calls, calling("watch"))
}
