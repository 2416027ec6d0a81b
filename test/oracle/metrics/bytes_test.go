package metrics

import (
	"strconv"
	"testing"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/test/oracle/convert"
	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// TestMessageBytes adds up the sizes that the messages between members have in etcd's encoding, and compares what the
// members have counted.
func TestMessageBytes(t *testing.T) {
	o := startOurs(t, 3)
	before, first := o.page(t), o.Journal().Next()
	o.does(t, script.Load{PerSecond: 100})
	o.does(t, script.Campaign{Member: "n1"})
	after := o.page(t)
	ids := map[uint64]uint64{}
	for _, m := range o.Members()[0].Roster() {
		ids[uint64(m.Member)] = m.ID
	}
	sums, messages := map[string]float64{}, 0
	for seq := first; seq < o.Journal().Next(); seq++ {
		r := o.Journal().At(seq)
		if r == nil {
			t.Fatal("the journal does not reach back far enough")
		}
		if r.Packet == nil || r.Packet.Raft() == nil || (r.Kind != journal.Sent && r.Kind != journal.Received) {
			continue
		}
		m := release.Ref(convert.Message(r.Packet.Raft()))
		from, to := ids[release.Value(m.From)], ids[release.Value(m.To)]
		m.From, m.To = release.Field(from), release.Field(to)
		size := float64(release.Size(m))
		switch n1 := sim.Member(1); {
		case r.Kind == journal.Sent && r.Packet.From == n1:
			sums[`etcd_network_peer_sent_bytes_total{To="`+strconv.FormatUint(to, 16)+`"}`] += size
			messages++
		case r.Kind == journal.Received && r.Packet.To == n1:
			sums[`etcd_network_peer_received_bytes_total{From="`+strconv.FormatUint(from, 16)+`"}`] += size
		}
	}
	for name, want := range sums {
		if got := grown(before, after, name); got != want {
			t.Errorf("%s has grown by %v; etcd's encoding of the messages has %v bytes", name, got, want)
		}
	}
	if len(sums) < 3 || messages < 100 {
		t.Errorf("only %d messages were compared, in %d directions", messages, len(sums))
	}
}
