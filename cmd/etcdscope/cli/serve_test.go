package cli

import (
	"bytes"
	"fmt"
	"net"
	"path/filepath"
	"strings"
	"testing"
)

func runMain(args ...string) (code int, output string) {
	var out bytes.Buffer
	code = Main(args, Streams{In: strings.NewReader(""), Out: &out, Err: &out})
	return code, out.String()
}

func TestHelpFitsOneScreen(t *testing.T) {
	for _, args := range [][]string{nil, {"--help"}, {"-h"}, {"serve", "--help"}, {"help", "serve"}} {
		_, text := runMain(args...)
		lines := strings.Split(strings.TrimSpace(text), "\n")
		if len(lines) > 23 || !strings.Contains(lines[len(lines)-1], "etcdscope serve") {
			t.Errorf("%v: want at most 23 lines that end with serve:\n%s", args, text)
		}
		for _, line := range lines {
			if len(line) > 80 {
				t.Errorf("%v: over 80 columns: %s", args, line)
			}
		}
	}
}

func TestServeRejectsBadSettings(t *testing.T) {
	t.Setenv("ETCDSCOPE_DATA", t.TempDir())
	t.Setenv("ETCDSCOPE_LISTEN", "127.0.0.1:0")
	t.Setenv("ETCDSCOPE_SITE", t.TempDir()) // It is empty, so no case can start a server.
	for line, want := range map[string]string{
		"--public-url example.com":               "is not a URL like",
		"--public-url https://example.com/api/x": "uses the path /api/ itself",
		"--trusted-proxy nginx":                  "is not an IP address",
		"--tls-cert cert.pem":                    "must be given together",
		"--tls-cert none.pem --tls-key none.pem": "cannot load --tls-cert",
		"--log-format xml":                       "text or json",
		"--log-level loud":                       "info, warn or error",
		"--listen 8080":                          "HOST:PORT",
		"--classroom":                            "students cannot reach a loopback address",
		"--port 1":                               "not defined",
		"now":                                    "unexpected argument",
		"":                                       "has no index.html",
	} {
		if code, text := runMain(append([]string{"serve"}, strings.Fields(line)...)...); code == ok ||
			!strings.Contains(text, want) {
			t.Errorf("%s: exit code %d with %q, want %q", line, code, text, want)
		}
	}
	t.Setenv("ETCDSCOPE_CLASSROOM", "maybe")
	if code, text := runMain("serve"); code != usage || !strings.Contains(text, "ETCDSCOPE_CLASSROOM") {
		t.Errorf("a bad variable: exit code %d with %q", code, text)
	}
}

func TestFlagsOverrideTheEnvironment(t *testing.T) {
	home := t.TempDir()
	t.Setenv("XDG_DATA_HOME", home)
	t.Setenv("ETCDSCOPE_PUBLIC_URL", "https://Example.com:443/etcd")
	t.Setenv("ETCDSCOPE_TRUSTED_PROXY", "10.0.0.0/8")
	o, err := parseServeOptions([]string{"--trusted-proxy", "127.0.0.1, ::1"}, Streams{})
	if err != nil {
		t.Fatal(err)
	}
	if o.publicURL.String() != "https://example.com/etcd/" || fmt.Sprint(o.proxies) != "[127.0.0.1/32 ::1/128]" ||
		o.database != filepath.Join(home, "etcdscope", "etcdscope.db") {
		t.Errorf("got %+v", o)
	}
}

func TestDefaultIsLoopback(t *testing.T) {
	l, err := listen(&serveOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()
	if !l.Addr().(*net.TCPAddr).IP.IsLoopback() {
		t.Errorf("listening on %s", l.Addr())
	}
}

func TestClassroomAddress(t *testing.T) {
	lan := rankAddresses([]interfaceAddress{
		{"lo", net.ParseIP("127.0.0.1")}, {"docker0", net.ParseIP("172.17.0.1")}, {"en5", net.ParseIP("169.254.3.4")},
		{"wlan0", net.ParseIP("fd00::1")}, {"wlan0", net.ParseIP("192.168.1.20")},
	})
	everywhere := &net.TCPAddr{IP: net.IPv6unspecified, Port: 8080}
	at, err := locate(&serveOptions{classroom: true}, everywhere, lan)
	if err != nil || at.public.String() != "http://192.168.1.20:8080/" {
		t.Fatalf("links lead to %v: %v", at.public, err)
	}
	var out bytes.Buffer
	welcome{at: at}.print(&out)
	for _, want := range []string{"is at http://192.168.1.20:8080/", "Anyone who can reach", "not encrypted",
		"--public-url http://172.17.0.1:8080/"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is missing from:\n%s", want, &out)
		}
	}
	if _, err := locate(&serveOptions{classroom: true}, everywhere, nil); err == nil {
		t.Error("a classroom started without a network")
	}
}
