package world_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

// checkScript runs a script, and fails the test for each line that does not hold.
func checkScript(t *testing.T, text string) *runner.Result {
	t.Helper()
	result := runText(t, text)
	for _, c := range result.Failed() {
		t.Errorf("line %d: %s: %s", c.Pos.Line, c.Text, c.Seen)
	}
	return result
}

func runText(t *testing.T, text string) *runner.Result {
	t.Helper()
	list, err := shell.Script(text)
	if err != nil {
		t.Fatal(err)
	}
	r, err := runner.Begin(list, runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r.Run()
}

const (
	oneMember = "config members=1 preset=etcd seed=1\nrun until leader within 5s\nput color red\nrun 1s\n"
	// n3 is down and needs a snapshot to catch up.
	laggingMember = "config members=3 preset=etcd seed=2 snapshot-count=100 catch-up=10\nrun until leader within 5s\n" +
		"crash n3\nload 500/s --endpoint n2\nrun 1s\nload off\nput color red --endpoint n2\nrun 1s\nrestart n3\n" +
		"split n1,n2 | n3\nrun 1s\n"
)

// A disk that is 1000 times slower needs at least 250 ms for an fsync. The expected behavior is
// that of etcd 3.6.16 with delayed fsyncs, or on a full file system.
func TestDiskFaultsReachTheDatabase(t *testing.T) {
	for name, text := range map[string]string{
		"defrag times out on a stalled disk and ends after it recovers": oneMember + `disk n1 stall
			defrag
			run 7s
			expect c1.exit == 1 and c1.output contains "context deadline exceeded"
			get color --consistency s --command-timeout 1m
			run 3s
			expect c1.last == waiting
			disk n1 ok
			run 200ms
			expect c1.output contains red`,
		"defrag makes six fsyncs on a slow disk": oneMember + `disk n1 slow 1000
			defrag --command-timeout 1m
			run 1500ms
			expect c1.last == waiting
			run until c1.output contains "Finished defragmenting" within 20s`,
		"a stall during defrag holds it up": oneMember + `defrag
			run 4ms
			disk n1 stall
			run 7s
			expect c1.exit == 1`,
		"defrag fails on a full disk and the member carries on": oneMember + `disk n1 full
			defrag
			run 1s
			expect c1.exit == 1 and c1.output contains "code = Unknown desc = write /var/lib/etcd/member/snap/db.tmp."
			expect c1.output contains ": no space left on device)"
			get color
			run 1s
			expect c1.output contains red
			etcdctl snapshot save backup.db
			expect c1.exit == 0`,
		"an idle member reads from a stalled disk": oneMember + `disk n1 stall
			etcdctl get color
			expect c1.output contains red
			etcdctl endpoint status
			expect c1.exit == 0`,
		"snapshot save waits for its commit": oneMember + `disk n1 stall
			snapshot save backup.db
			run 8s
			expect c1.last == waiting
			disk n1 ok
			run 200ms
			expect c1.output contains "Snapshot saved"`,
		"a stalled commit blocks reads but not the member list": oneMember + `put color blue
			run until c1.last == acknowledged within 1s
			disk n1 stall
			run 200ms
			get color --consistency s
			run 6s
			expect c1.output contains "context deadline exceeded"
			etcdctl member list
			expect c1.exit == 0
			crash n1
			disk n1 ok
			restart n1
			run 3s
			expect n1.value color == blue`,
		"compaction is answered after its commit": oneMember + `disk n1 slow 1000
			compaction 2 --physical --command-timeout 1m
			run 1200ms
			expect c1.last == waiting
			run until c1.output contains "compacted revision 2" within 20s`,
		"a commit that grows the file ends the process on a full disk": oneMember + `put big --size 1000000
			run until c1.last == acknowledged within 1s
			disk n1 full
			run 1s
			expect n1.up == false`,
		"a start waits for a stalled disk": oneMember + `crash n1
			disk n1 stall
			restart n1
			run 10s
			expect n1.up == false
			disk n1 ok
			run 200ms
			expect n1.up`,
		"a start makes ten fsyncs on a slow disk": oneMember + `crash n1
			disk n1 slow 1000
			restart n1
			run 2s
			expect n1.up == false
			run until n1.up within 30s`,
		"a received snapshot waits for a stalled disk": laggingMember + `disk n3 stall
			heal
			run 5s
			expect n3.commit < 100
			disk n3 ok
			run until n3.value color == red within 2s`,
		"a full disk rejects a received snapshot": laggingMember + `disk n3 full
			heal
			run 3s
			expect n3.up and n3.commit < 100
			disk n3 ok
			run until n3.value color == red within 2s`,
		"etcdutl fails on a full disk": oneMember + `etcdctl snapshot save backup.db
			crash n1
			disk n1 full
			etcdutl defrag --data-dir n1.etcd || true
			expect c1.output contains "no space left on device)"
			etcdutl snapshot restore backup.db --name n1 --data-dir r --initial-cluster n1=http://n1:2380 \
			  --initial-advertise-peer-urls http://n1:2380 || true
			expect c1.output contains "Error: write r/member/snap/db: no space left on device"`,
	} {
		t.Run(name, func(t *testing.T) { checkScript(t, text+"\nexpect violations == 0") })
	}
}

func TestRestoreOntoAStalledDiskIsRefused(t *testing.T) {
	failed := runText(t, oneMember+"etcdctl snapshot save backup.db\ncrash n1\ndisk n1 stall\nsnapshot restore backup.db").
		Failed()
	if len(failed) != 1 || !strings.Contains(failed[0].Seen, "is not simulated. To let it finish, first run: disk n1 ok") {
		t.Errorf("the failures are %+v", failed)
	}
}

func TestFirstStartFailsOnAFullDisk(t *testing.T) {
	w := checkScript(t, oneMember+"crash n1\ndisk n1 full\nrestart n1 --data-dir new\nrun 1s\nexpect n1.up == false").World
	const want = "panic: failed to open database: write new/member/snap/db: no space left on device"
	if got := w.Journal().At(w.Journal().Next() - 1).Detail(); got != want {
		t.Errorf("the last record is %q, want %q", got, want)
	}
}
