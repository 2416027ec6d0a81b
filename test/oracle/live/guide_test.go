//go:build programs && linux

package live

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/naming/endpoints"

	"github.com/etcdscope/etcdscope/internal/testkit/guidesamples"
)

// sampleChecks says, for each Go sample of the guide, what its chapter promises.
var sampleChecks = map[string]struct {
	chaosFor string // long enough for an outage that outlasts its leases
	recovery string // what it prints once it has had to recover
	frozen   func(r *trial, program string, freeze func())
}{
	"10-service-discovery-1": {"150s", "no longer being renewed", instancesStayRegistered},
}

func TestGuideSamples(t *testing.T) {
	repository := os.DirFS(must(Root()))
	for _, sample := range must(guidesamples.Find(repository, "en")) {
		checks, isKnown := sampleChecks[sample.Name]
		if !isKnown {
			t.Errorf("%s is not in sampleChecks", sample.Name)
			continue
		}
		source, err := sample.Program(repository)
		check(t, err)
		program := compile(t, source)

		t.Run(sample.Name+"/chaos", func(t *testing.T) {
			t.Parallel()
			hasRecovered := false
			for _, o := range tenRuns(t, checks.chaosFor, program) {
				hasRecovered = hasRecovered || strings.Contains(string(o.output), checks.recovery)
				if o.Failed {
					t.Errorf("the sample is flagged:\n%s", o.output)
				}
			}
			if !hasRecovered {
				t.Error("no fault was bad enough to test the sample's recovery")
			}
		})
		for _, role := range []string{"follower", "leader"} {
			t.Run(sample.Name+"/frozen-"+role, func(t *testing.T) {
				t.Parallel()
				withFrozenMember(t, role, func(r *trial, freeze func()) { checks.frozen(r, program, freeze) })
			})
		}
	}
}

// withFrozenMember runs a scenario on real members. A member that it freezes keeps its connections open and answers
// nothing, unlike one that has crashed. The trial's endpoints are then those of the other members.
func withFrozenMember(t *testing.T, role string, scenario func(r *trial, freeze func())) {
	cluster := must(StartReal(etcd()))
	t.Cleanup(func() { check(t, cluster.Stop()) })
	r := &trial{endpoints: cluster.Endpoints}
	var frozen int
	r.run(t, func(r *trial) {
		scenario(r, func() {
			frozen = r.leader() - 1
			if role == "follower" {
				frozen = (frozen + 1) % members
			}
			check(t, syscall.Kill(cluster.PIDs()[frozen], syscall.SIGSTOP))
			r.endpoints = []string{cluster.Endpoints[(frozen+1)%members], cluster.Endpoints[(frozen+2)%members]}
		})
	})

	// The kernel resumes stopped processes if the shell that started the test exits.
	status := must(os.ReadFile(fmt.Sprintf("/proc/%d/status", cluster.PIDs()[frozen])))
	if !strings.Contains(string(status), "(stopped)") {
		t.Error("the member did not stay frozen")
	}
}

// startSample runs a sample's program against the trial's members, and returns it with the path of its log.
func (r *trial) startSample(program string, args ...string) (run *exec.Cmd, log string) {
	run = exec.Command(program, args...)
	run.Env = append(os.Environ(), "ETCDCTL_ENDPOINTS="+strings.Join(r.endpoints, ","))
	return run, background(r.t, run)
}

var renewalStreams = regexp.MustCompile(`grpc_server_started_total\{grpc_method="LeaseKeepAlive".*\} [1-9]`)

func hasRenewals(member string) bool {
	response := must(http.Get(member + "/metrics"))
	defer func() { _ = response.Body.Close() }()
	return renewalStreams.Match(must(io.ReadAll(response.Body)))
}

func instancesStayRegistered(r *trial, program string, freeze func()) {
	const service = "/services/payments"
	const instances = 36
	run, _ := r.startSample(program, fmt.Sprint("-instances=", instances))
	r.awaitKeys(r.connect(), service+"/", instances)
	for _, member := range r.endpoints {
		if !hasRenewals(member) {
			r.t.Fatalf("no instance renews its lease through %s, so freezing it would prove nothing", member)
		}
	}

	freeze()
	c := r.connect()
	r.awaitRead(c)
	key := must(c.Get(r.ctx, service+"/", clientv3.WithPrefix())).Kvs[0]
	ttl := must(c.TimeToLive(r.ctx, clientv3.LeaseID(key.Lease))).GrantedTTL

	// By the time that this lease expires, so have those of any instances that are stuck.
	marker := must(c.Grant(r.ctx, 2*ttl+30))
	must(c.Put(r.ctx, "/marker", "", clientv3.WithLease(marker.ID)))
	r.awaitKeys(c, "/marker", 0)
	resolver := must(endpoints.NewManager(c, service))
	if found := must(resolver.List(r.ctx)); len(found) != instances {
		keys := must(c.Get(r.ctx, service+"/", clientv3.WithPrefix())).Count
		r.t.Fatalf("of %d instances, %d are registered and etcd's resolver finds %d", instances, keys, len(found))
	}

	check(r.t, run.Process.Signal(syscall.SIGTERM))
	check(r.t, run.Wait())
	if left := must(c.Get(r.ctx, service+"/", clientv3.WithPrefix())).Count; left > 0 {
		r.t.Errorf("%d instances are still registered after a clean shutdown", left)
	}
}

// The chapter promises that watchers never see the instance leave.
func TestGuideSampleMovesItsKeyToANewLeaseAfterAnOutage(t *testing.T) {
	t.Parallel()
	const name, prefix = "10-service-discovery-1", "/services/"
	repository := os.DirFS(must(Root()))
	samples := must(guidesamples.Find(repository, "en"))
	sample := samples[slices.IndexFunc(samples, func(s guidesamples.Sample) bool { return s.Name == name })]
	program := compile(t, must(sample.Program(repository)))

	compare(t, func(r *trial) {
		c := r.connect(1)
		_, log := r.startSample(program)
		r.awaitKeys(c, prefix, 1)
		first := must(c.Get(r.ctx, prefix, clientv3.WithPrefix())).Kvs[0]

		r.crash(2)
		r.crash(3)
		eventually(t, "the client gives up its lease", func() bool {
			return strings.Contains(string(must(os.ReadFile(log))), sampleChecks[name].recovery)
		})
		r.restart(2)
		r.awaitRead(c)
		changes := c.Watch(r.ctx, string(first.Key), clientv3.WithRev(first.ModRevision+1))
		next := (<-changes).Events[0]
		r.note(next.Type, "with a new lease:", next.Kv.Lease != first.Lease)
	}, "PUT with a new lease: true")
}
