package sequence

import (
	"fmt"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func TestComparedLanesHaveTheRolesThatTheyStartWith(t *testing.T) {
	d := &wire.Diagram{Now: 1000, Hop: 100, Lanes: []wire.Lane{
		{Name: "n1", States: []wire.LaneState{{Role: wire.RoleLeader}, {From: 5000, Role: wire.RoleFollower}}}}}
	p, _ := Pair(d, d, 600, 6000)
	if drawn := fmt.Sprint(p.Shapes); !strings.Contains(drawn, "n1 · leader") {
		t.Error(drawn)
	}
}
