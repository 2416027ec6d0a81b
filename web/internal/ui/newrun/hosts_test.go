package newrun

import (
	"strings"
	"testing"
)

func TestAStartingPointKeepsOnlyItsOwnSettings(t *testing.T) {
	for chosen, want := range map[string]string{
		"members=5 nodes=3 seed=2":             "members=5 seed=2",
		"hosts=empty members=5 nodes=3 seed=2": "hosts=empty seed=2 preset=etcd",
		"hosts=kubeadm members=5 nodes=3":      "hosts=kubeadm preset=etcd members=3",
		"hosts=kubeadm version=3.7 nodes=1":    "hosts=kubeadm version=3.7 preset=etcd members=1 n1.name=controlplane",
	} {
		if got := strings.Join(forHosts(strings.Fields(chosen)), " "); got != want {
			t.Errorf("%s: got %s, want %s", chosen, got, want)
		}
	}
}
