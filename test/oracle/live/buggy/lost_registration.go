// lost-registration: a service announces its address under a lease, and a gateway looks it up. If the service cannot
// renew the lease for a whole TTL, the client stops renewing it and etcd deletes the key. The faulty version logs that
// and carries on, so the gateway never finds it again. The corrected version registers with a new lease.
//
// Report: https://github.com/kitex-contrib/registry-etcd/issues/11

package main

import (
	"context"
	"errors"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	servicePrefix  = "/services/payments/"
	serviceKey     = servicePrefix + "payments-1"
	serviceAddress = "payments-1:8080"
)

func lostRegistration(ctx context.Context, fixed bool) {
	go lookUpService(ctx, connect(secondMachine))

	client := connect(firstMachine)
	for sleep(ctx, retryDelay) {
		if err := stayRegistered(ctx, client); err != nil {
			log.Printf("cannot register: %v", err)
			continue
		}
		log.Print("the keep-alive has stopped")
		if !fixed {
			return // The bug: nothing registers the service again.
		}
	}
}

// stayRegistered registers the service and returns nil when its lease is lost. An error means that it never registered.
func stayRegistered(ctx context.Context, client *clientv3.Client) error {
	session, err := newSession(ctx, client)
	if err != nil {
		return err
	}
	defer session.Orphan()

	registered := retry(session.Ctx(), "write "+serviceKey, func(ctx context.Context) error {
		return writeAddress(ctx, client, session.Lease())
	})
	if !registered {
		return errors.New("the lease was lost before the address was written")
	}
	log.Printf("registered with lease %x", session.Lease())
	<-session.Done()
	return nil
}

// writeAddress attaches the service's key to a lease. It compares revisions because a plain put that timed out could
// arrive after a later one, and move the key back to a lease that is no longer renewed.
func writeAddress(ctx context.Context, client *clientv3.Client, lease clientv3.LeaseID) error {
	current, err := client.Get(ctx, serviceKey)
	if err != nil {
		return err
	}
	result, err := client.Txn(ctx).
		If(clientv3.Compare(clientv3.ModRevision(serviceKey), "<", current.Header.Revision+1)).
		Then(clientv3.OpPut(serviceKey, serviceAddress, clientv3.WithLease(lease))).
		Commit()
	if err != nil {
		return err
	}
	if !result.Succeeded {
		return errors.New("the key has changed since it was read")
	}
	return nil
}

// lookUpService is the gateway, which polls for the service's instances.
func lookUpService(ctx context.Context, client *clientv3.Client) {
	instances := &cache{client: client, prefix: servicePrefix}
	known := 0
	for instances.load(ctx) && sleep(ctx, 500*time.Millisecond) {
		if len(instances.values) != known {
			known = len(instances.values)
			log.Printf("instances known to the gateway: %d", known)
		}
	}
}
