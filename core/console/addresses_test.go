package console_test

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

const (
	etcdPKI      = "/etc/kubernetes/pki/etcd/"
	kubeadmFiles = " --cacert " + etcdPKI + "ca.crt --cert " + etcdPKI + "server.crt --key " + etcdPKI + "server.key"

	plainCluster = "config preset=etcd seed=3"
	tlsCluster   = plainCluster +
		" initial-cluster=cp-1=https://10.0.0.11:2380,cp-2=https://10.0.0.12:2380,cp-3=https://10.0.0.13:2380"
)

// configured returns a run of a config line that has elected a leader.
func configured(t *testing.T, line string) *world.World {
	t.Helper()
	statements, err := script.ParseScript(line)
	if err != nil {
		t.Fatal(err)
	}
	cfg, errs := executor.Config(statements)
	if errs != nil {
		t.Fatal(errs)
	}
	w, err := world.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(5*sim.Second, 1<<30)
	return w
}

func TestBareCommandsThatWorkPerEndpointReachOneMember(t *testing.T) {
	w := configured(t, plainCluster)
	for _, command := range []string{"defrag", "endpoint health", "endpoint status", "endpoint hashkv"} {
		for flags, want := range map[string]int{"": 1, " --cluster": 3, " --endpoints n2,n3": 2} {
			got := paste(t, w, "etcdctl "+command+flags)
			if strings.Count(got.stdout+got.stderr, "\n") != want || got.exit != 0 {
				t.Errorf("%s%s: got %+v, want %d lines", command, flags, got, want)
			}
		}
	}

	paste(t, w, "etcdctl move-leader n2 --endpoints n1,n2,n3")
	if got := paste(t, w, "etcdctl move-leader n3"); !strings.Contains(got.stderr, "no leader endpoint given") {
		t.Errorf("move-leader has found the leader without its address: %+v", got)
	}

	paste(t, w, "crash n1 && true")
	if got := paste(t, w, "etcdctl put color red"); got.exit != 0 {
		t.Errorf("put has not tried the other members: %+v", got)
	}
	if got := paste(t, w, "etcdctl endpoint health"); got.exit == 0 {
		t.Errorf("endpoint health has asked another member: %+v", got)
	}
}

func TestAddressesAndCertificatesThatWork(t *testing.T) {
	for config, lines := range map[string][]string{
		plainCluster: {
			"etcdctl --endpoints localhost:2379,http://127.0.0.1:2379,[::1]:2379,n2:2379,n3 endpoint health",
			"etcdctl --endpoints https://127.0.0.1:2379 put a 1" + kubeadmFiles,
			"cd " + etcdPKI + "; etcdctl --cacert ca.crt --cert peer.crt --key peer.key put a 1",
			"curl -f https://n2:2379/health" + kubeadmFiles,
			"curl -f 127.0.0.1:2381/health",
		},
		tlsCluster: {
			"etcdctl --endpoints https://10.0.0.12:2379,https://127.0.0.1:2379,cp-3:2379 endpoint health",
			"issue-cert /etc/etcd/c.pem; ssh cp-2 etcdctl --cert /etc/etcd/c.pem --key /etc/etcd/c-key.pem put a 1",
			"issue-cert both.pem --key both.pem; curl -f --cert both.pem https://10.0.0.13:2379/health",
			"curl -f http://10.0.0.13:2381/health",
		},
	} {
		w := configured(t, config)
		for _, line := range lines {
			if got := paste(t, w.Clone(), line); got.exit != 0 {
				t.Errorf("%s: %+v", line, got)
			}
		}
	}
}

