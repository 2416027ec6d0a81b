// Package gateway compares the simulator's JSON gateway with that of a real etcd server on loopback.
package gateway

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/version"
	"go.etcd.io/etcd/server/v3/embed"

	"github.com/etcdscope/etcdscope/internal/testkit/curltest"
	"github.com/etcdscope/etcdscope/internal/testkit/ports"
	"github.com/etcdscope/etcdscope/test/oracle/await"
)

var (
	requests = flag.Int("requests", 2000, "how many requests to generate")
	record   = flag.Bool("record", false, "save the first responses for the tests of core/internal/gateway")
)

const (
	recorded = 250
	// linger is how long a watch may take to send more than the simulator did. A slow machine can only miss a difference.
	linger = 120 * time.Millisecond
)

func TestGateway(t *testing.T) {
	c := newComparison(t, "etcd-")
	g := c.generator
	rare := g.rare()
	for i := range *requests {
		g.revision = c.theirs.Server.KV().Rev()
		e := g.request()
		if i < len(rare) {
			e = rare[i]
		}
		c.compare(e)
	}
	c.save()
}

// start runs a lone member that advertises n1's URLs, and so has n1's IDs.
func start(t *testing.T) *embed.Etcd {
	c := embed.NewConfig()
	c.Dir = t.TempDir()
	c.Name = "n1"
	c.LogOutputs = []string{os.DevNull}
	c.UnsafeNoFsync = true
	c.BcryptCost = 4 // the lowest
	c.AuthTokenTTL = curltest.TokenTTL
	c.EnableGRPCGateway = true
	c.ListenPeerUrls = ports.URLs()
	c.ListenClientUrls = ports.URLs()
	c.AdvertisePeerUrls = []url.URL{{Scheme: "http", Host: "n1:2380"}}
	c.AdvertiseClientUrls = []url.URL{{Scheme: "http", Host: "n1:2379"}}
	c.InitialCluster = "n1=http://n1:2380"
	server, err := embed.StartEtcd(c)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(server.Close)

	err = await.Until("the storage has its version", func() bool {
		v := server.Server.StorageVersion()
		return v != nil && version.Cluster(v.String()) == version.Cluster(version.Version)
	})
	if err != nil {
		t.Fatal(err)
	}
	return server
}

// send returns the real server's response. A watch never ends, so it is read until shortly after the expected lines.
func send(t *testing.T, server *embed.Etcd, e curltest.Exchange, lines int) string {
	ctx, cancel := context.WithTimeout(t.Context(), await.Patience)
	defer cancel()
	address := server.Config().ListenClientUrls[0].String()
	request, err := http.NewRequestWithContext(ctx, e.Method, address+e.Path, strings.NewReader(e.Body))
	if err != nil {
		t.Fatal(err)
	}
	if e.Authorization != "" {
		request.Header.Set("Authorization", e.Authorization)
	}
	streams := []string{"/v3/watch", "/v3beta/watch", "/v3/election/observe"}
	watches := e.Method == "POST" && slices.Contains(streams, request.URL.Path)
	if watches && lines == 0 {
		time.AfterFunc(linger, cancel)
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		return " 000"
	}
	defer func() { _ = response.Body.Close() }()

	var body strings.Builder
	for scanner := bufio.NewScanner(io.TeeReader(response.Body, &body)); scanner.Scan(); {
		lines--
		if watches && lines == 0 {
			time.AfterFunc(linger, cancel)
		}
	}
	return curltest.Normalize(fmt.Sprintf("%s %d", &body, response.StatusCode))
}
