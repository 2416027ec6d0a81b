package engine

import (
	"strings"
	"testing"
)

func TestPasswordPrompts(t *testing.T) {
	for _, start := range []string{"config preset=etcd", "config hosts=empty\netcd &"} {
		lines := append(strings.Split(start, "\n"), "run 4s",
			"etcdctl user add root", "two words", "two words",
			"user add mina", "fern\nmoss",
			"etcdctl auth enable",
			"etcdctl --user root put image v1", "two words",
			"etcdctl --user root get image", "\x03", "etcdctl --user root get image", "crash n1")
		got := typeLines(t, lines...)
		for part, want := range map[string]int{"User root created": 1, "passwords are different": 1, "out OK": 1,
			"exit code 130": 1, "invalid user ID or password": 1, "Passwords are not secret": 1, "two words": 0} {
			if n := strings.Count(got, part); n != want {
				t.Errorf("%q appears %d times, want %d:\n%s", part, n, want, got)
			}
		}
	}
}

func TestADenialPointsToTheAccessViewOnce(t *testing.T) {
	got := typeLines(t, "user add root:tulip", "auth enable", "get image", "get image")
	if strings.Count(got, "user name is empty") < 2 || strings.Count(got, "The Access view") != 1 {
		t.Error(got)
	}
}

func TestCertificateToolsReportProgressWithoutAnError(t *testing.T) {
	got := typeLines(t, "config hosts=empty", "openssl req -new -newkey rsa:2048 -nodes -keyout k -subj /CN=a -out csr",
		"openssl x509 -req -in csr -signkey k -out crt", "openssl x509 -in missing")
	before, after, _ := strings.Cut(got, "in openssl x509 -in missing")
	if !strings.Contains(before, "out Certificate request self-signature ok") || strings.Contains(before, "\nerr ") ||
		!strings.Contains(after, "\nerr ") {
		t.Error(got)
	}
}