// Each error has to name what is wrong, and offer a line after which the command works.
func TestWrongAddressesAndCertificatesFailAndSayWhatToDo(t *testing.T) {
	for _, c := range []struct{ config, line, want string }{
		{plainCluster, "etcdctl --endpoints etdc.example:2379 put a 1", "the address etdc.example:2379 is not"},
		{plainCluster, "put a 1 --endpoints n1:2379,n2.exmaple.com:2379", "the address n2.exmaple.com:2379 is not"},
		{plainCluster, "etcdctl --endpoints 10.0.0.1:2379,10.0.0.2:2379 endpoint health", "the address 10.0.0.1:2379"},
		{plainCluster, "etcdctl --endpoints localhost:22379 put a 1", "context deadline exceeded"},
		{plainCluster, "etcdctl --endpoints https://127.0.0.1:2379 put a 1", "TLS at https://127.0.0.1:2379 is not"},
		{plainCluster, "etcdctl --insecure-skip-tls-verify put a 1", "TLS at 127.0.0.1:2379 is not"},
		{plainCluster, "etcdctl put a 1" + strings.Replace(kubeadmFiles, "etcd/ca", "ca", 1), "TLS at"},
		{plainCluster, "etcdctl --endpoints https://10.0.0.7:2379 put a 1" + kubeadmFiles, "the address https://10.0.0.7"},
		{plainCluster, "curl -f http://10.0.0.7:2379/health", "the address http://10.0.0.7:2379 is not"},
		{plainCluster, "curl -f 10.0.0.7:2381/health", "the address http://10.0.0.7:2381 is not"},
		{plainCluster, "curl -f https://n2:2379/health", "TLS at https://n2:2379 is not"},
		{tlsCluster, "etcdctl --endpoints https://10.0.0.99:2379 put a 1", "the address https://10.0.0.99:2379 is not"},
		{tlsCluster, "etcdctl --endpoints http://10.0.0.12:2379 put a 1", "plain HTTP at http://10.0.0.12:2379 is not"},
		{tlsCluster, "etcdctl --cacert /x/ca.pem --cert /x/c.pem --key /x/k.pem put a 1", "open /x/c.pem: no such file"},
		{tlsCluster, "ETCDCTL_CACERT=root.crt etcdctl put a 1", "open root.crt: no such file"},
		{tlsCluster, "curl -f --cacert /x/ca.pem https://10.0.0.11:2379/health", "(77) error setting certificate file"},
	} {
		w := configured(t, c.config)
		got := paste(t, w, c.line)
		if got.exit <= 0 || !strings.Contains(got.stderr, c.want) || w.Leader().Store().Revision() != 1 {
			t.Errorf("%s: got %+v, want %q and no write", c.line, got, c.want)
			continue
		}

		said := got.stderr
		for _, p := range notesOf(w) {
			said += p + "\n"
		}
		if _, line, found := strings.Cut(said, "start a run with: "); found {
			w = configured(t, firstLine(line))
		} else if _, line, found := strings.Cut(said, "certificates, run: "); found {
			paste(t, w, firstLine(line))
		}
		if got := paste(t, w, c.line); got.exit != 0 {
			t.Errorf("%s still fails with %+v after the advice in:\n%s", c.line, got, said)
		}
	}
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

func notesOf(w *world.World) (notes []string) {
	all := w.Console().Printed()
	for i := all.First(); i < all.Len(); i++ {
		notes = append(notes, all.Ref(i).Notes()...)
	}
	return notes
}

func TestAMistypedSchemeIsRefused(t *testing.T) {
	for _, config := range []string{plainCluster, plainCluster + " hosts=kubeadm members=1"} {
		got := paste(t, configured(t, config), "etcdctl --endpoints htps://127.0.0.1:2379 put a 1"+kubeadmFiles)
		if got.exit != 125 || !strings.Contains(got.stderr, "htps://127.0.0.1:2379") {
			t.Errorf("%s: %+v", config, got)
		}
	}
}

func TestAMistypedKubeadmPathIsAnsweredWithTheRightOne(t *testing.T) {
	w := configured(t, plainCluster)
	got := paste(t, w, "etcdctl put a 1"+strings.Replace(kubeadmFiles, "ca.crt", "ca.cert", 1))
	if !strings.Contains(got.stderr, "ca.cert: no such file") || !strings.HasSuffix(notesOf(w)[0], kubeadmFiles) {
		t.Errorf("got %+v and the notes %q", got, notesOf(w))
	}
}

// A link stores the text of a command, so that has to keep the files.
func TestAStoredCommandKeepsItsCertificates(t *testing.T) {
	for _, config := range []string{tlsCluster, plainCluster + " hosts=kubeadm members=1"} {
		typed, err := script.Parse("etcdctl put a 1 --cacert /nope/ca.crt")
		if err != nil {
			t.Fatal(err)
		}
		w := configured(t, config)
		if err := order(w, typed.String()); err != nil {
			t.Fatal(err)
		}
		if got, _ := w.Console().Output(sim.Client(1)); !strings.Contains(got, "open /nope/ca.crt") {
			t.Errorf("%s: %s printed %q", config, typed, got)
		}
	}
}

func TestTheSingularEndpointFlagTakesNoAddress(t *testing.T) {
	w := configured(t, plainCluster)
	got := paste(t, w, "etcdctl --endpoint=localhost:2379 put a 1")
	if got.exit != 1 || !strings.Contains(got.stderr, "unknown flag: --endpoint") {
		t.Errorf("got %+v", got)
	}
	if got := paste(t, w, "etcdctl --endpoint n2 put a 1"); got.exit != 0 {
		t.Errorf("with a member's name: got %+v", got)
	}
}
