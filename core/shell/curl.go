package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// curl's URLs, retries and output. curlflags.go reads its arguments, and curlhttp.go talks to a member.

// The exit codes of curl.
const (
	curlUsage         = 2
	curlCannotConnect = 7
	curlPartial       = 18
	curlHTTPError     = 22
	curlCannotWrite   = 23
	curlCannotRead    = 26
	curlTimedOut      = 28
	curlEmptyReply    = 52
)

// curlMaxBackoff is the longest wait between retries.
const curlMaxBackoff = 600 * sim.Second

// transfer is one attempt at one URL.
type transfer struct {
	options   *curlOptions
	body      string
	killAfter sim.Time // of a timeout command around curl; 0: there is none
	toFile    bool

	url, address, path, query string
	began                     sim.Time

	response probe.Response // as much as has arrived
	header   string         // an additional line of the response's header
	chunked  bool
	exit     int
	failure  string // "" if curl was killed
}

func (t *transfer) abort(exit int, failure string) {
	t.exit = exit
	t.failure = failure
}

func (c *carrier) curl(m meant, s streams) bool {
	var o curlOptions
	for _, a := range arguments(m.argv[1:], curlValueFlags) {
		if !o.set(a) || o.caPath && c.hasMachines() {
			return c.refuseFlag("curl", a)
		}
	}
	if len(o.urls) == 0 {
		c.complain(&s, curlUsage, "curl: (2) no URL specified")
		return true
	}
	if m.within > 0 && (len(o.urls) > 1 || o.retries > 0) {
		c.refuse(&unsupported.Error{What: "timeout around several requests of curl", Instead: "Use curl --max-time."})
		return true
	}
	body, ok, ended := c.curlBody(o.data, s)
	if !ok {
		return ended
	}

	for i, url := range o.urls {
		t := transfer{options: &o, body: body, url: url, killAfter: m.within}
		if refusal := t.parseURL(); refusal != nil {
			c.refuse(refusal)
			return true
		}
		output := "-"
		if i < len(o.outputs) {
			output = o.outputs[i]
		}
		if ended := c.fetch(t, output, s); !ended || c.abandoned != 0 {
			return ended
		}
	}
	if c.status == ExitLate && m.killed {
		c.status = ExitKilled
	}
	return true
}

func (t *transfer) parseURL() *unsupported.Error {
	scheme, rest, found := strings.Cut(t.url, "://")
	if !found {
		scheme = "http"
		rest = t.url
	}
	rest, _, _ = strings.Cut(rest, "#")
	rest, t.query, _ = strings.Cut(rest, "?")
	t.address, t.path, _ = strings.Cut(rest, "/")
	t.path = "/" + t.path
	if _, address, hasUser := strings.Cut(t.address, "@"); hasUser {
		t.address = address
		t.options.basicAuth = "Basic"
	}

	switch {
	case scheme != "http" && scheme != "https":
		return t.refusal("Use http or https.")
	case !t.options.literal && strings.ContainsAny(strings.TrimPrefix(rest, "["), "{["):
		return t.refusal("Write out each URL.")
	case strings.Contains(t.address[strings.LastIndexByte(t.address, ']')+1:], ":"):
	case scheme == "https":
		t.address += ":443"
	default:
		t.address += ":80"
	}
	return nil
}

func (t *transfer) refusal(instead string) *unsupported.Error {
	return &unsupported.Error{What: "the URL " + script.Word(t.url), Instead: instead}
}

