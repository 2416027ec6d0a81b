package tutorial

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Start is the state of the cluster before the first block.
type Start struct {
	Config   config.Config
	Settings string     // the Config, as in a script's config line
	Setup    []string   // commands
	Notes    []msg.Text // tell the reader what was assumed

	replacesOwn bool // the page builds a cluster, but cannot be followed in that, so a ready one takes its place
}

// draft is a Start whose settings have not been parsed yet.
type draft struct {
	Start
	settings []string
}

func (d *draft) set(settings ...string) { d.settings = append(d.settings, settings...) }

func (d *draft) note(text msg.Text) { d.Notes = append(d.Notes, text) }

var (
	choosesMachines = lazy.Regexp(`(?:^|\s)(?:hosts|members|initial-cluster)=`)
	needsVersion37  = lazy.Regexp(`(?i)/v?3\.7\b|etcd(?:_ver\w*=|[-:])v?3\.7\b|etcdctl .*--stream`)
	needsKubeadm    = lazy.Regexp(`/etc/kubernetes/|kubeadm |crictl |kube-system|systemctl \w+ kubelet`)
)

func chooseStart(p Page, page *survey) (Start, error) {
	d := &draft{}
	d.set("preset=etcd")
	if needsVersion37().MatchString("/" + p.Address + "\n" + page.typed) {
		d.set("version=3.7")
	}
	if !choosesMachines().MatchString(p.Config) {
		d.chooseMachines(page)
	}
	if p.Setup == "" && p.Config == "" {
		d.set("clients=1") // An idle client would only crowd the picture.
		d.addKeys(page.presumedKeys())
		d.addPods(page)
	}
	d.addAliases(page)
	for _, c := range codeblock.Commands(p.Setup) {
		d.Setup = append(d.Setup, c.Text)
	}

	var err error
	d.Settings = merge(d.settings, strings.Fields(p.Config))
	d.Config, err = configure(d.Settings)
	return d.Start, err
}

// merge returns the settings that were inferred, and the author's, which replace those of the same name.
func merge(inferred, own []string) string {
	kept := slices.DeleteFunc(slices.Clone(inferred), func(setting string) bool {
		name, _, _ := strings.Cut(setting, "=")
		return slices.ContainsFunc(own, func(other string) bool { return strings.HasPrefix(other, name+"=") })
	})
	return strings.Join(append(kept, own...), " ")
}

func configure(settings string) (config.Config, error) {
	statements, err := script.ParseScript("config " + settings)
	if errs, is := err.(script.Errors); is {
		return config.Config{}, msg.Errorf("the page's settings are not valid: %v", errs[0].Problem())
	}
	cfg, errs := executor.Config(statements)
	if errs != nil {
		return cfg, msg.Errorf("the page's settings are not valid: %v", errs[0].Problem())
	}
	return cfg, err
}

// trySet adds settings that were read off the page, unless they are not valid.
func (d *draft) trySet(settings ...string) {
	if _, err := configure(merge(d.settings, settings)); err == nil {
		d.set(settings...)
	}
}

func (d *draft) chooseMachines(page *survey) {
	servers, usedEarlier := page.servers()
	startsAll := servers > 0 && (usedEarlier || servers >= page.largestCluster()) && !page.remapsPorts() &&
		!page.hasTemplate
	switch {
	case fitsKubeadm(page) && (servers == 0 || usedEarlier):
		d.startWithKubeadm(page)
	case startsAll && (!usedEarlier || page.calls("kubectl") == nil):
		d.set("hosts=empty")
		d.addCertificates(page)
		if usedEarlier {
			d.startServers(page)
		}
	default:
		d.replacesOwn = servers > 0
		d.startReady(page)
	}
}

var (
	loops         = lazy.Regexp(`(?m)^\s*for \w+ in`)
	clientAddress = lazy.Regexp(`([\w.-]+):2379\b`)
	plainEndpoint = lazy.Regexp(`(?i)endpoints[= ]["']?http://`)
	managesUnit   = lazy.Regexp(`systemctl +(?:stop|start|restart) +etcd`)
	etcdPod       = lazy.Regexp(`\b(?:kubectl|k) [^\n|]*?\b(?:etcd|kube-apiserver)-([a-z][a-z0-9.-]*)`)
)

// fitsKubeadm reports whether a page is about kubeadm's nodes, where etcd is a static pod that requires TLS.
func fitsKubeadm(page *survey) bool {
	isOther := plainEndpoint().MatchString(page.typed) || managesUnit().MatchString(page.typed)
	return needsKubeadm().MatchString(page.typed) && (!isOther || strings.Contains(page.shown, "/manifests"))
}

