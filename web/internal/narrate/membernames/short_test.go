package membernames

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

func TestNamesAtEveryLength(t *testing.T) {
	for _, list := range []string{
		"ip-10-0-1-12,ip-10-0-1-13,ip-10-0-2-112",
		"control-plane-100,control-plane-200,control-plane-3000",
		"etcd-frankfurt,etcd-frankfurt-b,etcd-paris",
		"ash,birch,chestnut",
	} {
		names := New(strings.Split(list, ","))
		for length := 12; length >= shortest; length-- {
			golden.Record(t, length, names.shortened(length))
		}
	}
}
