// This registers instances of a service with the guide's loop until it gets SIGTERM. Each has a client of its own.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

func main() {
	instances := flag.Int("instances", 1, "how many to register")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer stop()

	endpoints := strings.Split(os.Getenv("ETCDCTL_ENDPOINTS"), ",")
	var all sync.WaitGroup
	for i := range *instances {
		first := i % len(endpoints) // A new client prefers its first endpoint, and every member should get some.
		c, err := connect(slices.Concat(endpoints[first:], endpoints[:first]))
		if err != nil {
			log.Fatal(err)
		}
		all.Go(func() {
			stayRegistered(ctx, c, fmt.Sprint("/services/payments/payments-", i), fmt.Sprint("127.0.0.1:", 8000+i))
		})
	}
	all.Wait()
}
