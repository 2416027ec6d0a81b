package console_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// terminal types lines at c1. test/oracle/shell compares what does not involve etcd with bash.
type terminal struct {
	*testing.T
	w *world.World
}

func terminalOn(t *testing.T, hosts config.Hosts) terminal {
	t.Helper()
	cfg := config.Default()
	cfg.Hosts = hosts
	w, err := world.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(10*sim.Second, 1<<30)
	return terminal{t, w}
}

func (t terminal) prints(line, want string) {
	t.Helper()
	if got := paste(t.T, t.w, line); got.stdout != want || got.exit != 0 {
		t.Errorf("%s\n got %+v\nwant %q", line, got, want)
	}
}

func (t terminal) fails(line string, exit int, want string) {
	t.Helper()
	if got := paste(t.T, t.w, line); !strings.Contains(got.stderr, want) || got.exit != exit {
		t.Errorf("%s\n got %+v\nwant %q and exit code %d", line, got, want, exit)
	}
}

func TestWatchReachesItsFileAsEventsArrive(t *testing.T) {
	term := terminalOn(t, "")
	term.prints("etcdctl watch k | tee all | grep v > values &\netcdctl put k v1", "OK\n")
	before := terminal{t, term.w.Clone()}
	term.prints("etcdctl put k v2; sleep 1; cat values; wc -l < all", "OK\nv1\nv2\n6\n")
	term.prints("kill %1; etcdctl put k v3; sleep 1; cat values", "OK\nv1\nv2\n")
	term.prints("jobs", "")
	before.prints("etcdctl put k v4; sleep 1; cat values", "OK\nv1\nv4\n")
}

func TestRefusedWritesLoseNothing(t *testing.T) {
	term := terminalOn(t, "")
	term.prints("echo kept > f; head -c 3M /dev/zero > big", "")
	for _, line := range []string{"cat big big > f", "cat big big >> f", "head -c 5M /dev/zero | tee f > /dev/null",
		"head -c 5M /dev/urandom > f", "dd if=/dev/zero of=f bs=1M count=5"} {
		term.fails(line, unsupported.Exit, "a file of more than 4 MiB")
		term.prints("cat f", "kept\n")
	}
	term.fails("dd if=/dev/zero > f", unsupported.Exit, "32 MiB")
	term.fails("for i in 1 2 3 4; do scp big n2:$i; done; cp big f", unsupported.Exit, "16 MiB")
	term.prints("cat f", "kept\n")
	term.fails("echo x > /var/lib/etcd/member/snap/db", unsupported.Exit, "part of a member's data")
	term.fails("echo x >> /etc/hosts", unsupported.Exit, "the file /etc/hosts")
	term.fails("mv /etc/kubernetes/manifests/etcd.yaml /tmp", unsupported.Exit, "hosts=kubeadm")
	term.fails("etcdctl snapshot save b.db; echo x >> b.db", unsupported.Exit, "the bytes of b.db")
}

func TestFullFileEndsTheCommandThatPrintsToIt(t *testing.T) {
	term := terminalOn(t, "")
	term.fails("head -c 4M /dev/zero > log; etcdctl watch k >> log &\netcdctl put k v; wait $!", unsupported.Exit, "4 MiB")
}

func TestRecursionEnds(t *testing.T) {
	term := terminalOn(t, "")
	term.fails("echo '. s; . s' > s; . s", 2, "nested too deeply")
	term.fails("echo './s || ./s' > s; ./s", 2, "nested too deeply")
	term.fails("alias e='echo $(e)'\ne", unsupported.Exit, "this many aliases")
}

func TestKilledLock(t *testing.T) {
	term := terminalOn(t, "")
	const holders = "; wait $!; echo $?; etcdctl get m --prefix --keys-only | grep m | wc -l"
	term.prints("etcdctl lock m > key & sleep 1; kill $!"+holders, "0\n0\n")
	term.prints("etcdctl lock m > key & sleep 1; kill -9 $!"+holders, "137\n1\n")
}

func TestInterruptSparesBackgroundJobs(t *testing.T) {
	for _, hosts := range []config.Hosts{"", config.HostsEmpty} {
		term := terminalOn(t, hosts)
		for _, c := range []script.Command{script.Shell{Text: "sleep 60 & sleep 60"}, script.Interrupt{}} {
			if err := term.w.Do(c); err != nil {
				t.Fatal(err)
			}
		}
		term.prints("jobs -r | wc -l", "1\n")
	}
}

