package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
)

// Twins lets the members of a run share the changes that all their stores hold, and decode each entry once, though all
// of them apply it. It only saves memory and time.
type Twins struct {
	stores mvcc.Twins
	calls  [callsMost]decoded // by index of the entry
	values filler.Pool
}

// callsMost is how many entries a member may lag behind others and still find what they have decoded.
const callsMost = 1 << 7

// decoded is what the data of an entry says. The data is known by where it lies: it never changes, and lies nowhere
// else while it is kept here.
type decoded struct {
	data *byte
	id   uint64
	call api.Call
}

// Share lets a member take from others, and give to them.
func (m *Member) Share(t *Twins) {
	m.self.twins = t
	if m.process != nil {
		m.process.applier.store.Share(t.ofStores())
	}
}

func (t *Twins) ofStores() *mvcc.Twins {
	if t == nil {
		return nil
	}
	return &t.stores
}

// decode returns what an entry with data asks for.
func (t *Twins) decode(e *raft.Entry) (id uint64, call api.Call, err error) {
	if t == nil {
		return decodeEntry(e, new(filler.Pool))
	}
	at := &t.calls[e.Index%callsMost]
	if at.data != &e.Data[0] {
		if id, call, err = decodeEntry(e, &t.values); err != nil {
			return 0, nil, err
		}
		*at = decoded{&e.Data[0], id, call}
	}
	return at.id, at.call, nil
}
