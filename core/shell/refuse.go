package shell

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// What of a shell is not simulated, each with what to do instead.

// misplacedWords can only be part of an if or a loop.
var misplacedWords = [...]struct{ word, usage string }{
	{"then", "if COMMAND; then COMMAND; fi"},
	{"else", "if COMMAND; then COMMAND; else COMMAND; fi"},
	{"elif", "if COMMAND; then COMMAND; elif COMMAND; then COMMAND; fi"},
	{"fi", "if COMMAND; then COMMAND; fi"},
	{"do", "for x in a b; do COMMAND; done"},
	{"done", "for x in a b; do COMMAND; done"},
}

// programs are the commands and keywords that appear in runbooks and are not simulated.
var programs = [...]struct{ names, instead string }{
	{"case esac select", msg.Mark("Use if and elif.")},
	{"function", msg.Mark("Paste the function's commands where it is called.")},
	{"coproc", msg.Mark("Use: COMMAND &")},
	{"less more column", msg.Mark("Leave it out, or select lines with grep, head or tail.")},
	{"perl python python3 ruby node yq bc expr numfmt", msg.Mark("Use awk, jq or $((…)).")},
	{"parallel", msg.Mark("Use: xargs -n 1")},
	{"fallocate", msg.Mark("To write large values, run: load 10/s --val-size 1048576")},
	{"wget", msg.Mark("etcd is already installed, so skip the steps that install it. To query a member, use curl.")},
	{"rsync ln", msg.Mark("Use scp or cp.")},
	{"su useradd groupadd adduser usermod", msg.Mark("Leave it out: every command already runs as root.")},
	{"setenforce", msg.Mark("Leave the line out.")},
	{"firewall-cmd ufw", msg.Mark("All ports are open. To partition the network, run: split n1 | n2,n3")},
	{"reboot shutdown poweroff", msg.Mark("To take a member down and bring it back, run: crash n1, restart n1")},
	{"goreman foreman", msg.Mark("In a run with hosts=empty, run each etcd line of the Procfile with & at its end.")},
	{"hostnamectl", msg.Mark("Write the name in place of $(hostname). In a new run with hosts=empty, " +
		"ssh NAME gives you a machine with that name.")},
	{"rkt", msg.Mark("In a run with hosts=empty, run the etcd command by itself.")},
	{"kube-apiserver kube-controller-manager kube-scheduler",
		msg.Mark("In a run with hosts=kubeadm, the kubelet starts it from /etc/kubernetes/manifests.")},
	{"netstat lsof nc", msg.Mark("To see where etcd listens, run: ss -ltnp")},
	{"dig nslookup ping ip", msg.Mark("To list the members' addresses, run: etcdctl member list")},
	{"benchmark", msg.Mark("To measure the cluster, run: etcdctl check perf")},
	{"etcdkeeper etcd-dump-db etcd-dump-logs auger bbolt",
		msg.Mark("To list the keys, run: etcdctl get '' --prefix --keys-only")},
	{"ctr", msg.Mark("Use kubectl exec, docker exec or crictl exec.")},
	{"df", msg.Mark("To see the size of a data directory, run: du -sh /var/lib/etcd")},
	{"stat", msg.Mark("To list files with their sizes, run: du -ah /var/lib/etcd")},
	{"gzip gunzip md5sum", msg.Mark("To check a backup, run: etcdutl snapshot status FILE")},
	{"gcloud aws az gsutil velero rke2 talosctl", msg.Mark("To back up etcd, run: etcdctl snapshot save backup.db. " +
		"To check the backup, run: etcdutl snapshot status backup.db")},
	{"tar unzip", msg.Mark("etcd and its tools are already installed. To keep a copy of a directory, use cp -r.")},
	{"pushd popd", msg.Mark("Use cd.")},
	{"eval exec", msg.Mark("Paste the commands themselves.")},
	{"local declare typeset", msg.Mark("Use: NAME=VALUE")},
	{"type hash", msg.Mark("Use: command -v NAME")},
	{"trap shift return ulimit complete tput history logger", msg.Mark("Leave the line out.")},
	{"man", msg.Mark("Use: etcdctl --help")},
	{"iptables tc", msg.Mark("Use split n1 | n2,n3 to partition the network, or latency n1 > n2 80ms to slow a link.")},
	{"xxd od strings", msg.Mark("Use: hexdump -C")},
	{"uuidgen whoami id uname nproc yes mktemp", msg.Mark("Write the value itself.")},
	{"emacs", msg.Mark("Use vi or nano.")},
	{"fg bg disown", msg.Mark("Use jobs, wait or kill.")},
	{"diff cmp", msg.Mark("Print the files with cat or grep.")},
	{"apt apt-get yum dnf brew go", msg.Mark("etcdctl, etcdutl and kubectl are already installed.")},
	{"helm terraform ansible kustomize", msg.Mark("If you have a manifest, pass it to: kubectl apply -f -")},
	{"strace tcpdump top htop iostat fio", msg.Mark("To see disk latency, type: etcd_disk_wal_fsync_duration_seconds")},
}

