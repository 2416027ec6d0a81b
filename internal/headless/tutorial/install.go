package tutorial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The steps that only install etcd or prepare its machines, which the simulator has no need of.

var (
	downloads = lazy.Regexp(`\bwget |\bgit clone|\bcurl [^\n]*(?:\\\n.*)?(?:\.tar\.gz|\.zip|github\.com|_URL\}?/)|` +
		`\b(?:apt|apt-get|yum|dnf|brew|snap|go|zypper|apk) +(?:-\S+ +)*(?:install|update|get|add)\b|\b(?:tar|unzip) `)
	handlesPrograms = lazy.Regexp(`^(?:sudo +)?(?:cd|cp|mv|ln|install|rm|chmod|ls)\b.*` +
		`(?:etcd-v?[\d$]|linux.amd64|etcd-download|/bin\b)`)
	needsNoSetup = lazy.Regexp(`^(?:sudo +)?(?:` + strings.Join([]string{
		`(?:docker|podman) +(?:pull|volume +create|network +(?:create|ls)|rmi|images|version|-v|--version)`,
		`useradd|groupadd|adduser|firewall-cmd|ufw|setenforce|shutdown|reboot`,
		`go +(?:version|env|build)|make(?: +build)?$|\./(?:scripts/)?build`,
		`(?:source|\.) +\S*(?:profile|rc)$|su(?: -| - root)?$|-[is]$`,
		`(?:kubectl|k) +config +(?:use|set)-context|systemctl +\w+ +(?:firewalld|containerd|docker)$`,
	}, "|") + `)(?:\b|$)`)
)

// skipInstallation skips a command that installs etcd or prepares a machine for it, and reports whether it did.
func (s *Session) skipInstallation(r *Result) bool {
	a, words := r.block, firstWords(r.Text)
	usesEtcd := slices.Contains([]string{"etcd", "etcdctl", "etcdutl", "kubectl", "systemctl"}, words.Program())
	movesDownload := a.installing && slices.Contains([]string{"cd", "cp", "mv", "ln", "rm", "install"}, words.Program())
	switch {
	case a.Block < 0:
		return false
	case needsNoSetup().MatchString(r.Text), !s.hasHosts() && words.Program() == "systemctl" &&
		words.Has("enable", "daemon-reload", "kubelet") && !words.Has("--now"):
		r.end(Skipped, msg.New("This step is not needed in the simulator"))
	case usesEtcd, isDocker(words), strings.Contains(r.Text, "<<"):
		return false
	case downloads().MatchString(r.Text) && !strings.Contains(r.Text, ":23"), movesDownload,
		handlesPrograms().MatchString(r.Text):
		a.installing = true
		r.end(Skipped, msg.New("Nothing is downloaded or installed here. etcd and its tools are already there"))
	default:
		return false
	}
	return true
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
