package world

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// A run without hosts= has no listeners and makes no handshakes, so nothing in it would stop a client with a wrong
// address, scheme or certificate. These checks take their place, before etcdctl or curl connects:
//
//  1. Each host has to be the loopback or a member's.
//  2. Each certificate file has to exist. kubeadm's always do.
//  3. TLS needs a member whose own URL is https, or else kubeadm's files, which stand for a cluster that requires it.
//
// The simulator cannot know whether an unknown host is a typo or part of the user's real cluster. So it refuses by name
// instead of imitating a timeout, and offers the config line under which the command works.

// destination is an address that a client is about to connect to.
type destination struct {
	text   string // as it was written
	member sim.Host
	serves hosts.Service
	tls    bool
}

// url returns the client URL that a member would need for the connection to work.
func (d destination) url() string {
	a := parseAddress(d.text)
	if d.serves != hosts.Clients {
		a.port = clientPort
	}
	if d.tls {
		return "https://" + a.host + ":" + a.port
	}
	return "http://" + a.host + ":" + a.port
}

// vetSyntax refuses an endpoint such as tcp://HOST, which a real etcdctl cannot dial. It applies under hosts= too.
func vetSyntax(c script.Command, f script.Flags) error {
	for text := range strings.SplitSeq(string(f.Endpoints), ",") {
		scheme, _, isURL := strings.Cut(text, "://")
		if isURL && scheme != "http" && scheme != "https" && isEtcdctl(c) {
			return &unsupported.Error{What: "the address " + script.Word(text), Instead: "Use http:// or https://."}
		}
	}
	return nil
}

// vetCommand returns the notes on a command's endpoints, or else how it exits without connecting.
func (w *World) vetCommand(h sim.Host, c script.Command, f script.Flags, to resolved) ([]msg.Text, *console.Result) {
	var list []destination
	for _, e := range to.endpoints {
		text := cmp.Or(e.Name, e.Host.String())
		list = append(list, destination{text, e.Host, hosts.Clients, f.TLS.UseTLS(text)})
	}
	if !isEtcdctl(c) {
		return to.unanswered(list), nil
	}
	if list == nil {
		list = []destination{{defaultEndpoint, to.local, hosts.Clients, f.TLS.UseTLS(defaultEndpoint)}}
	}

	fail := func(err error) ([]msg.Text, *console.Result) {
		result := failedLoad(err)
		return nil, &result
	}
	if refusal := to.vetHosts(list); refusal != nil {
		return fail(refusal)
	}
	caller := cmp.Or(w.etcdctlCaller(h, f), &probe.Caller{})
	files := handshake.Config{Flags: caller.TLS}
	if err := files.Load(w.clientFiles(caller.Dir)); err != nil {
		result := failedLoad(err)
		result.Note = to.adviseOnFiles(list, caller).Freeze()
		return nil, &result
	}
	if refusal := to.vetSchemes(list, caller); refusal != nil {
		return fail(refusal)
	}
	return append(to.unanswered(list), noteOnTLS(list)...), nil
}

// vetCurl returns the member that curl reaches, or 0. It leaves a refusal or curl's own failure in the answer.
func (r resolver) vetCurl(q *probe.Question, a *probe.Answer) sim.Host {
	d := destination{text: "http://" + q.Address, tls: q.Caller.TLS.Forced}
	if d.tls {
		d.text = "https://" + q.Address
	}
	d.member, d.serves = r.resolveHTTP(parseAddress(q.Address))
	list := []destination{d}
	a.Serves = d.serves
	a.Member = d.member.Number()

	a.Refusal = r.vetHosts(list)
	if a.Refusal != nil {
		return 0
	}
	files := handshake.Config{Flags: q.Caller.TLS}
	if exit, err := files.LoadForCurl(r.w.clientFiles(q.Caller.Dir)); err != nil {
		a.Refusal, _ = errors.AsType[*unsupported.Error](err)
		a.CurlExit = exit
		a.Failure = err.Error()
		a.Notes = []msg.Text{r.adviseOnFiles(list, q.Caller)}
		return 0
	}
	a.Refusal = r.vetSchemes(list, q.Caller)
	if a.Refusal == nil {
		a.Notes = append(r.unanswered(list), noteOnTLS(list)...)
	}
	return d.member
}

func noteOnTLS(list []destination) []msg.Text {
	if slices.ContainsFunc(list, func(d destination) bool { return d.tls && d.member != 0 }) {
		return []msg.Text{unsupported.Credentials()}
	}
	return nil
}

// vetHosts refuses the first host that no member has.
func (r resolver) vetHosts(list []destination) *unsupported.Error {
	for _, d := range list {
		if r.owner(parseAddress(d.text).host) == 0 {
			advice := "No member of this run has it. Use " + r.w.sites.Of(r.local).Name + ":" + clientPort
			return &unsupported.Error{What: "the address " + script.Word(d.text), Instead: r.orRestart(advice, list)}
		}
	}
	return nil
}

// unanswered explains the addresses at which no member listens.
func (r resolver) unanswered(list []destination) (notes []msg.Text) {
	for _, d := range list {
		if d.member == 0 {
			notes = append(notes, msg.New("No member listens at %s. To list their addresses, run: member list", d.text))
		}
	}
	if notes == nil {
		return nil
	}
	if line := r.configFor(list); line != "" {
		notes = append(notes, msg.New("To have a member listen there, start a run with: %s", line))
	}
	return notes
}

