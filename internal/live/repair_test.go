package live

import (
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/repair"
)

func TestRepairEndsFaultsAndSucceedsWithoutAny(t *testing.T) {
	for _, fault := range []string{
		"repair",
		"crash n3\npause n1\ndisk n2 stall\nsplit c1 | n1,n2,n3\nlatency all 1s",
		"pause n3\nstop n3",
		"stop n1", // It is still shutting down.
	} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			c := start(t)
			c.do(fault + "\nrepair # twice\nrepair")
			c.await(func(w *world.World) bool { return repair.Stopping(w) == 0 })
			c.do("run until n1.up and n2.up and n3.up within 1m\nrun until leader within 1m")
			check(t, c.Cluster.Inspect(func(w *world.World) {
				if left := repair.Commands(w); left != nil {
					t.Errorf("these are left to do: %v", left)
				}
			}))
		})
	}
}

func TestAProgramThatIsCutOffFromTheStartMeetsTheFault(t *testing.T) {
	c := start(t)
	c.do("crash n1")
	c.do("split c1 | n1,n2,n3") // This opens the port again, but not its gate.
	conn := must(net.Dial("tcp", c.address(1, 1)))
	defer func() { _ = conn.Close() }()
	for !c.Cluster.Exposure().Connected {
		time.Sleep(time.Millisecond)
	}

	if seen := c.Cluster.Exposure(); !seen.Exposed {
		t.Errorf("%+v", seen)
	}
}

func TestHelpOverHTTP(t *testing.T) {
	c := start(t)
	for body, want := range map[string]string{"help\r\n": "crash leader", "help lease": "lease grant SECONDS",
		"help repair": "Repair all"} {
		if got := c.do(body); !strings.Contains(got, want) {
			t.Errorf("%q: want %q in:\n%s", body, want, got)
		}
	}
	if code, text := request(t, http.MethodPost, c.ControlURL(), "help crsh"); code != http.StatusBadRequest {
		t.Errorf("%d %s", code, text)
	}
}
