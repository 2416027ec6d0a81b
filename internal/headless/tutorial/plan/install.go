package plan

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The steps that only install etcd or prepare its machines, which the simulator has no need of.

var (
	// A backup, as opposed to a release of etcd or of a tool.
	namesBackup  = lazy.Regexp(`(?i)backup|snap|\.db\b|/var/lib/etcd`)
	namesProgram = lazy.Regexp(`etcd-v?[\d$]|linux.amd64|etcd-download|/bin\b`)
	namesArchive = lazy.Regexp(`\.tar\.gz|\.zip|\.tgz|github\.com`)
	extracts     = lazy.Regexp(`^(?:-?[a-z]*x[a-z]*|--extract)$`)
)

func (p *Planner) skipInstallation(s *Step) {
	g, first := &p.progress, s.words()
	written := s.Syntax.Main()
	touchesCluster := func(words codeblock.Words) bool { return usesEtcd(words) || words.Mentions("/var/lib/etcd") }
	switch {
	case anyCall(s.Calls, needsCluster), g.usedCluster && anyCall(written, disrupts):
	case anyCall(written, runsContainer): // The container rule drops what comes before that.
	case needsNoSetup(s.Syntax.First().Words), p.readsAbsentProfile(first), p.isReady() && preparesUnit(first):
		if !anyCall(s.Calls, startsUnit) {
			s.decline(Skip, msg.New("This step is not needed in the simulator"))
		}
	case usesEtcd(first), g.usedCluster && anyCall(written, touchesCluster), isDocker(first), s.Syntax.HasDocument():
	case anyCall(s.Syntax.Calls, installs), p.handlesDownload(s):
		g.installing = true
		g.hasPackage = g.hasPackage || anyCall(written, installsEtcdPackage)
		s.decline(Skip, msg.New("Nothing is downloaded or installed here. etcd and its tools are already there"))
	}
}

// needlessCommands are the beginnings of commands that prepare a machine.
var needlessCommands = strings.Split("useradd,groupadd,adduser,firewall-cmd,ufw,setenforce,shutdown,reboot,"+
	"docker pull,docker volume create,docker network create,docker network ls,docker rmi,docker images,"+
	"docker version,docker -v,docker --version,go version,go env,go build,./build,./build.sh,./scripts/build.sh,"+
	"kubectl config use-context,kubectl config set-context,k config use-context,k config set-context", ",")

func needsNoSetup(written codeblock.Words) bool {
	words := written.Bare()
	line := strings.Replace(words.Join(), "podman", "docker", 1)
	startsLine := func(command string) bool { return strings.HasPrefix(line+" ", command+" ") }
	isWhole := slices.Contains([]string{"make", "make build", "su", "su -", "su - root", "-i", "-s"}, line)
	controlsOther := isAny(words, "systemctl") && len(words) == 3 && words.Has("firewalld", "containerd", "docker")
	return isWhole || controlsOther || slices.ContainsFunc(needlessCommands, startsLine)
}

// disrupts reports whether a call is a fault, and not preparation, once a cluster is in use.
func disrupts(words codeblock.Words) bool {
	blocksPort := isAny(words, "ufw", "firewall-cmd") &&
		(words.Has("deny", "reject", "delete", "--panic-on") || words.Mentions("--remove-") || words.Mentions("drop"))
	stopsRuntime := words.Has("stop", "restart", "kill") && words.Has("containerd", "docker")
	return isAny(words, "shutdown", "reboot") || blocksPort || isAny(words, "systemctl") && stopsRuntime
}

func preparesUnit(words codeblock.Words) bool {
	return isAny(words, "systemctl") && words.Has("enable", "daemon-reload", "kubelet") && !words.Has("--now")
}

func installsPackage(words codeblock.Words) bool {
	verb := words.Operands().At(0)
	return isAny(words, "apt", "apt-get", "yum", "dnf", "brew", "snap", "go", "zypper", "apk") &&
		slices.Contains([]string{"install", "update", "get", "add"}, verb)
}

func installsEtcdPackage(words codeblock.Words) bool {
	return installsPackage(words) && words.Mentions("etcd")
}

// installs reports whether a call fetches or unpacks software.
func installs(words codeblock.Words) bool {
	line := words.Join()
	switch words.Program() {
	case "wget":
		return !words.Mentions(":23")
	case "curl":
		return namesArchive().MatchString(line) && !words.Mentions(":23")
	case "tar":
		isExtraction := slices.ContainsFunc(words, func(w codeblock.Word) bool { return extracts().MatchString(w.Text) })
		return isExtraction && !namesBackup().MatchString(line)
	case "unzip":
		return !namesBackup().MatchString(line)
	}
	return installsPackage(words) || words.Is("git", "clone")
}

// handlesDownload reports whether a command is about files that a skipped step would have made.
func (p *Planner) handlesDownload(s *Step) bool {
	words := s.words()
	moves := isAny(words, "cd", "cp", "mv", "ln", "rm", "install")
	isAboutProgram := namesProgram().MatchString(words.Join()) && (moves || isAny(words, "chmod", "ls"))
	if !isAboutProgram && (!moves || !p.progress.installing) {
		return false
	}

	operands := words.Operands()
	file := operands.At(0)
	if isAny(words, "chmod") {
		file = operands.At(len(operands) - 1)
	}
	return file != "" && (isAny(words, "ls") || !p.progress.hasMade(file) && !isStandardPath(file))
}

// isStandardPath reports whether a machine has a file before anything is downloaded.
func isStandardPath(file string) bool {
	file = path.Clean(file)
	return slices.Contains([]string{"/", ".", "..", "~", "$HOME", "/tmp", "/opt", "/root", "/etc"}, file) ||
		strings.HasPrefix(file, "/var/lib/etcd") || strings.HasPrefix(file, "/etc/kubernetes")
}

func sourcedFile(words codeblock.Words) string {
	if isAny(words, "source", ".") {
		return words.Operands().At(0)
	}
	return ""
}

// readsAbsentProfile reports whether a command reloads a shell's settings, although the page has not written any.
func (p *Planner) readsAbsentProfile(words codeblock.Words) bool {
	file := sourcedFile(words)
	return (strings.HasSuffix(file, "profile") || strings.HasSuffix(file, "rc")) && !p.progress.hasMade(file)
}

// declineMissingFile does not blame a page for a file that its author has, or that its installation would have made.
func (p *Planner) declineMissingFile(s *Step) {
	words := s.words()
	file := sourcedFile(words)
	lacksUnit := p.progress.hasPackage && !p.isReady() && !p.progress.hasMade("etcd.service")
	switch {
	case file != "" && words[1].IsLiteral() && !p.progress.hasMade(file):
		s.decline(NotSimulated, msg.New("The page does not show this file: %s", file))
	case lacksUnit && anyCall(s.Calls, controlsUnit):
		s.decline(NotSimulated, msg.New("The package's unit file is not simulated. Write one, or run etcd directly"))
	}
}
