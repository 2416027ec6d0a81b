package kubectl

import (
	"context"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/pkg/v3/traceutil"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"k8s.io/apiserver/pkg/storage/storagebackend"
	"k8s.io/client-go/rest"
	kastesting "k8s.io/kubernetes/cmd/kube-apiserver/app/testing"

	"github.com/etcdscope/etcdscope/internal/testkit/ports"
)

// firstRevision is so large that no other number in a recording has as many digits as a resourceVersion.
const firstRevision = 100_000

// cluster is an API server with its etcd.
type cluster struct {
	etcd   *embed.Etcd
	config *rest.Config
}

func start(t *testing.T) *cluster {
	e := startEtcd(t)
	storage := storagebackend.NewDefaultConfig("/registry", nil)
	storage.Transport.ServerList = []string{e.Clients[0].Addr().String()}
	flags := []string{"--disable-admission-plugins=ServiceAccount",
		// at rest nothing is written, so that resourceVersions depend on the commands alone
		"--feature-gates=APIServerIdentity=false,UnknownVersionInteroperabilityProxy=false"}
	s, err := kastesting.StartTestServer(t, kastesting.NewDefaultTestServerOptions(), flags, storage)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.TearDownFn)
	return &cluster{etcd: e, config: s.ClientConfig}
}

func (c *cluster) revision() int64 { return c.etcd.Server.KV().Rev() }

func startEtcd(t *testing.T) *embed.Etcd {
	cfg := embed.NewConfig()
	cfg.Dir = t.TempDir()
	cfg.UnsafeNoFsync = true
	cfg.ZapLoggerBuilder = embed.NewZapLoggerBuilder(zap.NewNop())
	cfg.ListenPeerUrls, cfg.ListenClientUrls = ports.URLs(), ports.URLs()
	cfg.AdvertisePeerUrls, cfg.AdvertiseClientUrls = cfg.ListenPeerUrls, cfg.ListenClientUrls
	cfg.InitialCluster = cfg.InitialClusterFromName(cfg.Name)
	cfg.MaxTxnOps = 1 << 20
	e, err := embed.StartEtcd(cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(e.Close)
	<-e.Server.ReadyNotify()
	for e.Server.KV().Rev() < firstRevision {
		// the store's own writer: a call of etcd each would take minutes
		txn := e.Server.KV().Write(traceutil.TODO())
		txn.Put([]byte("revisions"), nil, 0)
		txn.End()
	}
	if _, err := e.Server.Compact(context.Background(), &pb.CompactionRequest{Revision: firstRevision}); err != nil {
		t.Fatal(err)
	}
	return e
}
