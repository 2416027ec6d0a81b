package plan

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Start is the state of the cluster before the first block.
type Start struct {
	Config   config.Config
	Settings string     // the Config, as in a script's config line
	Setup    []string   // commands
	Notes    []msg.Text // the guesses that have gone into it
	// GuessesAddresses is set if the members have an address or a scheme only because the page's clients use it.
	GuessesAddresses bool

	members      []member
	hasAddresses bool     // they answer only at their own
	isAuthors    bool     // the author has chosen the machines
	replacesOwn  bool     // the page builds a cluster, but cannot be followed in that, so a ready one takes its place
	whyNotOwn    msg.Text // a clause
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
	namesOlderEtcd  = lazy.Regexp(`(?i)/v?3\.[0-6]\b|etcd(?:_ver\w*=|[-:])v?3\.[0-6]\b`)
	needsKubeadm    = lazy.Regexp(`/etc/kubernetes/|kubeadm |crictl |kube-system|systemctl \w+ kubelet`)
)

func chooseStart(p Page, page *survey) (Start, error) {
	d := &draft{}
	for _, name := range p.Unknown {
		d.note(msg.New("%s is not one of our attributes, so it was ignored.", name))
	}
	d.set("preset=etcd")
	if text := "/" + p.Address + "\n" + page.typed; namesOlderEtcd().MatchString(text) &&
		!needsVersion37().MatchString(text) {
		d.set("version=3.6")
	}
	d.isAuthors = choosesMachines().MatchString(p.Config)
	if !d.isAuthors {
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
	d.members = membersOf(d.Config)
	d.hasAddresses = d.Config.Hosts == config.HostsKubeadm || strings.Contains(d.Settings, "initial-cluster=")
	return d.Start, err
}

// membersOf returns the members that a run begins with.
func membersOf(cfg config.Config) (list []member) {
	const firstNode = 11
	for i := 0; i < cfg.Members && cfg.Hosts != config.HostsEmpty; i++ {
		site := cfg.Sites().Of(sim.Member(i + 1))
		clientURL, _, _ := strings.Cut(site.ClientURLs, ",")
		m := member{site.Name, site.PeerURLs, clientURL}
		if cfg.Hosts == config.HostsKubeadm {
			m.peerURL = fmt.Sprintf("https://10.0.0.%d:2380", firstNode+i)
			m.clientURL = fmt.Sprintf("https://10.0.0.%d:2379", firstNode+i)
		}
		list = append(list, m)
	}
	return list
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
func (d *draft) trySet(settings ...string) bool {
	_, err := configure(merge(d.settings, settings))
	if err == nil {
		d.set(settings...)
	}
	return err == nil
}

func (d *draft) chooseMachines(page *survey) {
	servers, usedEarlier := page.servers()
	obstacle := page.obstacle(servers, usedEarlier)
	switch {
	case fitsKubeadm(page) && (servers == 0 || usedEarlier):
		d.startWithKubeadm(page)
	case servers > 0 && obstacle.IsZero():
		d.set("hosts=empty")
		d.addCertificates(page)
		if usedEarlier {
			d.startServers(page)
		}
	default:
		d.replacesOwn, d.whyNotOwn = servers > 0, obstacle
		d.startReady(page)
	}
}

var (
	clientAddress = lazy.Regexp(`([\w.-]+):2379\b`)
	plainEndpoint = lazy.Regexp(`(?i)endpoints[= ]["']?http://`)
	etcdPod       = lazy.Regexp(`\b(?:kubectl|k) [^\n|]*?\b(?:etcd|kube-apiserver)-([a-z][a-z0-9.-]*)`)
)

// fitsKubeadm reports whether a page is about kubeadm's nodes, where etcd is a static pod that requires TLS.
func fitsKubeadm(page *survey) bool {
	managesUnit := func(words codeblock.Words) bool { return controlsUnit(words) && words.Has("stop", "start", "restart") }
	isOther := plainEndpoint().MatchString(page.typed) || page.has(managesUnit)
	return needsKubeadm().MatchString(page.typed) && (!isOther || strings.Contains(page.shown, "/manifests"))
}

func (d *draft) startWithKubeadm(page *survey) {
	d.set("hosts=kubeadm")
	hosts := slices.DeleteFunc(captures(clientAddress().FindAllStringSubmatch(page.typed, -1)), isLocal)
	var visited []string
	for _, c := range page.commands {
		visited = append(visited, remoteHosts(c.First().Words)...)
	}
	loops := slices.ContainsFunc(page.commands, func(c surveyed) bool { return c.Loops != nil })
	needsSeveral := len(hosts) > 1 || len(distinctHosts(visited, isLocal)) > 1 || loops ||
		page.has(calling("etcdctl", "member", "remove")) || page.has(calling("etcdctl", "move-leader"))
	if !needsSeveral {
		d.set("members=1")
	}
	if m := etcdPod().FindStringSubmatch(page.typed); m != nil {
		d.trySet("n1.name=" + m[1])
	}
}

const startControlPlane = "controlplane start"

// startReady begins with a running cluster. supply.go later adds the addresses that its clients use.
func (d *draft) startReady(page *survey) {
	members := page.members()
	source := msg.New("The cluster has default settings, and the names and addresses that the page shows.")
	if members == nil {
		members = page.machines()
		source = msg.New("The page lists no members, so its hosts were taken for them.")
	}
	var peers, settings []string
	for i, m := range members {
		peers = append(peers, m.name+"="+m.peerURL)
		if m.clientURL != "" && (!isLocal(hostOf(m.clientURL)) || isLocal(hostOf(m.peerURL))) {
			settings = append(settings, fmt.Sprintf("n%d.advertise-client-urls=%s", i+1, m.clientURL))
		}
	}
	if peers != nil {
		if !d.trySet(append(settings, "initial-cluster="+strings.Join(peers, ","))...) {
			source = msg.New("The page's members cannot be simulated, so the cluster has default names and addresses.")
		}
		d.note(source)
	} else if containers := page.containers(); len(containers) > 1 {
		for i, name := range containers {
			d.trySet(fmt.Sprintf("n%d.name=%s", i+1, name))
		}
	}
	needsAPIServer := func(call codeblock.Words) bool { return isKubectl(call) && !call.Has("exec", "logs") }
	readsObjects := strings.Contains(page.shown, "/registry/") && !page.has(writesKeys) ||
		page.has(usesRegistry("get")) && !page.has(usesRegistry("put"))
	if readsObjects || page.has(needsAPIServer) {
		d.Setup = append(d.Setup, startControlPlane, "sleep 3")
	}
}

func usesRegistry(subcommand string) func(codeblock.Words) bool {
	return func(words codeblock.Words) bool {
		return words.Is("etcdctl", subcommand) && strings.HasPrefix(words.Operands().At(1), "/registry")
	}
}
