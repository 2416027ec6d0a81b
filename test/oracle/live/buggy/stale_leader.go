// stale-leader: two schedulers elect a leader, which assigns shards in rounds and checks its session before each round.
// If the session expires during a round, the other scheduler takes over. The faulty version finishes the round anyway,
// and overwrites its successor's assignments. The corrected version makes each write conditional on its election key,
// so etcd rejects the writes of a former leader.
//
// Report: https://github.com/pingcap/tiflow/issues/3727

package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
	"google.golang.org/grpc"
)

const shards = 20

func staleLeader(ctx context.Context, fixed bool) {
	go schedule(ctx, connect(firstMachine), "scheduler-1", fixed)
	sleep(ctx, time.Second) // The standby starts later, so that the first machine is normally the first leader.
	schedule(ctx, connect(secondMachine), "scheduler-2", fixed)
}

// schedule runs one scheduler, which joins the election again whenever it loses its session.
func schedule(ctx context.Context, client *clientv3.Client, name string, fixed bool) {
	client.KV = clientv3.NewKVFromKVClient(timeoutKV{clientv3.RetryKVClient(client)}, client)
	for ctx.Err() == nil {
		err := campaignAndLead(ctx, client, name, fixed)
		log.Printf("%s left the election: %v", name, err)
		sleep(ctx, retryDelay)
	}
}

// campaignAndLead takes part in the election for the length of one session, and returns the reason that it stopped.
func campaignAndLead(ctx context.Context, client *clientv3.Client, name string, fixed bool) error {
	session, err := newSession(ctx, client)
	if err != nil {
		return err
	}
	defer func() {
		_ = session.Close() // If the lease cannot be revoked, it expires.
	}()

	// Campaign waits on a watch, and does not notice on its own that the session has ended.
	election := concurrency.NewElection(session, "/scheduler/leader")
	if err := election.Campaign(clientv3.WithRequireLeader(session.Ctx()), name); err != nil {
		return err
	}
	log.Printf("%s is the leader", name)

	var guard []clientv3.Cmp // The bug: with no guard, a write succeeds whoever the leader is.
	if fixed {
		guard = append(guard, clientv3.Compare(clientv3.CreateRevision(election.Key()), "=", election.Rev()))
	}
	for round := 1; session.Ctx().Err() == nil; round++ {
		plan := fmt.Sprintf("round %d of %s", round, name)
		if err := assignShards(ctx, client, plan, guard); err != nil {
			return err
		}
	}
	return errors.New("the session has ended")
}

// assignShards writes one round of assignments.
func assignShards(ctx context.Context, client *clientv3.Client, plan string, guard []clientv3.Cmp) error {
	for shard := range shards {
		key := fmt.Sprintf("/assignments/shard-%d", shard)
		var result *clientv3.TxnResponse
		answered := retry(ctx, "write "+key, func(ctx context.Context) error {
			var err error
			result, err = client.Txn(ctx).If(guard...).Then(clientv3.OpPut(key, plan)).Commit()
			return err
		})
		if !answered {
			return ctx.Err()
		}
		if !result.Succeeded {
			return errors.New("its election key is gone")
		}
		sleep(ctx, 250*time.Millisecond)
	}
	return nil
}

// timeoutKV adds a timeout to the requests that Campaign sends. Campaign's own context cannot have one, because it also
// covers the wait for leadership, so a lost response would otherwise block it forever.
type timeoutKV struct {
	etcdserverpb.KVClient
}

func (kv timeoutKV) Range(
	ctx context.Context, request *etcdserverpb.RangeRequest, options ...grpc.CallOption,
) (*etcdserverpb.RangeResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return kv.KVClient.Range(ctx, request, options...)
}

func (kv timeoutKV) Txn(
	ctx context.Context, request *etcdserverpb.TxnRequest, options ...grpc.CallOption,
) (*etcdserverpb.TxnResponse, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	return kv.KVClient.Txn(ctx, request, options...)
}
