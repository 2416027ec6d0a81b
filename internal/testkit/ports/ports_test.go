//go:build !js

package ports

import (
	"net"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"testing"
)

// With 500 ports drawn at random from 10,000 or from the ephemeral range, a repeat is almost certain.
func TestAPortIsGivenOutOnce(t *testing.T) {
	seen := map[string]bool{}
	for i := range 500 {
		if i%100 == 0 {
			runtime.GC()
		}
		port := Port()
		if seen[port] {
			t.Fatalf("port %s was given out twice", port)
		}
		seen[port] = true
	}
}

func TestAnotherProcessCannotClaimAPort(t *testing.T) {
	const variable = "RESERVED_PORT"
	if port, err := strconv.Atoi(os.Getenv(variable)); err == nil {
		if claim(port) {
			t.Fatalf("claimed port %d, which the parent has reserved", port)
		}
		return
	}
	cmd := exec.Command(os.Args[0], "-test.run", "^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), variable+"="+Port())
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

func TestAServerCanListenAgainAfterARestart(t *testing.T) {
	address := Address()
	for range 2 {
		l, err := net.Listen("tcp", address)
		if err != nil {
			t.Fatal(err)
		}
		if err := l.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

func TestAPortInUseIsSkipped(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = l.Close() }()
	if port := l.Addr().(*net.TCPAddr).Port; claim(port) {
		t.Fatalf("claimed port %d, where a server is listening", port)
	}
}