// fetch requests one URL, as often as --retry allows, and prints the outcome. It reports whether it has ended.
func (c *carrier) fetch(request transfer, output string, s streams) bool {
	o := request.options
	for attempt := 0; ; attempt++ {
		t := request
		if ended := c.attempt(&t, output, s); !ended || c.abandoned != 0 {
			return ended
		}
		if t.failure != "" && (!o.quiet || o.showErrors) {
			fmt.Fprintf(s.err, "curl: (%d) %s\n", t.exit, t.failure)
		}

		problem := t.transientProblem()
		if problem == "" || attempt == o.retries {
			if killed := t.exit != 0 && t.failure == ""; !killed {
				s.out.WriteString(writeOut(o.format, &t))
			}
			c.status = t.exit
			return true
		}
		wait := min(sim.Second<<attempt, curlMaxBackoff)
		if !o.quiet {
			fmt.Fprintf(s.err, "Warning: Problem : %s. Will retry in %d seconds. %d retries left.\n", problem,
				int64(wait/sim.Second), o.retries-attempt)
		}
		if !c.call(&Wanted{Sleep: wait}, s) {
			return false
		}
	}
}

// transientProblem returns why --retry would try again, or "".
func (t *transfer) transientProblem() string {
	switch {
	case t.exit == curlTimedOut:
		return "timeout"
	case slices.Contains([]int{429, 500, 503, 504}, t.response.Status):
		return "HTTP error"
	}
	return ""
}

// attempt sends a request once, and writes as much of the response as has arrived.
func (c *carrier) attempt(t *transfer, output string, s streams) (ended bool) {
	t.toFile = output != "-" && output != "/dev/stdout" && output != null
	ended = c.exchange(t)
	if t.response.Status == 0 || c.abandoned != 0 {
		return ended
	}

	o := t.options
	if o.verbose {
		fmt.Fprintf(s.err, "> %s %s HTTP/1.1\n> Host: %s\n> \n", o.httpMethod(), t.target(), t.address)
		for line := range strings.Lines(t.head()) {
			s.err.WriteString("< " + line)
		}
	}
	if (o.fail || o.failWithBody) && t.response.Status >= 400 {
		t.abort(curlHTTPError, "The requested URL returned error: "+strconv.Itoa(t.response.Status))
	}
	text := ""
	if o.headers || o.head {
		text = t.head()
	}
	if o.head || o.fail && t.exit == curlHTTPError {
		t.response.Body = ""
	}
	text += t.response.Body

	switch {
	case !t.toFile && output != null:
		s.out.WriteString(c.bounded(text))
	case t.toFile && ended && (text != "" || t.exit == 0):
		problem, written := c.writeFile(output, text)
		if problem != "" {
			t.abort(curlCannotWrite, "Failure writing output to destination")
		}
		return written
	}
	return ended
}

// target returns the path with its query.
func (t *transfer) target() string { return strings.TrimSuffix(t.path+"?"+t.query, "?") }

var httpStatuses = [...]string{"200 OK", "307 Temporary Redirect", "400 Bad Request", "404 Not Found",
	"405 Method Not Allowed", "429 Too Many Requests", "500 Internal Server Error", "501 Not Implemented",
	"503 Service Unavailable", "504 Gateway Timeout", "401 Unauthorized", "403 Forbidden"}

// head returns the status line and the headers that describe the body.
func (t *transfer) head() string {
	status := strconv.Itoa(t.response.Status)
	for _, line := range httpStatuses {
		if strings.HasPrefix(line, status) {
			status = line
		}
	}
	text := "HTTP/1.1 " + status + "\n" + t.header
	if t.response.ContentType != "" {
		text += "Content-Type: " + t.response.ContentType + "\n"
	}
	if t.chunked {
		return text + "Transfer-Encoding: chunked\n\n"
	}
	return text + "Content-Length: " + strconv.Itoa(len(t.response.Body)) + "\n\n"
}

// writeOut fills in the format of --write-out.
func writeOut(format string, t *transfer) string {
	status := fmt.Sprintf("%03d", t.response.Status)
	return strings.NewReplacer(
		"%{http_code}", status,
		"%{response_code}", status,
		"%{url_effective}", t.url,
		"%{content_type}", t.response.ContentType,
		"%{size_download}", strconv.Itoa(len(t.response.Body)),
		"%{exitcode}", strconv.Itoa(t.exit),
		"%{errormsg}", t.failure,
		"%%", "%", `\n`, "\n", `\r`, "\r", `\t`, "\t",
	).Replace(format)
}
