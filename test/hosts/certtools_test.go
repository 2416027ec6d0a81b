//go:build runbook && linux

package hosts

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/cobra"
)

// asNode makes kubeadm and cd work on the files that initNode has written.
const asNode = `root=$(cd ../..; pwd)
cd() { builtin cd "$root$1"; }
kubeadm() {
  if [ "$1" = init ]; then set -- "$@" --config /kubeadm.yaml; fi
  command kubeadm --rootfs "$root" "$@"
}`

var (
	// The simulator leaves out openssl's error stack and progress, kubeadm's warnings and the end of one of cfssl's.
	omitted = regexp.MustCompile(`(?m)^(note: |[0-9A-F]{16}:error:|error in extension|[.+*]{20}|W\d{4} |websites\.|` +
		`of Publicly|specifically, ).*\n`)
	dates = regexp.MustCompile(`\w{3} [ \d]\d [\d:]{8} \d{4}|\w{3} \d\d, \d{4} [\d:]{5}|[\d/-]{10}[ T][\d:]{8}|` +
		`serial number \d+`)
	randomBytes = regexp.MustCompile(`(?i)\b[0-9a-f]{2}(:[0-9a-f]{2})+\b`)
)

func withoutNoise(output string) string {
	output = strings.TrimSuffix(output, "\n") + "\n"
	output = dates.ReplaceAllString(omitted.ReplaceAllString(output, ""), "…")
	output = strings.TrimSuffix(output, "\n")
	return randomBytes.ReplaceAllStringFunc(output, func(bytes string) string { return strings.Repeat("x", len(bytes)) })
}

// TestRealCertificateTools runs the commands of some transcripts on the real openssl, cfssl and kubeadm.
func TestRealCertificateTools(t *testing.T) {
	eachFile(t, "testdata/tool-*.txt", func(t *testing.T, _, text string) {
		lines := strings.Split(strings.ReplaceAll(text, "\n> ", "\r"), "\n")
		w := runScript(t, lines[0])
		run := realShell(t, "kubernetes")
		run("PATH=" + programs("cfssl") + ":$PATH")
		if strings.Contains(lines[0], "kubeadm") {
			run("KUBERNETES=" + cobra.KubectlVersion + " ETCD=3.6.0\n" + initNode + "\n" + asNode)
		}

		errors := t.TempDir() + "/errors"
		for _, line := range lines {
			command, isCommand := strings.CutPrefix(strings.ReplaceAll(line, "\r", "\n"), "$ ")
			if !isCommand {
				continue
			}
			group := "{ " + command + "\n} 2>"
			got := typed(t, w, group+"/tmp/errors || echo exit $?; cat /tmp/errors")
			want := run(group + errors + " <" + os.DevNull + " || echo exit $?; cat " + errors)
			if withoutNoise(got) != withoutNoise(want) {
				t.Errorf("%s prints:\n%s\nwant:\n%s", command, withoutNoise(got), withoutNoise(want))
			}
		}
	})
}
