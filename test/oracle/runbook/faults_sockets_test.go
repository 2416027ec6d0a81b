//go:build runbook && linux

package runbook

import (
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/faults"
	"github.com/etcdscope/etcdscope/test/oracle/live"
)

// simulatedTarget is `etcdscope cluster`.
type simulatedTarget struct {
	t       *testing.T
	cluster *live.Simulated
}

func startSimulatedTarget(t *testing.T, version string, round faults.Round) faultTarget {
	// A repeated run gets other election timeouts, as on real members.
	seed := 1 + rand.IntN(1000)
	t.Log("the seed is", seed)
	cluster, err := live.StartSimulated(filepath.Join(programs("etcdscope"), "etcdscope"),
		"version="+version, fmt.Sprint("seed=", seed),
		"max-learners=4", fmt.Sprint("strict-reconfig-check=", round.Strict()))
	must(t, err)
	t.Cleanup(func() { must(t, cluster.Stop()) })
	return &simulatedTarget{t, cluster}
}

func (s *simulatedTarget) name(h host) string { return sim.Member(int(h)).String() }

func (s *simulatedTarget) address(h host) clientv3.Config {
	return clientv3.Config{Endpoints: []string{s.cluster.Endpoints[h-1]}}
}

func (s *simulatedTarget) inject(fault faults.Fault, roles []host) {
	commands := fault.Injection(simulatedHosts(roles))
	if fault.Action == faults.Stop {
		commands = append(commands, fmt.Sprintf("run until %s.up == false within 1m", s.name(roles[fault.Victims[0]])))
	}
	s.do(commands)
}

func (s *simulatedTarget) repair(fault faults.Fault, roles []host) {
	s.do(fault.Repair(simulatedHosts(roles)))
}

func (s *simulatedTarget) do(commands []string) {
	_, err := s.cluster.Do(strings.Join(commands, "\n"))
	must(s.t, err)
}

func simulatedHosts(list []host) (members []sim.Host) {
	for _, h := range list {
		members = append(members, sim.Member(int(h)))
	}
	return members
}
