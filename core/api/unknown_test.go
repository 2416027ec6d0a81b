package api_test

import (
	"errors"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
)

func TestDecodeRefusesAnUnknownCall(t *testing.T) {
	emptyField15 := []byte{15<<3 | 2, 0}
	if _, _, err := api.Decode(emptyField15); !errors.Is(err, api.ErrWire) {
		t.Errorf("got %v", err)
	}
}
