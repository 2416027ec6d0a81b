//go:build js && wasm

// Command edge is web/site as a Cloudflare Worker: shared runs lie in D1, and the page's files are served by the
// platform without it. Each request gets a new instance, so nothing is kept here between two of them. A class has one
// instance for as long as it is in memory (room.go).
//
// `make edge` builds it, `make edge-dev` runs it on this machine; docs/hosting.md says how it is published.
package main

import (
	"database/sql"
	"time"

	"github.com/syumai/workers"
	"github.com/syumai/workers/cloudflare"
	_ "github.com/syumai/workers/cloudflare/d1" // the driver

	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/still"
)

// budget is what a still may cost: less than a second of a processor, and half of the 128 MB that an isolate has.
var budget = still.Budget{Turns: 200_000, Bytes: 64 << 20}

func main() {
	if host := cloudflare.GetBinding("HOST"); !host.IsUndefined() {
		serveRoom(host)
	}
	db, err := sql.Open("d1", "DB")
	if err != nil {
		panic(err) // there is no binding of this name: wrangler.jsonc has it
	}
	workers.Serve(site.New(site.Config{DB: db, Home: cloudflare.Getenv("HOME_URL"), Now: time.Now, Still: budget,
		Rooms: rooms{}}))
}
