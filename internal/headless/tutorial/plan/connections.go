package plan

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// The addresses and certificate files that a page's clients connect with, as far as its text tells.

// connection is what one call of etcdctl or curl is given.
type connection struct {
	endpoints     []endpoint
	ca, cert, key string // absolute paths, or ""
	hasFiles      bool   // even if only the run can tell their paths
}

// endpoint is one address of a connection.
type endpoint struct {
	host, port string // the host is "" if only the run can tell
	tls        bool
	saysHTTP   bool // it is plain by its scheme, and not just by default
}

const (
	clientPort  = "2379"
	peerPort    = "2380"
	metricsPort = "2381"
)

func (e endpoint) String() string { return e.host + ":" + e.port }

// sameAddress reports whether two endpoints differ at most in their scheme, or in how they write the loopback.
func (e endpoint) sameAddress(other endpoint) bool {
	return e.port == other.port && (e.host == other.host || isOwnMachine(e.host) && isOwnMachine(other.host))
}

// isOwnMachine is isLocal without addresses such as 127.0.0.2, which pages use for further members.
func isOwnMachine(host string) bool {
	return host == "localhost" || host == "127.0.0.1" || host == "0.0.0.0"
}

var (
	literalAddress = lazy.Regexp(`^([A-Za-z0-9][\w.-]*)(?::(\d{1,5}))?(?:/.*)?$`)
	literalPath    = lazy.Regexp(`^[\w./-]*\w$`)
	clientVariable = lazy.Regexp(`ETCDCTL_(ENDPOINTS|CACERT|CERT|KEY)=["']?([^\s"';]*)`)
	numberRange    = lazy.Regexp(`^\{(\d)\.\.(\d)\}$`)
)

// parseEndpoint reads a URL or a host. Without a scheme, a client uses TLS if it is configured for that.
func parseEndpoint(text string, configured bool) endpoint {
	scheme, rest, hasScheme := strings.Cut(text, "://")
	if !hasScheme {
		scheme, rest = "", text
	}
	e := endpoint{tls: scheme == "https" || scheme != "http" && configured, saysHTTP: scheme == "http"}
	if m := literalAddress().FindStringSubmatch(rest); m != nil && !inCapitals().MatchString(m[1]) {
		e.host = m[1]
		e.port = cmp.Or(m[2], clientPort)
	}
	return e
}

// clientShell is what the commands so far have set up for the clients after them.
type clientShell struct {
	dir       string
	variables map[string]string // etcdctl's, by the names of their flags
}

func (sh clientShell) option(words codeblock.Words, flag string) string {
	return cmp.Or(words.Flag(flag), sh.variables[flag])
}

// file returns the absolute path of a certificate, or "" if it depends on the run.
func (sh clientShell) file(name string) string {
	if !literalPath().MatchString(name) {
		return ""
	}
	if path.IsAbs(name) {
		return path.Clean(name)
	}
	return path.Join("/", sh.dir, name)
}

func (sh clientShell) withFiles(ca, cert, key string) connection {
	return connection{ca: sh.file(ca), cert: sh.file(cert), key: sh.file(key), hasFiles: ca+cert != ""}
}

// connections returns those of all steps that are run, in order.
func (plan *Plan) connections() (list []connection) {
	steps := slices.Clone(plan.Setup)
	for _, b := range plan.Blocks {
		steps = append(append(steps, b.Preparation...), b.Steps...)
	}

	sh := clientShell{variables: map[string]string{}}
	for _, s := range steps {
		if !s.Runs() {
			continue
		}
		before := maps.Clone(sh.variables)
		for _, m := range clientVariable().FindAllStringSubmatch(s.environment, -1) {
			sh.variables["--"+strings.ToLower(m[1])] = m[2]
		}
		for _, c := range s.Calls {
			switch {
			case c.Is("cd") && path.IsAbs(c.At(1)):
				sh.dir = c.At(1)
			case c.Is("cd"):
				sh.dir = path.Join(sh.dir, c.At(1))
			case c.Is("unset"):
				maps.DeleteFunc(sh.variables, func(flag, _ string) bool { return c.Has("ETCDCTL_" + strings.ToUpper(flag[2:])) })
			case needsCluster(c.Words):
				list = append(list, sh.etcdctlConnection(c.Words, s.Syntax.Loops))
			case curlsEtcd(c.Words):
				list = append(list, sh.curlConnection(c.Words, s.Syntax.Loops))
			}
		}
		if anyCall(s.Calls, isRequest) && !anyCall(s.Calls, calling("export")) { // They were set for this command alone.
			sh.variables = before
		}
	}
	for i, c := range list {
		list[i].endpoints = firstFew(throughGateways(firstFew(c.endpoints), plan.end.gateways))
	}
	return list
}

