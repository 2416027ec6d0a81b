package world_test

import (
	"cmp"
	"reflect"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
)

// TestLargeGeneratedValuesAreNotStored looks at what a run holds: its log, and where its stored values are in memory.
func TestLargeGeneratedValuesAreNotStored(t *testing.T) {
	const size = 100_000
	w := checkScript(t, oneMember+"load 50/s --val-size 100000\nrun 1s\nload off\nput big --size 100000\nrun 1s").World
	m := w.Members()[0]
	large := 0
	for i := m.Node().FirstIndex(); i <= m.Node().LastIndex(); i++ {
		if e, _ := m.Node().EntryAt(i); e.Len() > size {
			large++
			id, call, err := new(etcd.Twins).Decode(&e)
			if err != nil || len(e.Data) > 64 || e.Len() != len(api.Encode(id, call)) {
				t.Errorf("entry %d holds %d bytes and counts as %d (%v)", i, len(e.Data), e.Len(), err)
			}
		}
	}
	var start, end uintptr
	for kv := range m.Store().All("/load/", "/load0", 0) {
		at := reflect.ValueOf(kv.Value).Pointer()
		start, end = min(cmp.Or(start, at), at), max(end, at+size)
	}
	if large < 50 || end-start > 2*size {
		t.Errorf("%d large values are spread over %d bytes", large, end-start)
	}
}

// The hashes are those of model 0.1, which stored every byte.
func TestLargeGeneratedValuesKeepTheirMeaning(t *testing.T) {
	seven := strings.Repeat("0", 602) + "7"
	w := checkScript(t, script.FormerDefaults.Pin(oneMember)+`load 50/s --val-size 603
		run 1s
		load off
		run 1s
		expect value /load/7 == "`+seven+`"
		etcdctl get /load/7 --print-value-only
		expect c1.output == "`+seven+`"
		etcdctl get /load/ --prefix --sort-by=VALUE --order=DESCEND --limit=1 --keys-only
		expect c1.output contains /load/50
		txn if 'value("/load/7") = "`+seven+`"' then 'put same yes'
		run 1s
		expect value same == yes
		etcdctl endpoint hashkv
		expect c1.output contains 786295794
		expect violations == 0`).World
	if got, want := hashes(w), "journal aa878a45013e6cad  state 983d88eb06bcc382"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestPrintingTooManyValuesIsRefused(t *testing.T) {
	checkScript(t, oneMember+`load 30/s --val-size 1500000
		run 1600ms
		load off
		run 1s
		get /load/ --prefix
		watch /load/ --prefix --rev 2 --client c2
		run 2s
		expect c1.exit == 125 and c1.output contains "printing more than 64 MiB at once is not simulated"
		expect c2.exit == 125 and n1.watchers == 0`)
}
