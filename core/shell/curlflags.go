package shell

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

const (
	curlDataFlags       = "-d --data --data-ascii --data-binary --data-raw --data-urlencode --json"
	curlCredentialFlags = "--cacert --capath --cert -E --key -u --user"
	curlValueFlags      = curlDataFlags + " " + curlCredentialFlags + " -o --output -w --write-out -m --max-time " +
		"--connect-timeout -X --request -H --header -A --user-agent --noproxy --url --retry"

	// curlIdleFlags change nothing here: there is no proxy, buffer or progress meter.
	curlIdleFlags = "-N --no-buffer -A --user-agent --noproxy --http1.1 --compressed " +
		"--no-progress-meter -4 --ipv4"

	// curlActiveHeaders would change a real member's response.
	curlActiveHeaders = "accept-encoding content-length grpc-timeout transfer-encoding upgrade x-http-method-override"
)

// curlMaxRetries limits --retry.
const curlMaxRetries = 20

// curlOptions is a command line of curl.
type curlOptions struct {
	urls    []string
	outputs []string // for the URLs, in order
	method  string
	data    []argument
	format  string
	tls     handshake.Flags

	limit, connectLimit sim.Time // 0: none
	retries             int

	quiet, showErrors, verbose bool
	fail, failWithBody         bool
	token, authorization       string // the headers in which etcd looks for a token, in this order
	basicAuth                  string // not empty if curl sends a user and a password, which etcd takes for a bad token
	headers, head              bool
	caPath                     bool
	follow, literal            bool
	requireLeader              bool
}

// set applies an argument, and reports whether it is simulated.
func (o *curlOptions) set(a argument) (ok bool) {
	switch {
	case a.flag == "" || a.is("--url"):
		o.urls = append(o.urls, a.value)
	case a.is("-o --output"):
		o.outputs = append(o.outputs, a.value)
	case a.is("-X --request"):
		o.method = a.value
		return isName(a.value) && a.value != "HEAD" && a.value != "CONNECT"
	case a.is(curlDataFlags):
		o.data = append(o.data, a)
	case a.is("-u --user"):
		o.basicAuth = "Basic"
	case a.is("--cacert"):
		o.tls.CA = a.value
	case a.is("--cert -E"):
		o.tls.Cert = a.value
	case a.is("--key"):
		o.tls.Key = a.value
	case a.is("--capath"):
		o.caPath = true
	case a.is("-H --header"):
		return o.setHeader(a.value)
	case a.is("-w --write-out"):
		o.format = a.value
		return !strings.HasPrefix(a.value, "@") && !strings.Contains(writeOut(a.value, &transfer{}), "%{")
	case a.is("-m --max-time"):
		o.limit, ok = interval(a.value)
		return ok
	case a.is("--connect-timeout"):
		o.connectLimit, ok = interval(a.value)
		return ok
	case a.is("--retry"):
		n, err := strconv.Atoi(a.value)
		o.retries = n
		return err == nil && n >= 0 && n <= curlMaxRetries
	default:
		return o.setSwitch(a)
	}
	return true
}

func (o *curlOptions) setSwitch(a argument) bool {
	for _, s := range [...]struct {
		flags string
		value *bool
	}{
		{"-k --insecure", &o.tls.SkipVerify},
		{"-s --silent", &o.quiet},
		{"-S --show-error", &o.showErrors},
		{"-v --verbose", &o.verbose},
		{"-f --fail", &o.fail},
		{"--fail-with-body", &o.failWithBody},
		{"-i --include", &o.headers},
		{"-I --head", &o.head},
		{"-L --location", &o.follow},
		{"-g --globoff", &o.literal},
	} {
		if a.is(s.flags) {
			*s.value = true
			return true
		}
	}
	return a.is(curlIdleFlags)
}

func (o *curlOptions) setHeader(header string) bool {
	name, value, _ := strings.Cut(header, ":")
	name = strings.ToLower(name)
	switch name {
	case "authorization", "grpc-metadata-authorization":
		o.authorization = strings.TrimSpace(value)
	case "grpc-metadata-token":
		o.token = strings.TrimSpace(value)
	case "grpc-metadata-hasleader":
		o.requireLeader = strings.TrimSpace(value) == "true"
	case "accept":
		return !strings.Contains(value, "protobuf")
	}
	return !strings.HasPrefix(name, "@") && !slices.Contains(strings.Fields(curlActiveHeaders), name)
}

func (o *curlOptions) httpMethod() string {
	switch {
	case o.head:
		return cmp.Or(o.method, "HEAD")
	case len(o.data) > 0:
		return cmp.Or(o.method, "POST")
	}
	return cmp.Or(o.method, "GET")
}

// curlBody joins the data arguments. ok is false if curl has failed, or has not ended.
func (c *carrier) curlBody(data []argument, s streams) (body string, ok, ended bool) {
	for _, a := range data {
		text := a.value
		if name, isFile := strings.CutPrefix(text, "@"); isFile && !a.is("--data-raw") {
			text, ok, ended = c.curlFile(a, name, &s)
			if !ok {
				return "", false, ended
			}
		}
		if a.is("--data-urlencode") {
			text = formField(text)
		}
		if body != "" && !a.is("--json") {
			body += "&"
		}
		body += c.bounded(text)
	}
	return body, c.abandoned == 0, true
}

func (c *carrier) curlFile(a argument, name string, s *streams) (text string, ok, ended bool) {
	switch {
	case name != "-":
		text, ok, ended = c.readFile(name)
		if ended && !ok && c.abandoned == 0 {
			c.complain(s, curlCannotRead, "curl: Failed to open "+script.Word(name)+"\ncurl: option "+a.flag+
				": error encountered when reading a file")
		}
		if !ok {
			return "", false, ended
		}
	case !s.in.given:
		c.refuse(readingTerminal("curl"))
		return "", false, true
	case s.in.open:
		return "", false, false
	default:
		text = s.in.take()
	}
	if a.is("-d --data --data-ascii") {
		text = strings.NewReplacer("\r", "", "\n", "").Replace(text)
	}
	return text, true, true
}

// formField encodes what follows the first "=", or all of a text that has none.
func formField(text string) string {
	start := strings.IndexByte(text, '=') + 1
	var b strings.Builder
	b.WriteString(strings.TrimPrefix(text[:start], "="))
	for _, char := range []byte(text[start:]) {
		switch {
		case char == ' ':
			b.WriteByte('+')
		case isName("_"+string(char)) || strings.IndexByte("-.~", char) >= 0:
			b.WriteByte(char)
		default:
			fmt.Fprintf(&b, "%%%02X", char)
		}
	}
	return b.String()
}
