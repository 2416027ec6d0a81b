//go:build runbook && linux

package hosts

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
)

// On a busy machine, a real handshake or write can time out before it has its usual result. A case that differs is
// therefore repeated.
var certTries = flag.Int("tries", 4, "how often a certificate fault is tried on real etcd")

func without(lines, others []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(others, line) })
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
					var actual []string
					for try := 0; try < *certTries && !slices.Equal(simulated, actual); try++ {
						t.Run(fmt.Sprint(try), func(t *testing.T) {
							actual = summarize(realShell(t, version)("cp " + files + "/* .\n" + c.script))
							if !slices.Equal(simulated, actual) {
								t.Logf("only simulated: %q\nonly real: %q", without(simulated, actual), without(actual, simulated))
							}
						})
					}
					compareCertCase(t, simulated, actual)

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
