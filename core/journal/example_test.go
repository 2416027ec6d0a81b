package journal_test

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/world"
)

// "Why does it lead?" is a walk back from record to record.
func ExampleRecord() {
	w, err := world.New(config.Default(), nil)
	if err != nil {
		panic(err)
	}
	for w.Leader() == nil {
		w.Step()
	}
	j := w.Journal()
	became := func(r *journal.Record) bool {
		return r.Kind == journal.AtMember && strings.HasPrefix(r.Verb(), "became")
	}
	for r := j.At(j.Next() - 1); r != nil; r = j.At(r.Cause) {
		if became(r) {
			fmt.Println(r.Where, r.Verb(), r.Detail())
		}
	}
	// Output:
	// n3 became leader in term 2 (has 2, needs 2)
	// n2 became follower in term 2: a higher term has started
	// n3 became candidate in term 2
	// n3 became pre-candidate in term 1
}
