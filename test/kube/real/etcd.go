// Package real is the real thing in one process: an etcd member, and over it the storage of an API server for pods as
// k8s.io/apiserver makes it, with its registry, its watch cache and its transactions, on a clock that the judge moves.
//
// Reading order: etcd.go, server.go, strategy.go, play.go.
package real

import (
	"context"
	"os"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"

	"github.com/etcdscope/etcdscope/internal/testkit/ports"
)

// Etcd is a lone member with a client.
type Etcd struct {
	server *embed.Etcd
	dir    string
	Client *kubernetes.Client
}

// NewEtcd starts a member on free ports of localhost.
func NewEtcd() (*Etcd, error) {
	dir, err := os.MkdirTemp("", "oracle-kube")
	if err != nil {
		return nil, err
	}
	cfg := embed.NewConfig()
	cfg.Dir, cfg.UnsafeNoFsync, cfg.LogLevel = dir, true, "panic"
	cfg.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
	peer, client := ports.URLs(), ports.URLs()
	cfg.ListenPeerUrls, cfg.AdvertisePeerUrls = peer, peer
	cfg.ListenClientUrls, cfg.AdvertiseClientUrls = client, client
	cfg.InitialCluster = cfg.InitialClusterFromName(cfg.Name)
	e := &Etcd{dir: dir}
	if e.server, err = embed.StartEtcd(cfg); err != nil {
		return nil, err
	}
	<-e.server.Server.ReadyNotify()
	e.Client, err = kubernetes.New(clientv3.Config{Endpoints: []string{client[0].String()}, DialTimeout: time.Minute,
		Logger: zap.NewNop()})
	return e, err
}

// Put writes a key as another client of etcd.
func (e *Etcd) Put(key, value string) error {
	_, err := e.Client.KV.Put(context.Background(), key, value)
	return err
}

// Compact lets etcd forget its history before a revision.
func (e *Etcd) Compact(revision string) error {
	n, err := strconv.ParseInt(revision, 10, 64)
	if err != nil {
		return err
	}
	_, err = e.Client.Client.Compact(context.Background(), n)
	return err
}

// Close ends the member.
func (e *Etcd) Close() {
	_ = e.Client.Close()
	e.server.Close()
	_ = os.RemoveAll(e.dir)
}