func TestInterruptEndsAWatch(t *testing.T) {
	w := ready(t)
	for _, line := range []string{"watch color", "interrupt"} {
		if err := order(w, line); err != nil {
			t.Fatal(err)
		}
	}
	if exit, _ := w.Console().Exit(sim.Client(1)); exit != "130" {
		t.Errorf("the watch has the exit code %q", exit)
	}
}

func TestAJobGetsAHeadStartOnTheNextLine(t *testing.T) {
	wantOutputs(t, map[string]string{"sleep 0.01 && echo job &\necho next; wait": "job\nnext\n"})
}

func TestTheCommandOfALockRunsOnItsMachine(t *testing.T) {
	wantOutputs(t, map[string]string{"ssh n2 etcdctl lock job hostname": "n2\n"})
}

func TestAliasAppliesToPlainLines(t *testing.T) {
	term := terminalOn(t, "")
	term.prints("etcdctl put k v", "OK\n")
	term.prints("alias etcdctl='etcdctl --endpoints=n2:2379' value='etcdctl get --print-value-only'", "")
	term.prints("value k", "v\n")
	if got := paste(t, term.w, "etcdctl endpoint status"); !strings.HasPrefix(got.stdout, "n2:2379") {
		t.Errorf("got %+v, want the status of n2", got)
	}
	term.prints("unalias -a", "")
	term.fails("value k", -1, "Unknown command")
}

func TestOldScriptsKeepTheirLiteralPuts(t *testing.T) {
	list, err := shell.Script("put k a>b")
	if err != nil || list[0].String() != `put k "a>b"` {
		t.Errorf("got %v, %v", list, err)
	}
}

func TestRandomBytesAreSeeded(t *testing.T) {
	const line = "head -c 32 /dev/urandom | base64"
	w := ready(t)
	first := paste(t, w, line)
	if again := paste(t, ready(t), line); again != first {
		t.Errorf("the same run gives %v and %v", first, again)
	}
	if paste(t, w, line) == first {
		t.Errorf("two reads give %v", first)
	}
}

func TestHomeDirectory(t *testing.T) {
	term := terminalOn(t, config.HostsEmpty)
	term.prints("pwd; echo ~/a $HOME; cd /tmp; cd; pwd", "/root\n/root/a /root\n/root\n")
	term.prints("cd /tmp; export A=1\nsudo -i\necho $PWD $A\nexit\necho $PWD $A", "/root\n/tmp 1\n")
}

func TestPartsOfAPath(t *testing.T) {
	term := terminalOn(t, config.HostsEmpty)
	term.prints(`f=/backup/etcd/b.db; mkdir -p "$(dirname $f)"; ls /backup; basename $f .db`, "etcd\nb\n")
	term.prints("dirname b.db; dirname /backup/; basename /backup/", ".\n/\nbackup\n")
}

func TestBackupsStayOnTheirMachine(t *testing.T) {
	term := terminalOn(t, config.HostsKubeadm)
	term.prints("cd /etc/kubernetes; export ETCDCTL_CACERT=$PWD/pki/etcd/ca.crt ETCDCTL_CERT=$PWD/pki/etcd/server.crt "+
		"ETCDCTL_KEY=$PWD/pki/etcd/server.key; cd", "")
	term.fails("etcdctl snapshot save /backup/b.db", 5, "b.db.part: no such file or directory")
	term.prints("etcdctl snapshot save b.db > /dev/null; ls /root/*.db", "/root/b.db\n")
	term.fails("ssh n2 etcdutl snapshot status b.db", 1, "no such file")
	term.fails("scp b.db n2:/backup/", 1, "No such file")
	term.prints("scp b.db root@n2: && rm b.db && ssh n2 etcdutl snapshot status b.db | wc -l", "1\n")
	term.fails("etcdutl snapshot status b.db", 1, "no such file")
	term.prints("cd /; scp n2:b.db . && etcdutl snapshot status b.db | wc -l", "1\n")
	term.prints("cd /opt; etcdutl snapshot restore /b.db; ls", "default.etcd\n")
}

func TestEditorIsRefusedWhereNoneOpens(t *testing.T) {
	terminalOn(t, "").fails("sudo vi notes", unsupported.Exit, "vi in a script is not simulated")
}
