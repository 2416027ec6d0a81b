// Command probe is built with reworded messages. It prints the runs of a ledger that have changed. Then it imports a
// trace from standard input and writes it to standard error again, in the new wording.
package main

import (
	"fmt"
	"log"
	"os"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/test/compat/internal/ledger"
)

func main() {
	entries, err := ledger.Read(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for _, e := range entries {
		if changed, err := e.Changed(true); changed || err != nil {
			fmt.Println("changed:", e.Name, err)
		}
	}
	w, err := export.Import(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	if err := export.Trace(os.Stderr, export.Of(w)); err != nil {
		log.Fatal(err)
	}
}
