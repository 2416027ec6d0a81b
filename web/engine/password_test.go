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
