package world_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

// settled is a cluster of three that n1 leads, with one key at revision 2.
const settled = `config members=3 preset=article seed=8
run until leader == n1 within 1s
run 6s
put color red
run 100ms
`

// after returns the world at the end of a script. Semicolons separate lines too.
func after(t *testing.T, text string) *world.World {
	t.Helper()
	statements, err := script.ParseScript(strings.ReplaceAll(text, "; ", "\n"))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(statements, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	result := r.Run()
	for _, c := range result.Failed() {
		t.Errorf("%s: %s", c.Text, c.Seen)
	}
	return result.World
}

func TestCommandsThatCannotApplyChangeNothing(t *testing.T) {
	const down = "crash n1; crash n2; crash n3; "
	for _, c := range []struct{ before, command, want string }{
		{"", "member add n5", "the next one is n4"},
		{"pause c1", "pause c1", "already paused"},
		{"", "resume c1", "not paused"},
		{"", "corrupt n2 size large", "has no key"},
		{"crash n2; wipe n2", "wipe n2", "empty"},
		{"", "wipe n2 --data-dir other", "has no directory"},
		{"", "heal", "no partition or cut link"},
		{"", "mend n1 > n2", "n1"},
		{"", "split n1 | n2", "n3 is not on any side"},
		{"crash n2", "crash n2", "is down"},
		{"pause n2", "pause n2", "already paused"},
		{"pause n2", "timeout n2", "is paused"},
		{"", "timeout n1", "is the leader"},
		{"crash n2; restart n2", "restart n2", "already starting"},
		{"crash n2; wipe n2", "restart n2 --force-new-cluster", "empty"},
		{"crash n2; crash n3; member add n4", "restart n4", "not a member yet"},
		{"snapshot save a.db; run 1s; " + down + "restart n2", "snapshot restore a.db", "n2 is running"},
	} {
		t.Run(c.command, func(t *testing.T) {
			command, err := script.Parse(c.command)
			if err != nil {
				t.Fatal(err)
			}
			wantRefusal(t, after(t, settled+c.before), command, c.want)
		})
	}
	// The parser refuses these, but a program can build them.
	for want, command := range map[string]script.Command{
		"two sides":          script.Split{Groups: [][]script.Name{{"n1", "n2"}, {"n2", "n3"}}},
		"itself":             script.Cut{From: "n1", To: "n1"},
		"n1 is not a client": script.Call{Call: api.Range{Key: "color"}, Flags: script.Flags{Client: "n1"}},
		"c2 is not a member": script.Call{Call: api.Range{Key: "color"}, Flags: script.Flags{Endpoint: "c2"}},
		"c1 is not a member": script.Crash{Member: "c1"},
		"is not supported":   struct{ script.Heal }{},
	} {
		wantRefusal(t, after(t, settled), command, want)
	}
	full := after(t, "config members=9")
	wantRefusal(t, full, script.Call{Call: api.MemberAdd{Member: 10}}, "the next one is")
}

func wantRefusal(t *testing.T, w *world.World, command script.Command, want string) {
	t.Helper()
	before := w.Hash()
	if err := w.Do(command); !errors.Is(err, world.ErrCommand) || !strings.Contains(err.Error(), want) {
		t.Errorf("%v: got %v, want %q", command, err, want)
	}
	if w.Hash() != before {
		t.Errorf("%v has changed the run", command)
	}
}

func TestARunThatBrokeARuleTakesNoCommands(t *testing.T) {
	w := after(t, "config members=3 clients=1 preset=article seed=6 off=election-restriction; "+
		"at 1232.964ms put color red --endpoint n3; at 1262.912ms split n3,c1 | n1,n2; "+
		"at 2413.447ms split n1,c1 | n2,n3; run 5s; expect violation == leader-completeness")
	wantRefusal(t, w, script.Heal{}, "the run has ended")
}

// errorOf returns the error that an endpoint gives a client for a call.
func errorOf(t *testing.T, w *world.World, call api.Call, endpoint script.Name) string {
	t.Helper()
	history := w.Observer().History()
	first := history.Len()
	if err := w.Do(script.Call{Call: call, Flags: script.Flags{Client: "c2", Endpoint: endpoint}}); err != nil {
		t.Fatal(err)
	}
	w.Advance(w.Now()+10*sim.Second, ever)
	history = w.Observer().History()
	if history.Len() != first+1 {
		t.Fatalf("%d operations have ended, want 1", history.Len()-first)
	}
	return history.At(first).Err
}

func TestMembersRefuseInvalidRequests(t *testing.T) {
	const learner = "member add n4 --learner; run 1s; restart n4; run 6s; "
	const neverAdded = "crash n3; run 6s; member add n4; run 1s; restart n3; run 6s"
	const unstarted = "member add n4; run 1s; "
	get := func(o mvcc.RangeOptions) api.Call { return api.Range{Key: "color", RangeOptions: o} }
	txn := func(ops ...api.Call) api.Call { return api.Txn{Success: ops} }
	var many []api.Call
	for range 129 {
		many = append(many, get(mvcc.RangeOptions{}))
	}
	for _, c := range []struct {
		name, before string
		call         api.Call
		endpoint     script.Name
		want         string
	}{
		{"delete without a key", "", api.DeleteRange{}, "n1", api.ErrEmptyKey},
		{"read without a key", "", api.Range{}, "n1", api.ErrEmptyKey},
		{"compare without a key", "", api.Txn{Compare: []api.Compare{{}}}, "n1", api.ErrEmptyKey},
		{"ignored value", "", api.Put{Key: "color", Value: "blue", IgnoreValue: true}, "n1", api.ErrValueProvided},
		{"ignored lease", "", api.Put{Key: "color", Lease: 1, IgnoreLease: true}, "n1", api.ErrLeaseProvided},
		{"129 operations", "", txn(many...), "n1", api.ErrTooManyOps},
		{"missing key", "", api.Put{Key: "size", IgnoreValue: true}, "n1", api.ErrKeyNotFound},
		{"txn, missing key", "", txn(api.Put{Key: "shape"}, api.Put{Key: "size", IgnoreValue: true}), "n1",
			api.ErrKeyNotFound},
		{"txn, missing lease", "", txn(api.Put{Key: "size", Lease: 7}), "n1", api.ErrLeaseNotFound},
		{"txn, future revision", "", txn(api.Put{Key: "size"}, get(mvcc.RangeOptions{Revision: 3})), "n1",
			api.ErrFutureRev},
		{"txn, compacted revision", "compaction 2; run 1s", txn(api.Put{Key: "size"}, get(mvcc.RangeOptions{Revision: 1})),
			"n1", api.ErrCompacted},
		{"hash of the future", "", api.HashKV{Revision: 9}, "n1", api.ErrFutureRev},
		{"write at a learner", learner, api.Put{Key: "size"}, "n4", api.ErrForLearner},
		{"second learner", learner, api.MemberAdd{Member: 5, Learner: true}, "n1", api.ErrTooManyLearners},
		{"invalid peer URL", "", api.MemberAdd{Member: 4, PeerURL: "n4"}, "n1", api.ErrMemberURLs},
		{"peer URL in use", "", api.MemberAdd{Member: 4, PeerURL: "http://n2:2380"}, "n1", api.ErrPeerURLExists},
		{"add without a healthy quorum", "crash n3; run 6s", api.MemberAdd{Member: 4}, "n1", api.ErrUnhealthy},
		{"add with too few started", unstarted + "member add n5; run 1s", api.MemberAdd{Member: 6}, "n1",
			api.ErrNotEnoughStarted},
		{"remove with too few started", unstarted + "member add n5; run 1s", api.MemberRemove{Member: 2}, "n1",
			api.ErrNotEnoughStarted},
		{"remove a stranger", neverAdded, api.MemberRemove{Member: 4}, "n1", api.ErrMemberNotFound},
		{"promote a stranger", neverAdded, api.MemberPromote{Member: 4}, "n1", api.ErrMemberNotFound},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := after(t, settled+c.before)
			if got := errorOf(t, w, c.call, c.endpoint); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
			if revision := w.Leader().Store().Revision(); revision != 2 {
				t.Errorf("the refused request has written revision %d", revision)
			}
		})
	}
}

func TestALearnerRefusesWatches(t *testing.T) {
	after(t, settled+"member add n4 --learner; run 1s; restart n4; run 6s; watch color --client c2 --endpoint n4; "+
		"run 1s; put color blue; run 1s; expect c2.events == 0 and n4.value color == blue")
}

func TestRequestsFailWithTheirReason(t *testing.T) {
	for want, lines := range map[string]string{
		api.ErrBadTransferee:        "member add n4 --learner; run 1s; restart n4; run 6s; move-leader n4 --endpoint n1",
		api.ErrTransferTimeout:      "pause n3; move-leader n3 --endpoint n1",
		api.ErrTimeoutLeaderFailure: "crash n1; put size large --endpoint n2",
	} {
		after(t, settled+lines+" --client c2 --command-timeout 30s; run until c2.error == "+strconv.Quote(want)+
			" within 30s")
	}
}

func TestATimeoutNamesALostQuorum(t *testing.T) {
	after(t, strings.Replace(settled, "seed=8", "seed=8 off=check-quorum", 1)+"crash n2; crash n3; run 100ms; "+
		"put size large --endpoint n1 --command-timeout 30s; "+
		"run until c1.error == "+strconv.Quote(api.ErrTimeoutConnection)+" within 30s")
}
