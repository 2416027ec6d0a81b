package console_test

import (
	"strings"
	"testing"
)

func TestAStoredObjectGetsOneNote(t *testing.T) {
	w := ready(t)
	paste(t, w, "apiserver add && sleep 3 && kubectl create secret generic db --from-literal=password=hunter2")
	const secret, other = "in the clear", "binary protobuf"
	for text, want := range map[string]string{
		"etcdctl get /registry/secrets/default/db":                               secret,
		"etcdctl get /registry --prefix | grep -c hunter2":                       secret,
		"for i in 1 2; do x=$(etcdctl get /registry/secrets --prefix); done":     secret,
		"timeout 1 etcdctl watch /registry/secrets --prefix --rev 1 | wc -l":     secret,
		"etcdctl del /registry/secrets/default/db --prev-kv":                     secret,
		"etcdctl get /registry/namespaces --prefix -w json | jq .count":          other,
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
