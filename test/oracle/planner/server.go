package main

import (
	"context"
	"strings"
	"sync"

	"github.com/etcdscope/etcdscope/core/plan"
	"github.com/etcdscope/etcdscope/core/sim"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// writers is how many writes are under way at a time.
const writers = 16

// server is a member as a store that is filled through its client API.
type server struct {
	*member
	writes      chan clientv3.Op
	under       sync.WaitGroup
	size        int   // of the values of those under way
	file, inUse int64 // the largest so far
}

// fill gives a member all objects and writes of a plan, and returns the largest sizes that there were. It stops just
// before the end, at which a compaction may be due: so the database is left as large as the planner's rows take it.
func fill(m *member, p plan.Plan, end sim.Time) (file, inUse int64) {
	s := &server{member: m, writes: make(chan clientv3.Op)}
	defer close(s.writes)
	for range writers {
		go func() {
			for op := range s.writes {
				must(s.Do(context.Background(), op))
				s.under.Done()
			}
		}()
	}
	f := plan.NewFilling(p, s, 1)
	for f.Begin(); f.Now < end/sim.Minute*sim.Minute-sim.Second; {
		f.Step()
	}
	s.Size()
	return s.file, s.inUse
}

// send lets only writes of one size overtake each other: the order of sizes decides how full pages get.
func (s *server) send(op clientv3.Op, size int) {
	if size != s.size {
		s.under.Wait()
	}
	s.size = size
	s.under.Add(1)
	s.writes <- op
}

func (s *server) Put(key string, size int) {
	s.send(clientv3.OpPut(key, strings.Repeat("v", size)), size)
}

func (s *server) Delete(key string) { s.send(clientv3.OpDelete(key), 0) }

func (s *server) Commit() {
	s.under.Wait()
	s.ask(commit)
}

func (s *server) Compact(rev int64) {
	s.Size()
	must(s.member.Compact(context.Background(), rev, clientv3.WithCompactPhysical()))
	s.ask(commit)
}

func (s *server) Defragment() {
	s.Size()
	must(s.member.Defragment(context.Background(), s.url))
}

func (s *server) Revision() int64 { return s.status().Header.Revision }

// Size also notes the largest sizes.
func (s *server) Size() (file, inUse int64) {
	now := s.status()
	s.file, s.inUse = max(s.file, now.DbSize), max(s.inUse, now.DbSizeInUse)
	return now.DbSize, now.DbSizeInUse
}