// idle are programs whose effect cannot be seen here.
const idle = " chmod chown chgrp umask sync clear "

// absent returns the refusal of a command that is known and not simulated, or nil.
func absent(name string) *unsupported.Error {
	for _, p := range programs {
		if strings.Contains(" "+p.names+" ", " "+name+" ") && name != "" {
			return &unsupported.Error{What: name, Instead: p.instead}
		}
	}
	return nil
}

// refuse rejects the text before any of it runs. instead is a marked message that names the nearest thing that works.
func (r *reader) refuse(at int, what msg.Text, instead string) {
	r.lack(at, msg.New("%v is not simulated. %v", what, msg.Marked(instead)))
}

// lack records that the text needs something that the simulator does not have.
func (r *reader) lack(at int, problem msg.Text) { r.objectWith(at, problem, true) }

// refuse prints a refusal where no redirection can hide it, and abandons the command. The pipeline, substitution, loop
// or if around it fails too, so that nothing acts on output that was never produced. Only || and ; go on.
func (c *carrier) refuse(e *unsupported.Error) {
	c.abandon(unsupported.Exit, unsupported.Text(e.What, e.Instead))
}

func (c *carrier) abandon(exit int, text string) {
	if c.abandoned == 0 {
		c.terminal.WriteString(text)
		c.abandoned = exit
	}
	c.status = c.abandoned
}

func tooMuchText() *unsupported.Error {
	return &unsupported.Error{What: "handling more than " + strconv.Itoa(outputMost>>20) + " MiB of text in one command",
		Instead: "Read less, for example with --keys-only, --limit or --count-only."}
}

func tooManyRounds(what string) *unsupported.Error {
	return &unsupported.Error{What: what + " with more than " + strconv.Itoa(roundsMost) + " iterations",
		Instead: "To keep writing, run: load 100/s"}
}

// reserved reads what begins with a word of the grammar itself. It reports whether there was one.
func (r *reader) reserved(c *command) bool {
	if r.at("(") {
		if strings.HasPrefix(r.text[r.pos:], "((") {
			r.refuse(r.pos, msg.Raw("(( … ))"), msg.Mark("Use: NAME=$((…))"))
			r.skipBalanced('(', ')')
			return true
		}
		r.group(c, "(", ")")
		return true
	}
	rest := r.rest()
	n := strings.IndexAny(rest, ends)
	if n < 0 {
		n = len(rest)
	}
	if rest[:n] == "{" {
		r.group(c, "{", "}")
		return true
	}
	if rest[:n] == "}" {
		r.fail(r.pos, "Unexpected %q. If it is text, quote it.", "}")
	}
	switch word := rest[:n]; word {
	case "for", "while", "until", "if":
		r.flow(c, word)
		return true
	}
	for _, w := range misplacedWords {
		if w.word == rest[:n] {
			r.object(r.pos, "%s is out of place here. Use: %s", w.word, w.usage)
		}
	}
	if r.err == nil {
		r.notACommand(rest[:n])
	}
	switch rest[:n] {
	case "case":
		r.cases(c)
		return true
	case "function":
		r.pos += n
		r.blanks()
		r.function(c, r.word())
		return true
	}
	return r.err != nil
}

// group reads ( … ) or { …; } with its redirections.
func (r *reader) group(c *command, open, closing string) {
	start := r.pos
	r.pos += len(open)
	c.group, c.subshell = r.list(closing), open == "("
	switch {
	case r.err != nil:
	case r.pos == len(r.text):
		r.unclosed(start, open, closing)
	case len(c.group) == 0:
		r.fail(start, "There is nothing between %s and %s. Add a command.", open, closing)
	default:
		r.pos++
		r.behind(c, closing)
	}
}

// behind reads the redirections of a group, a loop or an if.
func (r *reader) behind(c *command, what string) {
	for r.blanks(); r.redirect(c); r.blanks() {
	}
	if r.pos < len(r.text) && strings.IndexByte("\n;&|)", r.text[r.pos]) < 0 {
		r.fail(r.pos, "Unexpected %s after %s. Separate them with ; or a new line.", r.text[r.pos:r.pos+1], what)
	}
}