// maxAddresses bounds the work for a page with huge lists. It is far more than a cluster has members.
const maxAddresses = 20

func firstFew[T any](list []T) []T { return list[:min(len(list), maxAddresses)] }

// throughGateways replaces the address of a gateway with those that it forwards to.
func throughGateways(endpoints []endpoint, gateways []*Gateway) (reached []endpoint) {
	for _, e := range endpoints {
		at := slices.IndexFunc(gateways, func(g *Gateway) bool { return g.Port == e.port })
		if at < 0 {
			reached = append(reached, e)
			continue
		}
		for _, text := range gateways[at].Endpoints {
			reached = append(reached, parseEndpoint(text, e.tls))
		}
	}
	return reached
}

func (sh clientShell) etcdctlConnection(words codeblock.Words, loops []codeblock.Loop) connection {
	ca, cert, key := sh.option(words, "--cacert"), sh.option(words, "--cert"), sh.option(words, "--key")
	c := sh.withFiles(ca, cert, key)
	configured := c.hasFiles || words.Mentions("--insecure-skip-tls-verify") || words.Has("--insecure-transport=false")
	for _, text := range unroll(cmp.Or(sh.option(words, "--endpoints"), "127.0.0.1:2379"), loops) {
		for address := range strings.SplitSeq(text, ",") {
			c.endpoints = append(c.endpoints, parseEndpoint(strings.TrimSpace(address), configured))
		}
	}
	return c
}

var curlTarget = lazy.Regexp(`^(?:https?://|[\w.${}-]+:\d+(?:/|$))`)

func (sh clientShell) curlConnection(words codeblock.Words, loops []codeblock.Loop) connection {
	cert := cmp.Or(words.Flag("--cert"), words.Flag("-E"))
	c := sh.withFiles(words.Flag("--cacert"), cert, cmp.Or(words.Flag("--key"), cert))
	for _, w := range words[1:] {
		for _, text := range unroll(w.Text, loops) {
			if curlTarget().MatchString(text) {
				e := parseEndpoint(text, false)
				e.saysHTTP = !e.tls
				c.endpoints = append(c.endpoints, e)
			}
		}
	}
	return c
}

// unroll returns a text once for each value of the loop variable that it has.
func unroll(text string, loops []codeblock.Loop) []string {
	for _, loop := range loops {
		plain, braced := "$"+loop.Variable, "${"+loop.Variable+"}"
		if loop.Variable == "" || !ContainsWord(text, plain) && !strings.Contains(text, braced) {
			continue
		}
		var texts []string
		for _, value := range firstFew(loopValues(loop)) {
			texts = append(texts, strings.ReplaceAll(ReplaceWord(text, plain, value), braced, value))
		}
		return texts
	}
	return []string{text}
}

func loopValues(loop codeblock.Loop) (values []string) {
	for _, w := range loop.Values {
		m := numberRange().FindStringSubmatch(w.Text)
		if m == nil {
			values = append(values, strings.Fields(w.Text)...)
			continue
		}
		for digit := m[1][0]; digit <= m[2][0]; digit++ {
			values = append(values, strconv.Itoa(int(digit-'0')))
		}
	}
	return values
}
