package shell

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// What of a shell is not simulated, each with what to do instead.

// misplacedWords can only be part of an if or a loop.
var misplacedWords = [...]struct{ word, what, instead string }{
	{"then", "then without an if", "want if COMMAND; then COMMAND; fi"},
	{"else", "else without an if", "want if COMMAND; then COMMAND; else COMMAND; fi"},
	{"elif", "elif without an if", "want if COMMAND; then COMMAND; elif COMMAND; then COMMAND; fi"},
	{"fi", "fi without an if", "want if COMMAND; then COMMAND; fi"},
	{"do", "do without a loop", "want for x in a b; do COMMAND; done"},
	{"done", "done without a loop", "want for x in a b; do COMMAND; done"},
}

// programs are the commands and keywords that appear in runbooks and are not simulated.
var programs = [...]struct{ names, instead string }{
	{"case esac select", "Use if and elif."},
	{"function", "Paste the function's commands where it is called."},
	{"coproc", "Use: COMMAND &"},
	{"less more column", "Leave it out, or select lines with grep, head or tail."},
	{"perl python python3 ruby node yq bc expr numfmt", "Use awk, jq or $((…))."},
	{"parallel", "Use: xargs -n 1"},
	{"tee", "To keep a command's output, use: result=$(COMMAND)"},
	{"dd fallocate", "To write large values, run: load 10/s --val-size 1048576"},
	{"curl wget", "To check a member, run: etcdctl endpoint health. To see a metric, type its name."},
	{"ssh scp rsync", "Run the command directly. All machines share their files, and --endpoints=n2 chooses a member."},
	{"systemctl service killall pkill", "Use crash n1, restart n1, pause n1 or resume n1."},
	{"kill", "To stop a client's command, run: interrupt. To stop a member, run: crash n1"},
	{"journalctl", "To see each member's state, run: etcdctl endpoint status --cluster -w table"},
	{"etcd kubeadm", "The members are already running. To start one again, run: restart n1. " +
		"To see its version, run: etcdctl endpoint status"},
	{"benchmark", "To measure the cluster, run: etcdctl check perf"},
	{"etcdkeeper etcd-dump-db etcd-dump-logs auger bbolt", "To list the keys, run: etcdctl get '' --prefix --keys-only"},
	{"ctr", "Use kubectl exec, docker exec or crictl exec."},
	{"du df", "To see the database size, run: etcdctl endpoint status -w table"},
	{"ls find stat", "To look at a backup, run: etcdutl snapshot status FILE -w table"},
	{"rm rmdir", "To empty a member's data directory, run: wipe n1"},
	{"mv cp ln touch", "Save a backup where you need it, with: etcdctl snapshot save FILE"},
	{"gzip gunzip tar md5sum sha256sum", "To check a backup, run: etcdutl snapshot status FILE"},
	{"gcloud aws az gsutil velero", "To back up etcd, run: etcdctl snapshot save backup.db. " +
		"To check the backup, run: etcdutl snapshot status backup.db"},
	{"su", "Leave it out: every command already runs as root."},
	{"pushd popd", "Use cd."},
	{"source . eval exec", "Paste the commands themselves."},
	{"local declare typeset", "Use: NAME=VALUE"},
	{"which type hash", "Use: command -v NAME"},
	{"trap shift return ulimit alias tput history logger", "Leave the line out."},
	{"man", "Use: etcdctl --help"},
	{"iptables tc", "Use split n1 | n2,n3 to partition the network, or latency n1 > n2 80ms to slow a link."},
	{"xxd hexdump od strings", "Use: etcdctl get KEY --hex"},
	{"uuidgen hostname whoami id uname nproc yes openssl mktemp basename dirname", "Write the value itself."},
	{"vi vim nano emacs", "To change a value, run: etcdctl put KEY VALUE"},
	{"apt apt-get yum dnf brew", "etcdctl, etcdutl and kubectl are already installed."},
	{"helm terraform ansible kustomize", "Pass the manifest to: kubectl apply -f -"},
	{"strace tcpdump top htop iostat fio", "To see disk latency, type: etcd_disk_wal_fsync_duration_seconds"},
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

// refuse rejects the text before any of it runs.
func (r *reader) refuse(at int, what, instead string) { r.fail(at, what+" is not simulated", instead) }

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
			r.refuse(r.pos, "(( … ))", "Use: NAME=$((…))")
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
		r.fail(r.pos, "} without a {", "want it in quotes if it is text")
	}
	switch word := rest[:n]; word {
	case "for", "while", "until", "if":
		r.flow(c, word)
		return true
	}
	for _, w := range misplacedWords {
		if w.word == rest[:n] {
			r.fail(r.pos, w.what, w.instead)
		}
	}
	if r.err == nil {
		r.notACommand(rest[:n])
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
		r.unfinished(start, "the "+open+" that opens here is not closed", "want a closing "+closing)
	case len(c.group) == 0:
		r.fail(start, "nothing stands between "+open+" and "+closing, "want a command")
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
		r.fail(r.pos, "unexpected "+r.text[r.pos:r.pos+1]+" behind "+what, "want ; or a new line between them")
	}
}
