package certtool

import (
	"net/netip"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/sim"
	_ "github.com/etcdscope/etcdscope/internal/testkit/fixedseed"
)

// What the programs print is tested by the transcripts in test/hosts.

func TestAddressesAreSpelledAsGoDoes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		bytes := rapid.SliceOfN(rapid.SampledFrom([]byte{0, 0, 0, 0xab}), 16, 16).Draw(t, "bytes")
		address := netip.AddrFrom16([16]byte(bytes))
		for _, text := range []string{address.String(), address.StringExpanded()} {
			if got := canonicalIP(text); got != address.String() {
				t.Fatalf("%s becomes %q, want %v", text, got, address)
			}
		}
	})
}

// A program goes on with empty values after a failure, so every argument is tried with the wrong kinds of value.
func TestAWrongArgumentIsExplained(t *testing.T) {
	node := kubeadm.Node{Names: []string{"n1"}}
	files := map[string]string{"csr.json": sampleRequest, "config.json": sampleConfig, "x.cnf": systemConfig, "empty": ""}
	m := Machine{Now: sim.Epoch, Node: &node, CannotCreate: func(string) string { return "" }}
	m.Stdin = func() (string, bool) { return "", true }
	m.Read = func(name string) (string, string) {
		text, found := files[name]
		return text, unless(found, noSuchFile)
	}

	for _, line := range []string{
		"issue-cert a.crt m1 --valid-for 1d --ca ca.crt",
		"openssl req -newkey rsa:2048 -nodes -subj /CN=a -config x.cnf -addext subjectAltName=IP:::1 -out a.csr",
		"openssl req -x509 -key a.key -subj /CN=a -days 1 -text",
		"openssl x509 -req -in a.csr -CA ca.crt -CAkey ca.key -days 1 -extfile x.cnf -extensions v3_req -text",
		"openssl x509 -in a.crt -text -modulus -ext keyUsage",
		"openssl verify -CAfile ca.crt -untrusted ca.crt a.crt",
		"openssl ecparam -genkey -name P-256",
		"cfssl gencert -ca ca.crt -ca-key ca.key -config config.json -profile www csr.json",
		"kubeadm init phase certs all",
		"kubeadm init phase kubeconfig all",
		"kubeadm certs renew all",
	} {
		words := strings.Fields(line)
		for i := 1; i < len(words); i++ {
			for _, wrong := range []string{"", "-", "-1", "9999999999", "empty", "a.key", "a.crt", "csr.json", "x.cnf"} {
				changed := strings.Fields(line)
				changed[i] = wrong
				if r := Run(changed[0], changed[1:], m); r.Exit != 0 && r.Err == "" && r.Refusal == nil {
					t.Errorf("%q fails in silence", changed)
				}
			}
		}

		r := Run(words[0], words[1:], m)
		if r.Exit != 0 || r.Refusal != nil {
			t.Fatalf("%s: %+v", line, r)
		}
		for _, file := range r.Files {
			files[file.Path] = file.Content
		}
	}
}