// vetSchemes refuses the first connection that uses TLS where a member does not, or the other way around.
func (r resolver) vetSchemes(list []destination, c *probe.Caller) *unsupported.Error {
	for _, d := range list {
		if r.takesScheme(d) || d.tls && d.serves != hosts.Metrics && hasKubeadmFiles(c) {
			continue
		}
		name := r.w.sites.Of(d.member).Name
		what, advice := "TLS at ", name+" serves plain HTTP there. Use http:// and no certificates"
		if !d.tls {
			what, advice = "plain HTTP at ", name+" serves TLS there. Use https://"
		} else if d.serves != hosts.Metrics {
			advice = name + " takes https:// only with kubeadm's certificates. Use http:// and no certificates"
		}
		return &unsupported.Error{What: what + script.Word(d.text), Instead: r.orRestart(advice, list)}
	}
	return nil
}

// takesScheme reports whether a member's URLs allow a connection. Its name and the loopback always take plain HTTP, so
// that the simulator's own commands need not know how a run was configured.
func (r resolver) takesScheme(d destination) bool {
	if d.member == 0 { // The connection is refused before it has a scheme.
		return true
	}
	if d.serves == hosts.Metrics {
		return !d.tls
	}
	site := r.w.sites.Of(d.member)
	urls := site.ClientURLs
	if d.serves == hosts.Peers {
		urls = site.PeerURLs
	}
	if d.tls {
		return strings.Contains(urls, "https://")
	}
	host := parseAddress(d.text).host
	insistsOnHTTP := strings.HasPrefix(d.text, "http://") && host != loopback && r.w.named(host) == 0
	return !insistsOnHTTP || strings.Contains(urls, "http://")
}

// hasKubeadmFiles reports whether a client has the files with which it would get into kubeadm's etcd.
func hasKubeadmFiles(c *probe.Caller) bool {
	own, found := kubeadmNode().Credential(script.AbsolutePath(c.Dir, c.TLS.Cert))
	trusts := c.TLS.SkipVerify || script.AbsolutePath(c.Dir, c.TLS.CA) == etcdPKI+"/ca.crt"
	return found && own.CA == "etcd-ca" && trusts
}

// kubeadmNode is the node whose certificates stand in for those of any member.
func kubeadmNode() kubeadm.Node { return kubeadm.Node{Names: []string{"n1"}} }

// clientFiles reads a client's certificates. As with backups, every machine has them.
func (w *cluster) clientFiles(dir string) handshake.Files {
	return func(name string) (string, error) {
		full := script.AbsolutePath(dir, name)
		if text, found := kubeadmNode().CredentialFile(full); found {
			return text, nil
		}
		for _, h := range w.hosts() {
			if text, found := w.files.Text(h, full); found {
				return text, nil
			}
		}
		return "", errors.New("open " + name + ": no such file or directory")
	}
}

// adviseOnFiles says what to do about certificates that cannot be loaded.
func (r resolver) adviseOnFiles(list []destination, c *probe.Caller) msg.Text {
	lacksOnlyFiles := !slices.ContainsFunc(list, func(d destination) bool { return !r.takesScheme(d) })
	isKubeadms := func(file string) bool { return kubeadm.IsCredential(script.AbsolutePath(c.Dir, file)) }
	if !lacksOnlyFiles || slices.ContainsFunc([]string{c.TLS.CA, c.TLS.Cert, c.TLS.Key}, isKubeadms) {
		return msg.New("kubeadm's certificates work in this run: %s", kubeadmFlags)
	}

	line := "issue-cert " + script.Word(cmp.Or(c.TLS.Cert, "client.crt"))
	if key := cmp.Or(c.TLS.Key, c.TLS.Cert); key != "" {
		line += " --key " + script.Word(key)
	}
	if c.TLS.CA != "" {
		line += " --ca " + script.Word(c.TLS.CA)
	}
	return msg.New("To create the certificates, run: %s", line)
}

// orRestart completes a sentence of advice with the config line that is the alternative, if there is one.
func (r resolver) orRestart(advice string, list []destination) string {
	if line := r.configFor(list); line != "" {
		return advice + ", or start a run with: " + line
	}
	return advice + "."
}

// configFor returns this run's config line, with the client URLs that make all of the connections work. It returns ""
// if none would.
func (r resolver) configFor(list []destination) string {
	cfg := r.w.cfg
	pairs := cfg.Pairs()
	urls := make([][]string, cfg.Members+1)
	for i, d := range list {
		if d.member != 0 && r.takesScheme(d) {
			continue
		}
		a := parseAddress(d.text)
		// A client URL only makes a host known. It does nothing for the scheme of another port.
		isOtherPort := a.port == peerPort
		if d.serves != hosts.Clients {
			isOtherPort = d.member != 0 || d.tls
		}
		h := d.member
		if h == 0 && a.host != loopback {
			h = r.owner(a.host)
		}
		h = cmp.Or(h, sim.Member(i%cfg.Members+1))
		if isOtherPort || h.Number() > cfg.Members {
			return ""
		}
		if d.member != 0 && a == (address{loopback, clientPort}) { // It has to keep meaning each machine's own member.
			d.text = h.String()
		}
		urls[h.Number()] = append(urls[h.Number()], d.url())
	}

	for n, added := range urls {
		if added == nil {
			continue
		}
		h := sim.Member(n)
		key := h.String() + ".advertise-client-urls"
		pairs = slices.DeleteFunc(pairs, func(p config.Pair) bool { return p.Key == key })
		pairs = append(pairs, config.Pair{Key: key, Value: strings.Join(slices.Concat(r.w.ownURLs(h), added), ",")})
	}
	if _, err := config.Parse(pairs); err != nil {
		return ""
	}

	var line script.Config
	defaults := config.Default().Pairs()
	for _, p := range pairs {
		if !slices.Contains(defaults, p) {
			line.Pairs = append(line.Pairs, script.Pair{Key: p.Key, Value: p.Value})
		}
	}
	return line.String()
}
