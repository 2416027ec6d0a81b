package hosts

import (
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

var (
	certVersions = []string{"3.6", "3.7"}
	certCases    = slices.Concat(clientCases(), peerCases(), authCases())
)

// certRecording has what each case came to on real etcd, by version and name.
const certRecording = "testdata/certificates.json"

var (
	// incidental matches dates, ports, the resolver's remark, OpenSSL's version and where net/http met the error.
	incidental = regexp.MustCompile(`\d{4}-\d\d-\d\dT[\d:]+Z|:\d380| \(lookup .*\)|OpenSSL/[\d.]+: |readLoopPeek\w+: `)
	aboutTLS   = regexp.MustCompile(`tls: |x509: |certificate|handshake|preface|HTTPS|EOF|no such file`)
	curlAdvice = regexp.MustCompile(`(?s)More details here: .*?mentioned above\.\n`)

	comparedMessages = []string{"rejected connection on client endpoint", "rejected connection on peer endpoint",
		"prober detected unhealthy status", "failed to reach the peer URL", "retrying of unary invoker failed",
		"streamer failed to create ClientStream", "failed to get cluster response"}
)

// summarize returns the distinct lines under each "==" heading. Of a log, it keeps the errors about TLS and any exit.
func summarize(output string) (summary []string) {
	output = curlAdvice.ReplaceAllString(remarks.ReplaceAllString(output, ""), "")
	for _, section := range strings.Split(output, "== ")[1:] {
		heading, body, _ := strings.Cut(section, "\n")
		var lines []string
		for line := range strings.Lines(body) {
			var entry struct{ Level, Msg, Error string }
			switch err := json.Unmarshal([]byte(line), &entry); {
			case line == "\n" || strings.Contains(line, "WARNING: [core]"): // gRPC's own log
				continue
			case err != nil && strings.HasPrefix(line, "{"): // The log was printed while etcd was writing this line.
				continue
			case err != nil || entry.Level == "":
			case entry.Level == "fatal", slices.Contains(comparedMessages, entry.Msg) && aboutTLS.MatchString(entry.Error):
				line = entry.Msg + ": " + entry.Error
			default:
				continue
			}
			lines = append(lines, heading+": "+incidental.ReplaceAllString(strings.TrimSpace(line), ""))
		}
		slices.Sort(lines)
		summary = append(summary, slices.Compact(lines)...)
	}
	return summary
}

func TestASummaryLeavesOutAHalfWrittenLine(t *testing.T) {
	got := summarize("== health\n{\"health\":\"true\"}\n== log\n{\"level\":\"warn\",\"caller")
	if want := []string{`health: {"health":"true"}`}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// withCertificates returns a run that has the files of the matrix.
func withCertificates(t *testing.T, version string) *world.World {
	w := runScript(t, "config hosts=empty version="+version)
	output := typed(t, w, "set -e\n"+readFile(t, "testdata/certificates.sh")+"set +e")
	if strings.Contains(output, "exit ") {
		t.Fatal(output)
	}
	return w
}

func compareCertCase(t *testing.T, simulated, actual []string) {
	t.Helper()
	if len(actual) == 0 || !slices.Equal(simulated, actual) {
		t.Errorf("simulated:\n%s\nreal:\n%s", strings.Join(simulated, "\n"), strings.Join(actual, "\n"))
	}
}

func TestRecordedCertificateFaults(t *testing.T) {
	var recorded map[string][]string
	if err := json.Unmarshal([]byte(readFile(t, certRecording)), &recorded); err != nil {
		t.Fatal(err)
	}
	for v, version := range certVersions {
		w := withCertificates(t, version)
		for i, c := range certCases {
			if !tier.WantsAll() && i%len(certVersions) != v { // Each case runs with one version.
				continue
			}
			name := version + " " + c.name
			t.Run(name, func(t *testing.T) { compareCertCase(t, summarize(typed(t, w.Clone(), c.script)), recorded[name]) })
		}
	}
}
