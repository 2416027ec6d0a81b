package engine

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestCtrlCEndsEveryForegroundCommand(t *testing.T) {
	const ctrlC = "\x03"
	got := typeLines(t, "config hosts=empty", "etcd &", "run 3s", "etcdctl watch job &",
		"etcdctl --endpoints 127.0.0.1:9 snapshot save s.db", "etcdctl watch k", "sleep 100", ctrlC, ctrlC,
		"echo 'half", ctrlC, "etcdctl put k unseen", "etcdctl put job seen")
	first, _, _ := strings.Cut(got[strings.Index(got, "^C")+1:], "^C")
	if strings.Count(first, "exit code 130") != 3 || strings.Contains(got, "out unseen") ||
		!strings.Contains(got, "out seen") || strings.Contains(got, "to interrupt") {
		t.Error(got)
	}
}

func TestNotesDoNotRepeat(t *testing.T) {
	start := []string{"config hosts=empty", "etcd", "run 3s"}
	get := []string{"ETCDCTL_API=3 etcdctl \\", "get \\", "k"}
	run := slices.Concat(start, get, get, []string{"cat > f <<EOF", "a", "b", "EOF"})
	got := typeLines(t, slices.Repeat(run, 2)...)
	for part, want := range map[string]int{"only API": 2, "backslash": 2, "Continue on": 4,
		"run: kill 1001\n": 2} {
		if n := strings.Count(got, part); n != want {
			t.Errorf("%q appears %d times in two runs, want %d:\n%s", part, n, want, got)
		}
	}
}

func TestTheHintAtEtcdutlFollowsTheUsage(t *testing.T) {
	for _, before := range []string{"", "ETCDCTL_API=3 ", "sleep 0.1; sudo "} {
		got := typeLines(t, "config hosts=empty", before+"etcdctl --data-dir x snapshot restore f")
		if !strings.HasSuffix(got, "Run: etcdutl snapshot restore\n") {
			t.Error(got)
		}
	}
}

func TestALinkSuggestsCommands(t *testing.T) {
	for hosts, want := range map[string]string{"empty": "etcd &", "kubeadm members=1": "crictl ps"} {
		p := editorPage{t, New(panels.Views())}
		p.enter("config hosts=" + hosts)
		reader := editorPage{t, New(panels.Views())}
		r := reader.send(wire.Action{Kind: wire.Open, Text: p.send(wire.Action{Kind: wire.Share}).Link})
		if !slices.ContainsFunc(r.Lines, func(l wire.Line) bool { return strings.Contains(l.Text, want) }) {
			t.Errorf("%s: %v", hosts, r.Lines)
		}
	}
}

func TestTypedEtcdctlNeedsItsCertificates(t *testing.T) {
	const dir = " /etc/kubernetes/pki/etcd/"
	const flags = " --cacert" + dir + "ca.crt --cert" + dir + "peer.crt --key" + dir + "peer.key"
	for line, want := range map[string]string{
		"etcdctl put door open":                 "deadline exceeded",
		"etcdctl put door\nopen\n":              "deadline exceeded",
		"etcdctl put door open" + flags:         "out OK",
		"etcdctl put door" + flags + "\nopen\n": "out OK",
		"put door open --cacert none":           "open none: no such file",
		"put door open":                         "skipped the certificate checks",
	} {
		lines := append([]string{"config hosts=kubeadm members=1", "run 3s"}, strings.Split(line, "\n")...)
		got := typeLines(t, append(lines, "run 6s")...)
		if !strings.Contains(got, want) || strings.Contains(got, "are not checked") {
			t.Errorf("want %q in:\n%s", want, got)
		}
	}
}
