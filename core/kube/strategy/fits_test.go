package strategy_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

func TestOnlyAnObjectCanBeCreated(t *testing.T) {
	_, status := strategy.Create(strategy.Target{Resource: kubeapi.ConfigMaps, Namespace: "default"}, json.Array())
	if status == nil || status.Code != 400 {
		t.Errorf("got %+v, want a bad request", status)
	}
}
