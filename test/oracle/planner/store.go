package main

import (
	"os"
	"path/filepath"
	"strings"

	"go.etcd.io/etcd/pkg/v3/traceutil"
	"go.etcd.io/etcd/server/v3/lease"
	"go.etcd.io/etcd/server/v3/storage/backend"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/etcd/server/v3/storage/schema"
	"go.uber.org/zap"

	"github.com/etcdscope/etcdscope/test/oracle/await"
)

// real is etcd's store on its backend, a file of bbolt. A batch is committed when the filling says so.
type real struct {
	file    backend.Backend
	kv      mvcc.KV
	commits uint64
	batch   int
	dir     string
	done    func()
}

// newReal returns an empty store whose compactions have batches of so many rows.
func newReal(batch int) *real {
	dir, err := os.MkdirTemp("", "planner")
	if err != nil {
		panic(err)
	}
	logger, done := await.Readers()
	r := &real{dir: dir, done: done, batch: batch, file: backend.New(backend.BackendConfig{
		Path: filepath.Join(dir, "db"), BatchInterval: 1 << 40, BatchLimit: 10_000, MmapSize: 4 << 30, Logger: logger,
	})}
	tx := r.file.BatchTx()
	tx.LockOutsideApply()
	for _, b := range schema.AllBuckets {
		tx.UnsafeCreateBucket(b)
	}
	tx.Unlock()
	r.Commit()
	r.kv = mvcc.NewStore(zap.NewNop(), r.file, &lease.FakeLessor{},
		mvcc.StoreConfig{CompactionBatchLimit: batch, CompactionSleepInterval: 1})
	r.Commit()
	return r
}

func (r *real) close() {
	_ = r.kv.Close()
	_ = r.file.Close()
	_ = os.RemoveAll(r.dir)
	r.done()
}

func (r *real) Put(key string, size int) {
	r.kv.Put([]byte(key), []byte(strings.Repeat("v", size)), lease.NoLease)
}

func (r *real) Delete(key string) { r.kv.DeleteRange([]byte(key), nil) }

// Commit commits with the log's index, which every batch of a member has.
func (r *real) Commit() {
	r.commits++
	tx := r.file.BatchTx()
	tx.LockOutsideApply()
	schema.UnsafeUpdateConsistentIndex(tx, r.commits, 1)
	tx.Unlock()
	r.file.ForceCommit()
}

// Compact waits for the end of the compaction, whose last batch goes into the file with the next commit.
func (r *real) Compact(rev int64) {
	if done, err := r.kv.Compact(traceutil.TODO(), rev); err == nil {
		<-done
		r.Commit()
	}
}

func (r *real) Defragment() {
	if err := r.file.Defrag(); err != nil {
		panic(err)
	}
}

func (r *real) Revision() int64           { return r.kv.Rev() }
func (r *real) Size() (file, inUse int64) { return r.file.Size(), r.file.SizeInUse() }
