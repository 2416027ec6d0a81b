package ctl

import (
	"bufio"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/test/oracle/live"
)

// TestLinesOverSockets gives TestLines' lines to the real etcdctl twice: at a real member, and at `etcdscope cluster`.
func TestLinesOverSockets(t *testing.T) {
	program, err := live.Build("etcdscope")
	if err != nil {
		t.Fatal(err)
	}
	tool := build(t, "etcdctl")
	judgeLines(t, tool, func(t *testing.T) lineTaker {
		cluster, err := live.StartSimulated(program, "members=1")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() {
			if err := cluster.Stop(); err != nil {
				t.Error(err)
			}
		})
		return &served{cluster: cluster, tool: tool}
	})
}

// served is a simulated member on a real port.
type served struct {
	side
	cluster *live.Simulated
	tool    string
}

func (s *served) names() *side { return &s.side }

func (s *served) take(t *testing.T, l typedLine) printed {
	address := strings.TrimPrefix(s.cluster.Endpoints[0], "http://")
	p := carry(t, s.tool, l.at(&s.side, address))
	p.stdout = strings.ReplaceAll(p.stdout, address, "n1:2379")
	p.stderr = strings.ReplaceAll(p.stderr, address, "n1:2379")
	return p
}

// lacks reports whether a line saves a snapshot, which answers Unimplemented.
func (s *served) lacks(r script.Reading) bool {
	c, _ := r.Command.(script.Call)
	_, saves := c.Call.(api.Snapshot)
	return saves && r.Refusal == nil
}

func (s *served) settle(t *testing.T) {
	if _, err := s.cluster.Do("run 200ms"); err != nil {
		t.Fatal(err)
	}
}

func (s *served) commitIndex(t *testing.T) uint64 {
	response, err := http.Get(s.cluster.Endpoints[0] + "/metrics")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	for lines := bufio.NewScanner(response.Body); lines.Scan(); {
		var index uint64
		if _, err := fmt.Sscanf(lines.Text(), "etcd_server_proposals_committed_total %d", &index); err == nil {
			return index
		}
	}
	t.Fatal("the metrics lack the commit index")
	return 0
}
