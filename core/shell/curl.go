package shell

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// curlPatience ends a request that would otherwise hang for good.
const curlPatience = 20 * sim.Second

const (
	peerPort    = ":2380"
	metricsPort = ":2381"
)

// request is a command line of curl.
type request struct {
	urls                             []string
	quiet, showErrors, fail, headers bool
	discard                          bool
	format                           string
	limit                            sim.Time
}

func (c *carrier) curl(m meant, s streams) bool {
	r := request{limit: cmp.Or(m.within, curlPatience)}
	for _, a := range arguments(m.argv[1:], "-o --output -w --write-out -m --max-time --connect-timeout --cacert --cert "+
		"--key -E -X --request -H --header -u --user --noproxy -d --data --url --retry") {
		limit, isTime := interval(a.value)
		switch {
		case a.flag == "" || a.is("--url"):
			r.urls = append(r.urls, a.value)
		case a.is("-s --silent"):
			r.quiet = true
		case a.is("-S --show-error"):
			r.showErrors = true
		case a.is("-f --fail"):
			r.fail = true
		case a.is("-i --include -v --verbose"):
			r.headers = true
		case a.is("-o --output") && (a.value == null || a.value == "-"):
			r.discard = a.value == null
		case a.is("-w --write-out"):
			r.format = a.value
		case a.is("-m --max-time") && isTime && limit > 0:
			r.limit = limit
		case a.is("-d --data") || a.is("-X --request") && a.value != "GET":
			c.refuse(&unsupported.Error{What: "a request other than GET", Instead: "To read and write keys, use etcdctl."})
			return true
		case !a.is("-k --insecure -L --location --cacert --cert --key -E -X --request -H --header -u --user --noproxy " +
			"--http1.1 --connect-timeout --compressed --no-progress-meter --retry -4"):
			return c.refuseFlag("curl", a)
		}
	}
	if len(r.urls) == 0 {
		c.complain(&s, 2, "curl: (2) no URL specified")
	}
	for _, url := range r.urls {
		if !c.fetch(&r, url, s) {
			return false
		}
	}
	return true
}

// fetch gets one URL and prints the outcome. It reports whether it has ended.
func (c *carrier) fetch(r *request, url string, s streams) bool {
	scheme, rest, ok := strings.Cut(url, "://")
	if !ok {
		scheme, rest = "http", url
	}
	address, path, _ := strings.Cut(rest, "/")
	if !strings.Contains(address[strings.LastIndexByte(address, ']')+1:], ":") {
		if scheme == "https" {
			address += ":443"
		} else {
			address += ":80"
		}
	}
	if strings.HasSuffix(address, ":6443") || strings.HasPrefix(path, "v3") || strings.HasPrefix(path, "debug") ||
		strings.HasSuffix(address, peerPort) && path != "version" {
		c.refuse(&unsupported.Error{What: "the URL " + script.Word(url), Instead: "Members serve /health, /livez, " +
			"/readyz, /version and /metrics, and only /version on port 2380. " +
			"For an API server, use: kubectl get --raw /readyz"})
		return true
	}
	if strings.HasSuffix(address, metricsPort) && path == "version" {
		path = "no/version" // this port serves only metrics and health checks
	}
	response, exit, failure, ended := c.exchange(address, "/"+path, r.limit)
	if !ended || c.abandoned != 0 {
		return ended
	}
	if r.fail && response.Status >= 400 {
		exit, failure = 22, "The requested URL returned error: "+strconv.Itoa(response.Status)
	}
	if exit == 0 && !r.discard {
		if r.headers {
			reason := [...]string{2: "OK", 4: "Not Found", 5: "Service Unavailable"}[response.Status/100]
			fmt.Fprintf(s.out, "HTTP/1.1 %d %s\nContent-Type: %s\nContent-Length: %d\n\n", response.Status, reason,
				response.ContentType, len(response.Body))
		}
		s.out.WriteString(c.bounded(response.Body))
	}
	status := fmt.Sprintf("%03d", response.Status)
	s.out.WriteString(strings.NewReplacer("%{http_code}", status, "%{response_code}", status, "%{url_effective}", url,
		`\n`, "\n").Replace(r.format))
	if c.status = exit; exit != 0 && (!r.quiet || r.showErrors) {
		fmt.Fprintf(s.err, "curl: (%d) %s\n", exit, failure)
	}
	return true
}

// exchange connects, waits for as long as the member takes, and returns its response or else curl's error.
func (c *carrier) exchange(address, path string, limit sim.Time) (
	r probe.Response, exit int, failure string, ended bool) {
	late := fmt.Sprintf("Operation timed out after %d milliseconds with 0 bytes received", int64(limit/sim.Millisecond))
	nowhere := streams{out: &strings.Builder{}, err: &strings.Builder{}}
	to := c.ask(probe.Question{Topic: probe.Connect, Address: address})
	if to == nil {
		return r, 0, "", false
	}
	for _, note := range to.Notes {
		c.addNote(note)
	}
	deadline := to.Now + limit
	for to.Hangs && !to.Refused {
		if to.Now >= deadline {
			return r, 28, late, true
		}
		if !c.call(&Wanted{Sleep: min(max(limit/40, sim.Second/2), deadline-to.Now)}, nowhere) {
			return r, 0, "", false
		}
		if to = c.ask(probe.Question{Topic: probe.Connect, Address: address}); to == nil {
			return r, 0, "", false
		}
	}
	if colon := strings.LastIndexByte(address, ':'); to.Refused {
		return r, 7, "Failed to connect to " + address[:colon] + " port " + address[colon+1:] + ": Connection refused", true
	}
	q := probe.Question{Topic: probe.Get, Member: to.Member, Path: path}
	a := c.ask(q)
	if a != nil && a.Response.Needs != (probe.Reads{}) {
		needs := a.Response.Needs
		if q.Tried = true; needs.Serializable {
			q.Reads.Serializable, ended = c.timesOut(to.Member, "s", min(to.Timeout, deadline-a.Now))
		}
		if needs.Linearizable && !q.Reads.Serializable && (ended || !needs.Serializable) {
			q.Reads.Linearizable, ended = c.timesOut(to.Member, "l", min(to.Timeout, deadline-a.Now))
		}
		if !ended {
			return r, 0, "", false
		}
		a = c.ask(q)
	}
	switch {
	case a == nil:
		return r, 0, "", false
	case a.Refused:
		return r, 52, "Empty reply from server", true
	case a.Now >= deadline && q.Tried:
		return r, 28, late, true
	}
	return a.Response, 0, "", true
}

// timesOut tries the read of a health check, as a client's request so that it takes the time that a read takes.
func (c *carrier) timesOut(member int, consistency string, limit sim.Time) (fails, ended bool) {
	nowhere := streams{out: &strings.Builder{}, err: &strings.Builder{}}
	ended = c.call(&Wanted{Argv: []string{"etcdctl", "get", "health", "--keys-only", "--consistency", consistency,
		"--endpoint", string(script.MemberName(member)), "--command-timeout", max(limit, 1).String()}}, nowhere)
	return c.status != 0, ended
}
