//go:build runbook && linux

package runbook

import (
	"context"
	"fmt"
	"net"
	"os"
	"runtime"
	"sync"
	"syscall"
	"testing"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sys/unix"
	"google.golang.org/grpc"

	"github.com/etcdscope/etcdscope/internal/testkit/faults"
)

// realTarget is real members, each in its own network namespace.
type realTarget struct {
	t       *testing.T
	cluster *realCluster
	flags   []string
}

func startRealTarget(t *testing.T, version string, round faults.Round) faultTarget {
	r := &realTarget{t: t, cluster: newRealCluster(t, version)}
	r.flags = []string{"--max-learners=4", fmt.Sprint("--strict-reconfig-check=", round.Strict())}
	r.cluster.hub.do(t, "ip address add 10.0.0.1/24 dev bridge0")
	for _, h := range hosts {
		r.cluster.start(h, r.flags...)
	}
	t.Cleanup(func() {
		for _, h := range hosts {
			r.cluster.signal(h, "KILL")
		}
	})
	return r
}

func (r *realTarget) name(h host) string { return h.name() }

func (r *realTarget) address(h host) clientv3.Config {
	pki := r.cluster.hub.file("/etc/kubernetes/pki/etcd/")
	files := transport.TLSInfo{CertFile: pki + "server.crt", KeyFile: pki + "server.key", TrustedCAFile: pki + "ca.crt"}
	tls, err := files.ClientConfig()
	must(r.t, err)
	return clientv3.Config{
		Endpoints:   []string{"https://" + h.address() + ":2379"},
		TLS:         tls,
		DialOptions: []grpc.DialOption{grpc.WithContextDialer(r.cluster.hub.dial)},
	}
}

// dial connects from inside a host's network.
func (n *namespaces) dial(ctx context.Context, address string) (conn net.Conn, err error) {
	network, err := os.Open(fmt.Sprintf("/proc/%d/ns/net", n.pid))
	if err != nil {
		return nil, err
	}
	defer func() { _ = network.Close() }()

	var dialing sync.WaitGroup
	dialing.Go(func() {
		runtime.LockOSThread() // It stays locked, so that the thread ends with the goroutine.
		err = unix.Setns(int(network.Fd()), unix.CLONE_NEWNET)
		if err == nil {
			conn, err = new(net.Dialer).DialContext(ctx, "tcp", address)
		}
	})
	dialing.Wait()
	return conn, err
}

// dropRules has the nftables matches of each network fault. A bare acknowledgment has no PSH and at most 80 bytes.
var dropRules = map[faults.Action][]string{
	faults.Isolate:     {"ip saddr %s", "ip daddr %s"},
	faults.Mute:        {"ip saddr %s ip length > 80", "ip saddr %s tcp flags psh"},
	faults.Deafen:      {"ip daddr %s ip length > 80", "ip daddr %s tcp flags psh"},
	faults.DropPackets: {"ip saddr %s"},
}

func (r *realTarget) inject(fault faults.Fault, roles []host) {
	for _, victim := range fault.Victims {
		h := roles[victim]
		switch fault.Action {
		case faults.Kill:
			r.cluster.signal(h, "KILL")
		case faults.Stop:
			r.cluster.signal(h, "TERM")
		case faults.Pause:
			r.cluster.machines[h].do(r.t, "pkill -STOP -x etcd")
		default:
			// The clients are on the switch itself, so their packets are not forwarded.
			rules := "add table bridge fault; add chain bridge fault cut { type filter hook forward priority 0; }"
			for _, match := range dropRules[fault.Action] {
				rules += "; add rule bridge fault cut " + fmt.Sprintf(match, h.address()) + " drop"
			}
			r.cluster.hub.do(r.t, "nft '%s'", rules)
		}
	}
}

func (r *realTarget) repair(fault faults.Fault, roles []host) {
	for _, victim := range fault.Victims {
		h := roles[victim]
		switch fault.Action {
		case faults.Kill, faults.Stop:
			r.cluster.start(h, r.flags...)
		case faults.Pause:
			// nsenter has stopped together with its child, and resumes it.
			must(r.t, r.cluster.running[h].Process.Signal(syscall.SIGCONT))
		default:
			r.cluster.hub.do(r.t, "nft delete table bridge fault")
		}
	}
}
