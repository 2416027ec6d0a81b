package tutorial

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// The addresses, host names and certificates of the author's own machines. A ready cluster ignores certificates, and
// answers at any address unless the page has given it some. Elsewhere, this run's take the place of the page's.

var (
	etcdAddress = lazy.Regexp(`(?:^|[\s/=,"'])((?:[A-Za-z]|\d+[A-Za-z_.-])[\w.-]*):23(?:79|80)\b`)
	ipAddress   = lazy.Regexp(`\b(\d{1,3}(?:\.\d{1,3}){3})\b`)
	remoteHost  = lazy.Regexp(`^(?:[\w.-]+@)?([A-Za-z0-9][\w.-]*)(:|$)`)
	machineName = lazy.Regexp(`^n[1-9]$`)
)

const kubeadmCertificates = "/etc/kubernetes/pki/etcd/"

func (s *Session) isKubeadm() bool { return s.world().Config().Hosts == config.HostsKubeadm }

func isLocal(host string) bool {
	return host == "localhost" || host == "0.0.0.0" || strings.HasPrefix(host, "127.")
}

// foreignHosts returns this run's address or name for each host in a command that is the author's.
func (s *Session) foreignHosts(command string) (blanks []Blank) {
	add := func(host string, value func(liveMember) string) {
		if m, found := s.counterpart(host); found && !hasBlank(blanks, host) {
			blanks = append(blanks, Blank{Written: host, Value: value(m), certain: true})
		}
	}
	words := firstWords(command).Bare()
	if s.world().Config().Hosts != config.HostsEmpty { // There, ssh makes a machine for any name.
		for _, host := range remoteHosts(words) {
			add(host, func(m liveMember) string { return m.name })
		}
	}
	if m := containerName().FindStringSubmatch(command); m != nil && !s.hasHosts() {
		if member, found := s.memberInContainer(m[1]); found && member.name != m[1] {
			blanks = append(blanks, Blank{Written: m[1], Value: member.name, certain: true})
		}
	}
	for _, entry := range s.Tutorial.loopbacks {
		if written := "//" + entry.name + ":"; s.hasHosts() && strings.Contains(command, written) {
			blanks = append(blanks, Blank{Written: written, Value: "//" + entry.address + ":", certain: true})
		}
	}
	namesNewMember := strings.Contains(command, ":2380") && !strings.Contains(command, "restore")
	hasOwnAddresses := s.isKubeadm() || strings.Contains(s.Tutorial.Start.Settings, "initial-cluster=")
	if !hasOwnAddresses || strings.Contains(command, "<<") || namesNewMember {
		return blanks
	}

	addresses := etcdAddress()
	if program := words.Program(); program == "" || program == "export" {
		addresses = ipAddress()
	}
	for _, host := range captures(append(addresses.FindAllStringSubmatch(command, -1),
		etcdAddress().FindAllStringSubmatch(command, -1)...)) {
		add(host, func(m liveMember) string {
			if client := hostOf(m.clientURL); client != "" && !isLocal(client) && !strings.Contains(command, ":2380") {
				return client
			}
			return hostOf(m.peerURL)
		})
	}
	return blanks
}

// memberInContainer returns the member that has a container's name, or its host name, or else its last digit.
func (s *Session) memberInContainer(name string) (m liveMember, found bool) {
	isNameless := func(m liveMember) bool { return m.name == "" }
	members := slices.DeleteFunc(slices.Concat(s.members(), s.values.founders), isNameless)
	for _, matches := range []func(liveMember) bool{
		func(m liveMember) bool { return m.name == name },
		func(m liveMember) bool { return hostOf(m.peerURL) == name },
		func(m liveMember) bool { return strings.HasSuffix(m.name, name[len(name)-1:]) },
	} {
		if i := slices.IndexFunc(members, matches); i >= 0 {
			return members[i], true
		}
	}
	return m, false
}

// remoteHosts returns the hosts that ssh or scp is to connect to.
func remoteHosts(words codeblock.Words) (hosts []string) {
	isSSH := words.Program() == "ssh"
	if !isSSH && words.Program() != "scp" {
		return nil
	}
	for i := 1; i < len(words); i++ {
		m := remoteHost().FindStringSubmatch(words.At(i))
		isValue := slices.Contains([]string{"-i", "-p", "-P", "-o", "-l"}, words.At(i-1))
		if m == nil || isValue || !isSSH && m[2] == "" {
			continue
		}
		hosts = append(hosts, m[1])
		if isSSH {
			break
		}
	}
	return hosts
}

func hostOf(url string) string {
	_, rest, _ := strings.Cut(url, "://")
	host, _, _ := strings.Cut(rest, ":")
	return host
}

// counterpart returns the member that stands for one of the author's hosts. They are paired in order of appearance,
// addresses and names separately, because a page rarely says which name has which address.
func (s *Session) counterpart(host string) (m liveMember, found bool) {
	members := s.values.founders
	isOwn := func(m liveMember) bool {
		return slices.Contains([]string{m.name, hostOf(m.peerURL), hostOf(m.clientURL)}, host)
	}
	isKnown := s.values.hosts[host] || slices.ContainsFunc(slices.Concat(members, s.members()), isOwn)
	if isKnown || isLocal(host) || machineName().MatchString(host) {
		return m, false
	}
	if i := slices.IndexFunc(members, func(m liveMember) bool { return strings.HasPrefix(host, m.name+".") }); i >= 0 {
		return members[i], true
	}

	seen := &s.values.names
	if ipAddress().MatchString(host) {
		seen = &s.values.addresses
	}
	if !slices.Contains(*seen, host) {
		*seen = append(*seen, host)
	}
	if len(members) == 0 {
		return m, false
	}
	return members[slices.Index(*seen, host)%len(members)], true
}

var (
	certificateOption = lazy.Regexp(`(?i)(?:--|ETCDCTL_)(cacert|cert|key)[= ]+["']?([^\s"'<\\;]+)`)
	kubeadmFiles      = map[string]string{"cacert": "ca.crt", "cert": "server.crt", "key": "server.key"}
)

// foreignCertificates returns kubeadm's files for those in etcdctl's flags and variables that do not exist.
func (s *Session) foreignCertificates(command string) (blanks []Blank) {
	if !s.isKubeadm() || !strings.Contains(strings.ToLower(command), "etcdctl") {
		return nil
	}
	for _, at := range certificateOption().FindAllStringSubmatchIndex(command, -1) {
		option, written := strings.ToLower(command[at[2]:at[3]]), command[at[4]:at[5]]
		// A script, an inner shell or the rest of the line may set a variable or change the directory first.
		isNested := codeblock.IsText(command, at[0]) || len(codeblock.Split(command[:at[1]])) > 1
		isUnknown := isNested && (!path.IsAbs(written) || strings.Contains(written, "$"))
		if !isUnknown && !s.exists(written) && !hasBlank(blanks, written) {
			blanks = append(blanks, Blank{Written: written, Value: kubeadmCertificates + kubeadmFiles[option], certain: true})
		}
	}
	return blanks
}
