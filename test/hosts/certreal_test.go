//go:build runbook && linux

package hosts

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/retry"
)

const (
	loadsSystemCAs = "etcdctl must load the system's CAs and fail a handshake within its timeout to log the reason"
	writesFirst    = "a client may write to a closed connection before it has read the alert"
)

// certRaces marks the cases that may be tried again.
var certRaces = map[string]retry.Race{
	"auto-tls":            loadsSystemCAs,
	"client without a CA": loadsSystemCAs,
	"no scheme":           loadsSystemCAs,
	"other commands":      loadsSystemCAs,
}

func TestMain(m *testing.M) { os.Exit(retry.Main(m)) }

func without(lines, others []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(others, line) })
}

// compareRealCertCase runs a case on real etcd, with the certificates in the directory files, and returns its summary.
func compareRealCertCase(t *testing.T, version, files string, c certCase, simulated []string) (actual []string) {
	retry.Compare(t, func() []retry.Difference {
		// The servers of an attempt end with its subtest.
		t.Run("attempt", func(t *testing.T) {
			output := realShell(t, version)("cp " + files + "/* .\n" + c.script)
			for range strings.Count(output, racedNote) {
				retry.Count(t, writesFirst)
			}
			actual = summarize(output)
		})
		if len(actual) > 0 && slices.Equal(simulated, actual) {
			return nil
		}

		text := fmt.Sprintf("only simulated: %q\nonly real: %q\nall that is real:\n%s",
			without(simulated, actual), without(actual, simulated), strings.Join(actual, "\n"))
		return []retry.Difference{{Text: text, Race: certRaces[c.name]}}
	})
	return actual
}

// TestRealCertificateFaults runs the matrix on real etcd. With -update, it records the results for make test.
func TestRealCertificateFaults(t *testing.T) {
	files := strings.TrimSpace(realShell(t, "3.7")(readFile(t, "testdata/certificates.sh") + "pwd"))
	recorded := map[string][]string{}
	must(t, json.Unmarshal([]byte(readFile(t, certRecording)), &recorded))
	var mu sync.Mutex

	t.Run("case", func(t *testing.T) {
		for _, version := range certVersions {
			w := withCertificates(t, version)
			for _, c := range certCases {
				t.Run(version+" "+c.name, func(t *testing.T) {
					simulated := summarize(typed(t, w.Clone(), c.script))
					t.Parallel()
					actual := compareRealCertCase(t, version, files, c, simulated)

					mu.Lock()
					defer mu.Unlock()
					recorded[version+" "+c.name] = actual
				})
			}
		}
	})

	if *update {
		data, err := json.MarshalIndent(recorded, "", " ")
		must(t, err)
		must(t, os.WriteFile(certRecording, append(data, '\n'), 0o644))
	}
}
