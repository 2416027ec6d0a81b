package etcdconf

import (
	"strings"
	"testing"
)

func TestVersion(t *testing.T) {
	pod := func(tag, flag string) string {
		return "apiVersion: v1\nspec:\n  containers:\n  - name: etcd\n    image: registry.k8s.io/etcd:" + tag +
			"\n    command: [etcd, --snapshot-count=5," + flag + "]\n"
	}
	const base, old = "config preset=etcd members=1 ", "--experimental-corrupt-check-time=1m"
	for text, want := range map[string]string{
		"etcd --snapshot-count=5 # not etcd:3.7.5":                   base + "snapshot-count=5",
		"docker run quay.io/coreos/etcd:v3.7.1 etcd --pre-vote=true": base + "pre-vote=true version=3.7",
		"image: bitnami/etcd:3.7\nETCD_MAX_LEARNERS=2\nETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME=1m": base +
			"max-learners=2 version=3.7",
		pod("3.5.9-0", old): base + "corrupt-check-time=1m snapshot-count=5 version=3.6",
		pod("3.10.0-0", ""): base + "snapshot-count=5 version=3.7",
		pod("3.7.5-0", "") + "---\n" + pod("3.6.4-0", ""): "config preset=etcd members=2 snapshot-count=5 version=3.6",
		pod("3.7.5-0", "--feature-gates=PriorityRequest=true"): base +
			"feature-gates=PriorityRequest=true snapshot-count=5 version=3.7",
		pod("3.7.5-0", old): "flag provided but not defined: -experimental-corrupt-check-time",
	} {
		imp, err := Read(text)
		if err == nil && imp.Line() != want || err != nil && !strings.HasSuffix(err.Error(), want) {
			t.Errorf("%s\ngot %s, %v\nwant %s", text, imp.Line(), err, want)
		}
	}
}
