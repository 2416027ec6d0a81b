package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The steps that only install etcd or prepare its machines, which the simulator has no need of.

var (
	installsPackage = lazy.Regexp(`\b(?:apt|apt-get|yum|dnf|brew|snap|go|zypper|apk) +(?:-\S+ +)*` +
		`(?:install|update|get|add)\b`)
	downloads = lazy.Regexp(`\bwget |\bgit clone|\bcurl [^\n]*(?:\\\n.*)?(?:\.tar\.gz|\.zip|\.tgz|github\.com)`)
	unpacks   = lazy.Regexp(`\btar +(?:\S+ +)*?(?:-?[a-z]*x[a-z]*|--extract) |\bunzip `)
	// A backup, as opposed to a release of etcd or of a tool.
	namesBackup  = lazy.Regexp(`(?i)backup|snap|\.db\b|/var/lib/etcd`)
	namesProgram = lazy.Regexp(`etcd-v?[\d$]|linux.amd64|etcd-download|/bin\b`)
	needsNoSetup = lazy.Regexp(`^(?:sudo +)?(?:` + strings.Join([]string{
		`(?:docker|podman) +(?:pull|volume +create|network +(?:create|ls)|rmi|images|version|-v|--version)`,
		`useradd|groupadd|adduser|firewall-cmd|ufw|setenforce|shutdown|reboot`,
		`go +(?:version|env|build)|make(?: +build)?$|\./(?:scripts/)?build`,
		`su(?: -| - root)?$|-[is]$`,
		`(?:kubectl|k) +config +(?:use|set)-context|systemctl +\w+ +(?:firewalld|containerd|docker)$`,
	}, "|") + `)(?:\b|$)`)
	// Once a cluster is in use, these steps are faults and not preparation.
	disrupts = lazy.Regexp(`shutdown|reboot|\b(?:deny|reject|drop|delete)\b|--remove-|--panic-on|` +
		`(?:stop|restart|kill) +(?:containerd|docker)`)
)

// skipInstallation skips a command that installs etcd or prepares a machine for it, and reports whether it did.
func (s *Session) skipInstallation(r *Result) bool {
	words := firstWords(r.Text)
	commands := codeblock.Split(r.Text)
	sendsRequest := slices.ContainsFunc(commands, needsCluster)
	if r.block.Block != Setup && (sendsRequest || slices.ContainsFunc(commands, callsAPI)) {
		s.hasUsedCluster = true
	}
	switch {
	case r.block.Block < 0, sendsRequest, s.hasUsedCluster && disrupts().MatchString(r.Text):
		return false
	case needsNoSetup().MatchString(r.Text), s.readsAbsentProfile(r.Text), !s.hasHosts() && preparesUnit(words):
		r.end(Skipped, msg.New("This step is not needed in the simulator"))
	case usesEtcd(words), s.hasUsedCluster && slices.ContainsFunc(commands, usesEtcd), isDocker(words),
		strings.Contains(r.Text, "<<"):
		return false
	case installs(r.Text), s.handlesDownload(r):
		r.block.installing = true
		s.hasPackage = s.hasPackage || installsPackage().MatchString(r.Text) && strings.Contains(r.Text, "etcd")
		r.end(Skipped, msg.New("Nothing is downloaded or installed here. etcd and its tools are already there"))
	default:
		return false
	}
	return true
}

func preparesUnit(words codeblock.Words) bool {
	return words.Program() == "systemctl" && words.Has("enable", "daemon-reload", "kubelet") && !words.Has("--now")
}

func usesEtcd(words codeblock.Words) bool {
	return slices.Contains([]string{"etcd", "etcdctl", "etcdutl", "kubectl", "systemctl"}, words.Program())
}

// callsAPI is needsCluster for the clients other than etcdctl.
func callsAPI(words codeblock.Words) bool {
	isEtcdURL := func(w codeblock.Word) bool { return strings.Contains(w.Text, ":2379") }
	return isKubectl(words) && !words.Has("config", "version") ||
		words.Program() == "curl" && slices.ContainsFunc(words, isEtcdURL)
}

// installs reports whether a command fetches or unpacks software.
func installs(command string) bool {
	if len(codeblock.Split(command)) == 1 && firstWords(command).Program() == "echo" {
		return false
	}
	return installsPackage().MatchString(command) ||
		downloads().MatchString(command) && !strings.Contains(command, ":23") ||
		unpacks().MatchString(command) && !namesBackup().MatchString(command)
}

// handlesDownload reports whether a command is about files that a skipped step would have made.
func (s *Session) handlesDownload(r *Result) bool {
	words := firstWords(r.Text).Bare()
	moves := slices.Contains([]string{"cd", "cp", "mv", "ln", "rm", "install"}, words.Program())
	isAboutProgram := namesProgram().MatchString(r.Text) && (moves || words.At(0) == "chmod" || words.At(0) == "ls")
	if !isAboutProgram && (!moves || !r.block.installing) {
		return false
	}
	operand := slices.IndexFunc(words[1:], func(w codeblock.Word) bool { return !strings.HasPrefix(w.Text, "-") }) + 1
	if words.Program() == "chmod" {
		operand = len(words) - 1
	}
	return operand > 0 && (words.Program() == "ls" || !s.exists(words.At(operand)))
}

var readsProfile = lazy.Regexp(`^(?:source|\.) +(\S*(?:profile|rc))$`)

// readsAbsentProfile reports whether a command reloads a shell's settings, although the page has not written any.
func (s *Session) readsAbsentProfile(command string) bool {
	m := readsProfile().FindStringSubmatch(command)
	return m != nil && !s.exists(m[1])
}

var lacksUnit = lazy.Regexp(`Unit (?:file )?etcd\.service (?:not |does not|could not)`)

// excuseMissingUnit does not blame a page for a unit that its skipped installation would have provided.
func (s *Session) excuseMissingUnit(r *Result) {
	if s.hasPackage && r.Status() == Failed && lacksUnit().MatchString(r.Printed()) {
		r.end(NotSimulated, msg.New("The package's unit file is not simulated. Write one, or run etcd directly"))
	}
}

var provisions = lazy.Regexp(`\b(?:cfssl|cfssljson|openssl)\b|/etc/etcd|/systemd/system/|\.pem\b`)

// skipProvisioning explains a failed step in building a cluster, if a ready one has taken the place of that.
func (s *Session) skipProvisioning(r *Result) {
	status := r.Status()
	if !s.Tutorial.Start.replacesOwn || r.block.Block < 0 || status != Failed && status != NotSimulated ||
		strings.Contains(r.Text, "etcdctl") || strings.Contains(r.Text, "curl") || !provisions().MatchString(r.Text) {
		return
	}
	r.Output = nil
	r.Exit = 0
	r.end(Skipped, alreadyRunning())
}
