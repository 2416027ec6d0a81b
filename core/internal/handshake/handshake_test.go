package handshake

import (
	"crypto/x509"
	"errors"
	"net"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/internal/pki"
)

const now = 100 * pki.Day

// cluster is a client and a member with valid certificates, until a test breaks something.
type cluster struct {
	ca, server, client pki.Certificate
	clientCA           *pki.Certificate // that signs the client's certificate, if it is not ca
	attempt            Attempt
}

func newCluster() *cluster {
	c := &cluster{
		ca: pki.Certificate{Subject: pki.Name{CommonName: "etcd-ca"}, Key: pki.NewKey("ca"), IsCA: true, NotAfter: pki.Year},
		server: pki.Certificate{Subject: pki.Name{CommonName: "cp-1"}, Key: pki.NewKey("server"), NotAfter: pki.Year,
			DNSNames: []string{"cp-1"}, Usages: pki.ServerAuth},
		client: pki.Certificate{Subject: pki.Name{CommonName: "root"}, Key: pki.NewKey("client"), NotAfter: pki.Year,
			IPs: []string{"10.0.0.2"}, Usages: pki.ClientAuth},
	}
	party := func(name string) Party {
		return Party{TLS: true, Config: &Config{Flags: Flags{Cert: name + ".crt", Key: name + ".key", CA: "ca.crt"}}}
	}
	c.attempt = Attempt{Client: party("client"), Server: party("server"), Host: "cp-1", Port: "2379",
		Source: "10.0.0.2", Now: now}
	return c
}

func (c *cluster) run(t *testing.T) *Result {
	t.Helper()
	ca := pki.Issue(c.ca, nil)
	if c.clientCA == nil {
		c.clientCA = ca
	}
	files := map[string]string{"ca.crt": ca.PEM(),
		"server.crt": pki.Issue(c.server, ca).PEM(), "server.key": c.server.Key.PEM(),
		"client.crt": pki.Issue(c.client, c.clientCA).PEM(), "client.key": c.client.Key.PEM()}
	read := func(name string) (string, error) {
		if files[name] == "" {
			return "", errors.New("no such file")
		}
		return files[name], nil
	}
	for _, party := range []*Party{&c.attempt.Client, &c.attempt.Server} {
		party.Files = read
		if err := party.Config.Load(read); err != nil {
			t.Fatal(err)
		}
	}
	return c.attempt.Run()
}

func TestEachFaultIsFoundByTheRightSide(t *testing.T) {
	otherCA := pki.Issue(pki.Certificate{Subject: pki.Name{CommonName: "etcd-ca"}, Key: pki.NewKey("other"), IsCA: true,
		NotAfter: pki.Year}, nil)
	for _, test := range []struct {
		name           string
		change         func(*cluster)
		failed         Check
		clientsFault   bool
		client, server string // parts of their errors
	}{
		{"nothing is wrong", func(*cluster) {}, "", false, "", ""},
		{"valid on its first and last second", func(c *cluster) { c.server.NotBefore, c.server.NotAfter = now, now },
			"", false, "", ""},
		{"the server's has expired", func(c *cluster) { c.server.NotAfter = now - 1 },
			Dates, false, " is after ", "remote error: tls: bad certificate"},
		{"the server's is not valid yet", func(c *cluster) { c.server.NotBefore = now + 1 },
			Dates, false, " is before ", "bad certificate"},
		{"the CA has expired", func(c *cluster) { c.ca.NotAfter = now - 1 }, Dates, false, "expired", "bad certificate"},
		{"the client's has expired", func(c *cluster) { c.client.NotAfter = now - 1 },
			Dates, true, "server preface: remote error: tls: expired certificate", " is after "},
		{"the first fault hides the second", func(c *cluster) { c.attempt.Host, c.client.NotAfter = "cp-2", 0 },
			Name, false, "valid for cp-1, not cp-2", "bad certificate"},
		{"a client that skips verification", func(c *cluster) {
			c.attempt.Host = "cp-2"
			c.attempt.Client.Config.SkipVerify = true
		}, "", false, "", ""},
		{"another cluster's CA", func(c *cluster) { c.clientCA = otherCA },
			Issuer, true, "unknown certificate authority", "crypto/rsa: verification error"},
		{"a server's certificate as a client's", func(c *cluster) { c.client.Usages = pki.ServerAuth },
			Usage, true, "bad certificate", "incompatible key usage"},
		{"no client certificate", func(c *cluster) { c.attempt.Client.Config.Flags = Flags{CA: "ca.crt"} },
			Presented, true, "certificate required", "didn't provide a certificate"},
		{"plain text to a TLS port", func(c *cluster) { c.attempt.Client.TLS = false }, Scheme, false, "EOF", NotTLS},
		{"TLS to a plain port", func(c *cluster) { c.attempt.Server.TLS = false }, Scheme, false, "failed: EOF", ""},
		{"an allowed name", func(c *cluster) { c.attempt.Server.Config.AllowedCNs = []string{"root"} }, "", false, "", ""},
		{"a name that is not allowed", func(c *cluster) { c.attempt.Server.Config.AllowedCNs = []string{"peer"} },
			Allowed, true, "bad certificate", "client certificate authentication failed"},
		{"a peer at its own address", func(c *cluster) { c.attempt.Server.Config.ChecksSource = true }, "", false, "", ""},
		{"a peer at another address", func(c *cluster) {
			c.attempt.Server.Config.ChecksSource = true
			c.attempt.Source = "10.0.0.9"
		}, Name, true, "EOF", "valid for 10.0.0.2, not 10.0.0.9"},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := newCluster()
			test.change(c)
			r := c.run(t)
			if r.Failed != test.failed || r.ClientsFault != test.clientsFault {
				t.Errorf("check %q failed, and ClientsFault is %v", r.Failed, r.ClientsFault)
			}
			for _, side := range [][2]string{{r.Client.Error, test.client}, {r.Server.Error, test.server}} {
				if got, want := side[0], side[1]; !strings.Contains(got, want) || (got == "") != (want == "") {
					t.Errorf("got the error %q, want %q", got, want)
				}
			}
		})
	}
}

