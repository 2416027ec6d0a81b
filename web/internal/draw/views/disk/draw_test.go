package disk

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestFilesWithTheSameLabelHaveBarsOfTheSameLength(t *testing.T) {
	m := &Model{Files: []wire.Database{{Size: 2140e6, InUse: 1900e6}, {Size: 2070e6, InUse: 1900e6},
		{Size: 1000e6, InUse: 900e6}}}
	for member, want := range []int64{2140e6, 2140e6, 1000e6} {
		parts := m.usedAndFree(member)
		if len(parts) != 2 || parts[0].bytes+parts[1].bytes != want {
			t.Errorf("bar %d is %+v, want two parts that add up to %d", member, parts, want)
		}
	}
}
