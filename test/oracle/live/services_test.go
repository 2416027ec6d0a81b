package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	electionpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	lockpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding/gzip"
	"google.golang.org/grpc/status"

	"github.com/etcdscope/etcdscope/test/oracle/await"
)

// grant returns leases with the IDs 1 to count, so that both sides have the same keys.
func (r *trial) grant(count int) {
	for id := 1; id <= count; id++ {
		r.post("lease/grant", fmt.Sprintf(`{"ID":%d,"TTL":600}`, id))
	}
}

// post sends a request to n1's gateway, and returns the status and the body.
func (r *trial) post(path, body string) (int, string) {
	request := must(http.NewRequestWithContext(r.ctx, "POST", r.endpoints[0]+"/v3/"+path, strings.NewReader(body)))
	response := must(http.DefaultClient.Do(request))
	defer func() { _ = response.Body.Close() }()
	return response.StatusCode, string(must(io.ReadAll(response.Body)))
}

// awaitWatchers waits until a member has so many watchers, which is when as many contenders are waiting there.
func (r *trial) awaitWatchers(member, count int) {
	want := fmt.Sprintf("\netcd_debugging_mvcc_watcher_total %d\n", count)
	check(r.t, await.Until(want, func() bool {
		response := must(http.Get(r.endpoints[member-1] + "/metrics"))
		defer func() { _ = response.Body.Close() }()
		return strings.Contains(string(must(io.ReadAll(response.Body))), want)
	}))
}

func TestLockService(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect(1)
		r.grant(5)
		lock := func(ctx context.Context, member int, lease int64) <-chan error {
			service := lockpb.NewLockClient(r.connect(member).ActiveConnection())
			return later(func() error {
				request := &lockpb.LockRequest{Name: []byte("job"), Lease: lease}
				response, err := service.Lock(ctx, request, grpc.UseCompressor(gzip.Name), grpc.WaitForReady(true))
				if err != nil {
					return err
				}
				return fmt.Errorf("got %s at %d", response.Key, response.Header.Revision)
			})
		}

		r.note("unknown lease:", <-lock(r.ctx, 1, 99))
		r.note("first:", <-lock(r.ctx, 1, 1))
		r.note("again:", <-lock(r.ctx, 2, 1))
		revoked := lock(r.ctx, 2, 2)
		r.awaitWatchers(2, 1)
		third := lock(r.ctx, 2, 3)
		r.awaitWatchers(2, 2)

		impatient, cancel := context.WithCancel(r.ctx)
		canceled := lock(impatient, 1, 4)
		r.awaitWatchers(1, 1)
		cancel()
		r.note("gives up:", <-canceled)
		r.awaitKeys(c, "job", 3)

		must(c.Revoke(r.ctx, 2))
		unlock := &lockpb.UnlockRequest{Key: []byte("job/1")}
		r.note("unlock:", must(lockpb.NewLockClient(c.ActiveConnection()).Unlock(r.ctx, unlock)).Header.Revision)
		r.note("revoked while waiting:", <-revoked)
		r.note("third:", <-third)

		crashed := lock(r.ctx, 3, 5)
		r.awaitWatchers(3, 1)
		r.crash(3)
		r.note("its member crashes:", status.Code(<-crashed))
		r.awaitRead(c)
		r.note("and its key stays:", must(c.Get(r.ctx, "job/5")).Count)

		code, body := r.post("lock/lock", `{"name":"b3RoZXI="}`)
		r.note("without a lease:", code, strings.Contains(body, `"key":"b3RoZXIv`))
		key := must(c.Get(r.ctx, "other/", clientv3.WithPrefix())).Kvs[0]
		r.note("it is given one:", must(c.TimeToLive(r.ctx, clientv3.LeaseID(key.Lease))).GrantedTTL)
		code, body = r.post("lock/lock", `{"name":"b3RoZXI=","lease":99}`)
		r.note(code, strings.ReplaceAll(body, ", ", ",")) // protojson adds spaces at random.
	}, "session is expired", "third: got job/3", "its key stays: 1", "it is given one: 60")
}

func TestElectionService(t *testing.T) {
	compare(t, func(r *trial) {
		c := r.connect(1)
		r.grant(4)
		service := electionpb.NewElectionClient(c.ActiveConnection())
		name := []byte("primary")
		var leader *electionpb.LeaderKey
		campaign := func(ctx context.Context, lease int64, value string) <-chan error {
			return later(func() error {
				response, err := service.Campaign(ctx, &electionpb.CampaignRequest{Name: name, Lease: lease, Value: []byte(value)})
				if err != nil {
					return err
				}
				leader = response.Leader
				return fmt.Errorf("%s %s %d %d at %d", leader.Name, leader.Key, leader.Rev, leader.Lease, response.Header.Revision)
			})
		}
		proclaim := func(as *electionpb.LeaderKey, value string) error {
			_, err := service.Proclaim(r.ctx, &electionpb.ProclaimRequest{Leader: as, Value: []byte(value)})
			return err
		}
		observer := must(electionpb.NewElectionClient(r.connect(2).ActiveConnection()).
			Observe(r.ctx, &electionpb.LeaderRequest{Name: name}, grpc.WaitForReady(true)))
		observe := func() {
			seen := must(observer.Recv())
			r.note("observed:", string(seen.Kv.Key), string(seen.Kv.Value), seen.Kv.ModRevision, seen.Header.Revision)
		}

		_, err := service.Leader(r.ctx, &electionpb.LeaderRequest{Name: name})
		r.note("nobody:", err)
		r.awaitWatchers(2, 1)
		r.note("first:", <-campaign(r.ctx, 1, "a"))
		observe()
		r.note("with another value:", <-campaign(r.ctx, 1, "b"))
		observe()
		first := leader
		r.note("proclaim:", proclaim(first, "c"), proclaim(nil, "c"))
		observe()

		impatient, cancel := context.WithCancel(r.ctx)
		canceled := campaign(impatient, 2, "d")
		r.awaitWatchers(1, 1)
		cancel()
		r.note("gives up:", <-canceled)
		r.awaitKeys(c, "primary", 1)
		r.awaitWatchers(1, 0)

		second := campaign(r.ctx, 3, "e")
		r.awaitWatchers(1, 1)
		must(service.Resign(r.ctx, &electionpb.ResignRequest{Leader: first}))
		r.note("second:", <-second)
		observe()
		r.note("deposed:", proclaim(first, "f"))
		r.note("leader:", string(must(service.Leader(r.ctx, &electionpb.LeaderRequest{Name: name})).Kv.Value))

		r.awaitWatchers(1, 0)
		revoked := campaign(r.ctx, 4, "g")
		r.awaitWatchers(1, 1)
		must(c.Revoke(r.ctx, 4))
		must(c.Revoke(r.ctx, 3))
		r.note("wins without a key:", <-revoked)

		r.crash(2)
		_, err = observer.Recv()
		r.note("the observer's member crashes:", status.Code(err), errors.Is(err, io.EOF))
	}, "election: no leader", "election: not leader", "wins without a key: primary primary/4")
}