// Go's own verifier decides which names cover which hosts, and how to say that none does.
func TestHostNamesAreMatchedAsGoMatchesThem(t *testing.T) {
	hosts := []string{"etcd.example.com", "ETCD.Example.com", "a.etcd.example.com", "example.com", "localhost",
		"etcd.example.org", "10.0.0.1", "10.0.0.2"}
	for _, name := range []string{"etcd.example.com", "*.example.com", "*.etcd.example.com", "*.com", "localhost"} {
		for _, ips := range [][]string{nil, {"10.0.0.1"}} {
			ours := &pki.Certificate{DNSNames: []string{name}, IPs: ips}
			theirs := &x509.Certificate{DNSNames: ours.DNSNames}
			for _, ip := range ips {
				theirs.IPAddresses = append(theirs.IPAddresses, net.ParseIP(ip))
			}

			for _, host := range hosts {
				got, want := "", ""
				if f := checkHost(ours, host); f != nil {
					got = f.text
				}
				if err := theirs.VerifyHostname(host); err != nil {
					want = err.Error()
				}
				if got != want {
					t.Errorf("%s %v for %s: got %q, want %q", name, ips, host, got, want)
				}
			}
		}
	}
}

func TestCurlHasItsOwnExitCodes(t *testing.T) {
	for want, change := range map[int]func(*cluster){
		0:              func(*cluster) {},
		curlServerCert: func(c *cluster) { c.server.NotAfter = now - 1 },
		curlReceive:    func(c *cluster) { c.client.NotAfter = now - 1 },
		curlEmptyReply: func(c *cluster) { c.attempt.Client.TLS = false },
		curlHandshake:  func(c *cluster) { c.attempt.Server.TLS = false },
	} {
		c := newCluster()
		c.attempt.Protocol = Curl
		change(c)
		if r := c.run(t); r.CurlExit != want {
			t.Errorf("got exit code %d with %q, want %d", r.CurlExit, r.Client.Error, want)
		}
	}
}

func TestLoadSaysWhatIsWrongWithTheFiles(t *testing.T) {
	c := pki.Issue(pki.Certificate{Key: pki.NewKey("server")}, nil)
	files := map[string]string{"crt": c.PEM(), "key": c.Key.PEM(), "other": pki.NewKey("other").PEM(),
		"ec": pki.P256.NewKey("server").PEM()}
	read := func(name string) (string, error) { return files[name], nil }
	for flags, want := range map[Flags]string{
		{Cert: "crt"}:               "must both be present",
		{Cert: "key", Key: "crt"}:   "may have been switched",
		{Cert: "crt", Key: "crt"}:   "found a certificate rather than a key",
		{Cert: "crt", Key: "other"}: "private key does not match public key",
		{Cert: "crt", Key: "ec"}:    "private key type does not match",
		{Cert: "empty", Key: "key"}: "any PEM data in certificate input",
		{CA: "key"}:                 "malformed tbs certificate",
	} {
		if err := (&Config{Flags: flags}).Load(read); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%+v: got %v, want %q", flags, err, want)
		}
	}
}
