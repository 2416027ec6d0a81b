// partitioned-watch: a service keeps a copy of its rate limits. A member that is partitioned from the others still
// answers pings and keeps its watches open, but it has no new events to send. The faulty version stays on that member
// with old limits for as long as the partition lasts. The corrected version uses WithRequireLeader, so the member ends
// the watch and the service moves to another one.
//
// The watcher and the writer share one client, as they would in a program that knows nothing about etcdscope.
//
// Report: https://github.com/cilium/cilium/pull/23590

package main

import (
	"context"
	"log"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func partitionedWatch(ctx context.Context, fixed bool) {
	client := connect(firstMachine)
	limits := &cache{client: client, prefix: "/limits/"}
	go publish(ctx, client, limits.prefix)

	watchCtx := ctx // The bug: this watch does not require its member to have a leader.
	if fixed {
		watchCtx = clientv3.WithRequireLeader(ctx)
	}
	for limits.load(ctx) {
		err := limits.follow(watchCtx, limits.revision+1)
		log.Printf("the watch ended after revision %d: %v", limits.revision, err)
		sleep(ctx, retryDelay)
	}
}
