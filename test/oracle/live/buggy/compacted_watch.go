// compacted-watch: a proxy keeps a copy of its routes, and resumes its watch from the last revision that it saw. If
// that revision is compacted while the proxy is disconnected, etcd cancels the watch. The faulty version sees that
// resuming is pointless and gives up, so its routes never change again. The corrected version lists them again and
// watches from there.
//
// Report: https://github.com/ligato/cn-infra/pull/265

package main

import (
	"context"
	"errors"
	"log"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

func compactedWatch(ctx context.Context, fixed bool) {
	routes := &cache{client: connect(firstMachine), prefix: "/routes/"}
	go publish(ctx, connect(secondMachine), routes.prefix)

	routes.load(ctx)
	for ctx.Err() == nil {
		err := routes.follow(clientv3.WithRequireLeader(ctx), routes.revision+1)
		log.Printf("the watch ended after revision %d: %v", routes.revision, err)
		if errors.Is(err, rpctypes.ErrCompacted) {
			if !fixed {
				return // The bug: nothing opens another watch.
			}
			routes.load(ctx)
		}
		sleep(ctx, retryDelay)
	}
}
