package cmdtext

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
)

func TestHasPassword(t *testing.T) {
	for line, want := range map[string]bool{
		"etcdctl user add mina:fern":                                true,
		"etcdctl user add 'mina lee:fern'":                          true,
		"echo fern | etcdctl user add mina --interactive=false":     true,
		"etcdctl user add mina --new-user-password fern":            true,
		"etcdctl user passwd mina":                                  true,
		"etcdctl --user=mina:fern get a":                            true,
		"etcdctl --user \"mina:two words\" get a":                   true,
		"etcdctl --user \\\n  mina:fern get a":                      true,
		"etcdctl --user mina --password fern get a":                 true,
		"LOGIN=mina:fern; etcdctl --user $LOGIN get a":              true,
		"export ETCDCTL_USER=mina:fern":                             true,
		"export ETCDCTL_PASSWORD=fern":                              true,
		`curl localhost:2379/v3/auth/authenticate -d '{"password"'`: true,
		"curl -u mina:fern localhost:2379/metrics":                  true,
		"curl http://mina:fern@localhost:2379/metrics":              true,
		"kubectl create secret generic db --from-literal=passwd=x":  true,
		"cat > a.key <<E\n-----BEGIN RSA PRIVATE KEY-----\nE":       true,

		"etcdctl user add mina --no-password":                                false,
		"etcdctl user add mina --no-password --endpoints 127.0.0.1:2379":     false,
		"etcdctl user list --endpoints https://127.0.0.1:2379":               false,
		"etcdctl --cacert ca.crt --cert a.crt --key a.key put /users/mina 1": false,
	} {
		stored := script.Shell{Text: line}.String()
		if HasPassword(line) != want || HasPassword(stored) != want {
			t.Errorf("want %v for %s", want, stored)
		}
	}
}
