package runnable

import (
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
)

func TestControlCStopsAWatchButNotThePagesServer(t *testing.T) {
	r := open(t, "etcd", "etcdctl watch tea")
	r.act("run", 0)
	r.act("run", 1)
	for range 2 {
		r.act("interrupt", tutorial.Terminal)
		r.wait(1)
	}
	r.sees(1, "Stopped.")
	r.sees(0, "etcd is running.")
}

func TestClearEmptiesTheTerminal(t *testing.T) {
	r := open(t, "etcdctl get tea")
	r.act("type", tutorial.Terminal, "echo green | tr g G")
	r.act("type", tutorial.Terminal, " ")
	r.sees(tutorial.Terminal, "Green")
	r.act("type", tutorial.Terminal, "clear")
	r.sees(tutorial.Terminal, "!Green")
}

func TestTheTerminalKeepsTheEndOfLongOutput(t *testing.T) {
	r := open(t, "etcdctl get tea")
	r.act("type", tutorial.Terminal, "seq 1000 1900")
	r.sees(tutorial.Terminal, "Earlier output was dropped.", "1899\n1900", "!1001")
}

func TestAnEditThatChangesNothingIsNotAnEdit(t *testing.T) {
	r := open(t, "etcdctl put tea green")
	r.act("edit", 0)
	r.sees(0, "<textarea")
	r.act("close-editor", 0)
	r.sees(0, "!<textarea", "!OK")
	r.act("save", 0, "etcdctl put tea green\n")
	r.sees(0, "OK", `!data-action="restore"`)
}

func TestATransactionAndAFileAreAskedFor(t *testing.T) {
	r := open(t, "etcdctl txn -i", "vi notes.txt", "cat notes.txt")
	r.act("run", 0)
	r.sees(0, "put greeting goodbye")
	r.act("answer", 0, "\nput tea green")
	r.sees(0, "SUCCESS")

	r.act("run", 1)
	r.act("answer", 1, "two sugars")
	r.act("run", 2)
	r.sees(1, "Saved")
	r.sees(2, "two sugars")
}

func TestWhatABlockSaysBesideItsOutput(t *testing.T) {
	for block, want := range map[string]string{
		"etcdctl get tea –prefix":                          "It was corrected here.",
		"cat > tea.txt <<END\ngreen\nEND\netcdctl version": "&lt;&lt;END …",
		"$ etcdctl get tea\ntea\ngreen":                    "so they were added: tea",
		"etcdctl make-mirror localhost:3379":               "er-refusal",
		"etcd --data-dir":                                  "What etcd printed",
		"etcdctl member list -w table":                     "ef-table",
		"# only a comment":                                 "No command was found",
	} {
		t.Run(want, func(t *testing.T) {
			r := open(t, block)
			r.act("run", 0)
			r.sees(0, want)
		})
	}
}

func TestThePanelSumsUpAKubeadmCluster(t *testing.T) {
	r := open(t, "kubectl get pods -n kube-system; cat /etc/kubernetes/manifests/etcd.yaml | wc -l")
	r.act("run", 0)
	r.sees(0, "etcd-")
	r.sees(tutorial.Terminal, "is the leader")
}
