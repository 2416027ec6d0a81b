package world_test

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

// writesAtLeader returns how many writes a leader of so many members takes a second from a thousand clients, once all
// are at it.
func writesAtLeader(t *testing.T, members int) int {
	t.Helper()
	list, err := script.ParseScript(fmt.Sprintf(`config members=%d clients=1 preset=etcd seed=5
timeout n1
run until leader == n1 within 5s
run 500ms
load --clients 1000 --val-size 256 --endpoint n1
run 200ms
run 200ms`, members))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(list, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	last := len(list) - 1
	before := r.Continue(list[:last]).World.Observer().History().Len()
	return 5 * (r.Continue(list[last:]).World.Observer().History().Len() - before)
}

// TestFollowersCost holds the writes that a leader takes to what was measured of real ones: 44,341 a second in a group
// of three (etcd.io, performance: a thousand clients, 256 bytes), and 8 % more processor time for a write in a group of
// five, 18 % more in one of seven (test/oracle/cost). The costs of core/world are fitted to these figures; what they
// come to with the queues, disks and links of a run is what is tested.
func TestFollowersCost(t *testing.T) {
	const slack = 5 // %
	three := writesAtLeader(t, 3)
	if share := 100 * three / 44_341; share < 100-slack || share > 100+slack {
		t.Errorf("%d writes/s, which is %d %% of etcd's", three, share)
	}
	for _, c := range []struct{ members, more int }{{5, 8}, {7, 18}} {
		share, want := 100*writesAtLeader(t, c.members)/three, 100*100/(100+c.more)
		if share < want-slack || share > want+slack {
			t.Errorf("%d members: %d %% of the writes with three, want %d %%", c.members, share, want)
		}
	}
}
