// watch-gap: a load balancer keeps a copy of its backends, and opens a new watch whenever the old one ends, as it does
// when its member loses the leader or its revision is compacted. The faulty version opens that watch without a
// revision, so it never learns what changed in between. The corrected version lists the backends again and watches from
// the revision of that list.
//
// Report: https://github.com/sensu/sensu-go/issues/3101

package main

import (
	"context"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

func watchGap(ctx context.Context, fixed bool) {
	backends := &cache{client: connect(firstMachine), prefix: "/backends/"}
	go publish(ctx, connect(secondMachine), backends.prefix)

	backends.load(ctx)
	from := backends.revision + 1
	for ctx.Err() == nil {
		err := backends.follow(clientv3.WithRequireLeader(ctx), from)
		log.Printf("the watch ended after revision %d: %v", backends.revision, err)
		sleep(ctx, time.Second)
		if fixed {
			backends.load(ctx)
			from = backends.revision + 1
		} else {
			from = 0 // The bug: the new watch starts at the current revision.
		}
	}
}
