// expired-token: a dashboard logs in, keeps one watch open on its settings, and opens a short one each time it waits
// for a build to change. clientv3 sends both over one gRPC stream, which keeps the token that it was opened with. Once
// that token expires, etcd rejects every new watch on the stream, even though reads log in again and succeed. The
// faulty version keeps trying on that stream, and exits 1 after ten rejections in a row. The corrected version cancels
// all its watches and starts over, so the client opens a new stream with a new token.
//
// The program turns authentication on, so other clients need --user root:tulip. A token only expires while it is
// unused, so give the cluster a setting such as auth-token-ttl=5.
//
// Report: https://github.com/etcd-io/etcd/issues/12385

package main

import (
	"context"
	"errors"
	"log"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

const (
	buildPrefix   = "/builds/"
	rootUser      = "root"
	rootRole      = "root"
	rootPassword  = "tulip"
	maxRejections = 10
)

func expiredToken(ctx context.Context, fixed bool) {
	client, ok := logIn(ctx, firstMachine)
	if !ok || !enableAuth(ctx, client) {
		return
	}
	go func() {
		if builder, ok := logIn(ctx, secondMachine); ok {
			publish(ctx, builder, buildPrefix)
		}
	}()
	for sleep(ctx, retryDelay) {
		runDashboard(ctx, client, fixed)
	}
}

// runDashboard follows the settings and the builds. Returning cancels both watches, which closes their stream.
func runDashboard(ctx context.Context, client *clientv3.Client, fixed bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go followSettings(ctx, client)

	builds := &cache{client: client, prefix: buildPrefix}
	rejections := 0
	for sleep(ctx, retryDelay) && builds.load(ctx) {
		err := waitForChange(ctx, builds)
		if err == nil {
			rejections = 0
			continue
		}
		log.Printf("cannot wait for a build: %v", err)
		// etcd gives the reason for rejecting a watch only as text, so errors.Is does not match it.
		if !strings.Contains(err.Error(), rpctypes.ErrInvalidAuthToken.Error()) {
			continue
		}
		if fixed {
			return
		}
		// The bug: the next attempt uses the same stream, and so the same token.
		rejections++
		if rejections == maxRejections {
			log.Fatalf("etcd rejected %d watches in a row, although reads succeed", rejections)
		}
	}
}

// waitForChange returns when the cached list is out of date, or after a few seconds without a change.
func waitForChange(ctx context.Context, list *cache) error {
	ctx, cancel := context.WithTimeout(clientv3.WithRequireLeader(ctx), 3*time.Second)
	defer cancel()
	response := <-list.client.Watch(ctx, list.prefix, clientv3.WithPrefix(), clientv3.WithRev(list.revision+1))
	return response.Err()
}

// followSettings is the long-lived watch that keeps the client's stream open.
func followSettings(ctx context.Context, client *clientv3.Client) {
	settings := &cache{client: client, prefix: "/settings/"}
	for settings.load(ctx) {
		err := settings.follow(clientv3.WithRequireLeader(ctx), settings.revision+1)
		log.Printf("the watch on the settings ended: %v", err)
		if !sleep(ctx, retryDelay) {
			return
		}
	}
}

// logIn returns a client with root's password, which also works while authentication is off. It returns false if ctx
// ends first.
func logIn(ctx context.Context, machine string) (*clientv3.Client, bool) {
	config := configFor(machine)
	config.Username = rootUser
	config.Password = rootPassword
	var client *clientv3.Client
	ok := retry(ctx, "log in", func(context.Context) error {
		var err error
		client, err = clientv3.New(config)
		return err
	})
	return client, ok
}

// enableAuth creates the root user and turns authentication on. It returns false if ctx ends first.
func enableAuth(ctx context.Context, client *clientv3.Client) bool {
	return retry(ctx, "enable authentication", func(ctx context.Context) error {
		_, err := client.UserAdd(ctx, rootUser, rootPassword)
		if err != nil && !errors.Is(err, rpctypes.ErrUserAlreadyExist) {
			return err
		}
		if _, err := client.UserGrantRole(ctx, rootUser, rootRole); err != nil {
			return err
		}
		_, err = client.AuthEnable(ctx)
		return err
	})
}