func (d *draft) startWithKubeadm(page *survey) {
	d.set("hosts=kubeadm")
	hosts := slices.DeleteFunc(captures(clientAddress().FindAllStringSubmatch(page.typed, -1)), isLocal)
	needsSeveral := len(hosts) > 1 || strings.Contains(page.typed, "member remove") ||
		strings.Contains(page.typed, "move-leader") || loops().MatchString(page.typed)
	if !needsSeveral {
		d.set("members=1")
	}
	if m := etcdPod().FindStringSubmatch(page.typed); m != nil {
		d.trySet("n1.name=" + m[1])
	}
}

const startControlPlane = "controlplane start --register-nodes"

// startReady begins with a running cluster, which answers at any address and ignores certificates.
func (d *draft) startReady(page *survey) {
	var peers, settings []string
	for i, m := range page.members() {
		peers = append(peers, m.name+"="+m.peerURL)
		if m.clientURL != "" && (!isLocal(hostOf(m.clientURL)) || isLocal(hostOf(m.peerURL))) {
			settings = append(settings, fmt.Sprintf("n%d.advertise-client-urls=%s", i+1, m.clientURL))
		}
	}
	if peers != nil {
		d.trySet(append(settings, "initial-cluster="+strings.Join(peers, ","))...)
	} else if containers := page.containers(); len(containers) > 1 {
		for i, name := range containers {
			d.trySet(fmt.Sprintf("n%d.name=%s", i+1, name))
		}
	}
	needsAPIServer := func(call codeblock.Words) bool { return !call.Has("exec", "logs") }
	readsObjects := strings.Contains(page.typed, "get /registry") && !strings.Contains(page.typed, "put /registry") ||
		strings.Contains(page.shown, "/registry/") && !strings.Contains(page.typed, " put ")
	if readsObjects || slices.ContainsFunc(page.calls("kubectl"), needsAPIServer) {
		d.Setup = append(d.Setup, startControlPlane, "sleep 3")
	}
}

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
	if !isUsual || !strings.Contains(page.typed, "member add") { // Otherwise the page founds that cluster later.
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
		uses := func(c codeblock.Command) bool { return firstWords(c.Text).At(0) == alias[0] }
		if slices.ContainsFunc(page.commands, uses) {
			d.Setup = append(d.Setup, "alias "+alias[0]+"="+quote(alias[1]))
		}
	}
}

var readsPods = lazy.Regexp(`etcdctl .*(?:/registry/(?:pods|deployments)|grep +["']?/?(?:pod|deploy))`)

// addPods gives a page that looks for pods in etcd some to find.
func (d *draft) addPods(page *survey) {
	hasKubernetes := slices.Contains(d.settings, "hosts=kubeadm") || slices.Contains(d.Setup, startControlPlane)
	creates := func(call codeblock.Words) bool { return call.Has("create", "run", "apply") }
	if hasKubernetes && readsPods().MatchString(page.typed) && !slices.ContainsFunc(page.calls("kubectl"), creates) {
		d.Setup = append(d.Setup, "kubectl create deployment nginx --image nginx --replicas 2", "sleep 3")
		d.note(msg.New("The page looks at pods, so a Deployment was created for it."))
	}
}

func (d *draft) addKeys(pairs [][2]string) {
	var keys []string
	for _, pair := range pairs {
		keys = append(keys, pair[0])
		d.Setup = append(d.Setup, "etcdctl put -- "+quote(pair[0])+" "+quote(pair[1]))
	}
	if keys != nil {
		d.note(msg.New("The page reads keys that it never writes, so they were added: %s", strings.Join(keys, ", ")))
	}
}

var (
	makesCertificates = lazy.Regexp(`openssl +(?:req|genrsa|genpkey)|cfssl +gencert|issue-cert`)
	authorityFile     = lazy.Regexp(`(?i)(?:cacert|trusted.ca.file)["']?[=: ]+["']?([\w./-]+\.(?:crt|pem))`)
	keyFile           = lazy.Regexp(`(?i)[-_\s]key(?:.file)?["']?[=: ]+["']?([\w./-]+\.(?:key|pem))`)
	certificateFile   = lazy.Regexp(`(?i)[-_\s]cert(?:.file)?["']?[=: ]+["']?([\w./-]+\.(?:crt|pem))`)
	httpsHost         = lazy.Regexp(`https://([\w.-]+):`)
)

// addCertificates issues the files that a page's flags name, if it does not make any itself. They all have one CA.
func (d *draft) addCertificates(page *survey) {
	const authority = "/etc/ssl/tutorial/ca.crt"
	keys := captures(keyFile().FindAllStringSubmatch(page.shown, -1))
	certificates := captures(certificateFile().FindAllStringSubmatch(page.shown, -1))
	if len(certificates) == 0 || makesCertificates().MatchString(page.typed) {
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

// captures returns the different texts that the first group of an expression has matched.
func captures(matches [][]string) (list []string) {
	for _, m := range matches {
		if !slices.Contains(list, m[1]) {
			list = append(list, m[1])
		}
	}
	return list
}

func quote(text string) string { return "'" + strings.ReplaceAll(text, "'", `'\''`) + "'" }
