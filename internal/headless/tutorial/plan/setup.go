package plan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// What a page assumes before its first block. Each assumption becomes a command of the Start, and a note.

// startServers runs the cluster that a page assumes, although it later starts etcd itself.
func (d *draft) startServers(page *survey) {
	d.note(msg.New("The page uses etcd before it starts one, so etcd was started for it."))
	members := page.founders()
	var peers []string
	for _, m := range members {
		peers = append(peers, m.name+"="+m.peerURL)
	}
	list := strings.Join(peers, ",")
	isUsual := len(members) > 1 && !strings.Contains(list, "https:") && strings.Count(list, ":2380") == len(members)
	if !isUsual || !page.has(calling("etcdctl", "member", "add")) { // Otherwise the page founds that cluster later.
		d.Setup = append(d.Setup, "etcd")
		return
	}
	for _, m := range members {
		d.Setup = append(d.Setup, fmt.Sprintf("etcd --name %[1]s --initial-cluster %[2]s --listen-peer-urls %[3]s "+
			"--initial-advertise-peer-urls %[3]s --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls %[4]s",
			m.name, list, m.peerURL, strings.TrimSuffix(m.peerURL, "2380")+"2379"))
	}
}

// addAliases defines those that many shells have, if the page uses them.
func (d *draft) addAliases(page *survey) {
	for _, alias := range [][2]string{{"k", "kubectl"}, {"ll", "ls -l"}} {
		if page.has(calling(alias[0])) {
			d.Setup = append(d.Setup, "alias "+alias[0]+"="+Quote(alias[1]))
			d.note(msg.New("The page uses %s without defining it, so it was taken for %s.", alias[0], alias[1]))
		}
	}
}

var readsPods = lazy.Regexp(`etcdctl .*(?:/registry/(?:pods|deployments)|\n(?:.*\n)?grep +/?(?:pod|deploy))`)

// addPods gives a page that looks for pods in etcd some to find.
func (d *draft) addPods(page *survey) {
	hasKubernetes := slices.Contains(d.settings, "hosts=kubeadm") || slices.Contains(d.Setup, startControlPlane)
	creates := func(call codeblock.Words) bool { return isKubectl(call) && call.Has("create", "run", "apply") }
	if hasKubernetes && readsPods().MatchString(page.typed) && !page.hasWritten(creates) {
		d.Setup = append(d.Setup, "kubectl create deployment nginx --image nginx --replicas 2", "sleep 3")
		d.note(msg.New("The page looks at pods, so a Deployment was created for it."))
	}
}

func (d *draft) addKeys(pairs [][2]string) {
	var keys []string
	for _, pair := range pairs {
		keys = append(keys, pair[0])
		d.Setup = append(d.Setup, "etcdctl put -- "+Quote(pair[0])+" "+Quote(pair[1]))
	}
	if keys != nil {
		d.note(msg.New("The page reads keys that it never writes, so they were added: %s", strings.Join(keys, ", ")))
	}
}

var (
	authorityFile   = lazy.Regexp(`(?i)(?:cacert|trusted.ca.file)["']?[=: ]+["']?([\w./-]+\.(?:crt|pem))`)
	keyFile         = lazy.Regexp(`(?i)[-_\s]key(?:.file)?["']?[=: ]+["']?([\w./-]+\.(?:key|pem))`)
	certificateFile = lazy.Regexp(`(?i)[-_\s]cert(?:.file)?["']?[=: ]+["']?([\w./-]+\.(?:crt|pem))`)
	httpsHost       = lazy.Regexp(`https://([\w.-]+):`)
)

// addCertificates issues the files that a page's flags name, if it does not make any itself. They all have one CA.
func (d *draft) addCertificates(page *survey) {
	const authority = "/etc/ssl/tutorial/ca.crt"
	keys := captures(keyFile().FindAllStringSubmatch(page.shown, -1))
	certificates := captures(certificateFile().FindAllStringSubmatch(page.shown, -1))
	if len(certificates) == 0 || page.has(makesCertificates) {
		return
	}

	hosts := append(captures(httpsHost().FindAllStringSubmatch(page.shown, -1)), "localhost", "127.0.0.1")
	for i, file := range certificates {
		command := "issue-cert " + file + " " + strings.Join(hosts, " ") + " --ca " + authority
		if len(keys) == len(certificates) {
			command += " --key " + keys[i]
		}
		d.Setup = append(d.Setup, command)
	}
	for _, file := range captures(authorityFile().FindAllStringSubmatch(page.shown, -1)) {
		directory := cmp.Or(file[:strings.LastIndex(file, "/")+1], ".")
		d.Setup = append(d.Setup, "mkdir -p "+directory+" && cp "+authority+" "+file)
	}
	d.note(msg.New("The page names certificates that it never makes, so they were issued for it."))
}

func makesCertificates(words codeblock.Words) bool {
	return isAny(words, "issue-cert") || words.Is("cfssl", "gencert") ||
		isAny(words, "openssl") && words.Has("req", "genrsa", "genpkey")
}
