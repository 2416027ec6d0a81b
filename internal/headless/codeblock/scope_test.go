package codeblock

import (
	"strings"
	"testing"
)

func TestFollowFindsTheProgram(t *testing.T) {
	for script, want := range map[string]string{
		"sudo A=1 /opt/bin/etcdctl get a":                                 "/opt/bin/etcdctl get a",
		"E='etcdctl --user u'\n$E put a \"$E\"":                           "etcdctl --user u put a etcdctl --user u",
		"alias e='kubectl exec etcd-a -- etcdctl'\ne watch a":             "etcdctl watch a",
		"docker exec etcd sh -c 'etcdctl get a | head'":                   "etcdctl get a; head",
		"ssh -i key root@a sudo systemctl stop etcd":                      "systemctl stop etcd",
		"cat <<EOF | sudo tee /etc/env\nK=a\nEOF\n. /etc/env\necho $K $L": "echo a $L",
		"K=$(date)\necho $K":                                              "echo $K",
		"etcdctl put <my key> http://<ip>:2379 > out":                     "etcdctl put <my key> http://<ip>:2379",
		"alias a=b b=a\na":                                                "a",
	} {
		var scope Scope
		var got []string
		for _, c := range Commands(script) {
			got = nil
			for _, call := range scope.Follow(c.Syntax) {
				got = append(got, call.Join())
			}
		}
		if strings.Join(got, "; ") != want {
			t.Errorf("%q: got %q, want %q", script, got, want)
		}
	}
}

func TestACopyOfAScopeIsIndependent(t *testing.T) {
	var scope Scope
	scope.Follow(Parse("A=1"))
	copied := scope
	copied.Follow(Parse("B=2; unset A"))
	if !scope.IsSet("A") || scope.IsSet("B") || copied.IsSet("A") {
		t.Errorf("the original has %v, and the copy %v", scope.Names(), copied.Names())
	}
}
