package console_test

import (
	"strings"
	"testing"
)

func TestAStoredObjectGetsOneNote(t *testing.T) {
	w := ready(t)
	paste(t, w, "apiserver add && sleep 3 && kubectl create secret generic db --from-literal=password=hunter2")
	const note = "binary protobuf"
	for text, want := range map[string]string{
		"etcdctl get /registry --prefix | grep -c hunter2":                       note,
		"for i in 1 2; do x=$(etcdctl get /registry/namespaces --prefix); done":  note,
		"timeout 1 etcdctl watch /registry/namespaces --prefix --rev 1 | wc -l":  note,
		"etcdctl del /registry/namespaces/default --prev-kv":                     note,
		"etcdctl get /registry/namespaces --prefix -w json | jq .count":          note,
		"etcdctl get /registry/secrets/default/db":                               "",
		"etcdctl get /registry --prefix --keys-only":                             "",
		"etcdctl put /config '{}'; etcdctl get /config; kubectl get secret db":   "",
		"k=/registry/shop.io/carts/a; etcdctl put $k '{}'; etcdctl get $k; true": "",
	} {
		run := w.Clone()
		printed := run.Console().Printed()
		first := printed.Len()
		paste(t, run, text)
		var notes []string
		for i := first; i < printed.Len(); i++ {
			notes = append(notes, printed.Ref(i).Notes()...)
		}
		if want == "" && len(notes) > 0 || want != "" && (len(notes) != 1 || !strings.Contains(notes[0], want)) {
			t.Errorf("%s: the notes are %q, want %q", text, notes, want)
		}
	}
}

func TestGrepFindsThePasswordOfAStoredSecret(t *testing.T) {
	const (
		password = `hun"ter\2`
		get      = "etcdctl get /registry/secrets/default/db | "
	)
	runKubectlSteps(t, ready(t), []kubectlStep{
		{[]string{"apiserver add"}, "kubectl create secret generic db --from-literal='password=" + password + "'",
			"secret/db created\n"},
		{nil, get + "grep -aoF '" + password + "'", password + "\n"},
		{nil, get + "grep hun", "err: grep: (standard input): binary file matches\n"},
		{nil, "kubectl get secret db -o jsonpath={.data.password} | base64 -d; echo", password + "\n"},
		{nil, "kubectl label secret db tier=db", "secret/db labeled\n"},
		{nil, "kubectl get secret -l tier=db -o name", "secret/db\n"},
		{nil, `etcdctl put /registry/secrets/default/db $'k8s\x00\x12'; kubectl get secret db`, "…not decodable"},
	})
}
