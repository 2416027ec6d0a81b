// Command oracle asks one of our members and a real etcd server the same things and compares the answers. Its last line
// is "oracle: N operations, M mismatches"; each mismatch is printed before, as short as it could be made.
package main

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/test/oracle/server"
)

func main() {
	calls := flag.Int("ops", 5_000, "operations to compare")
	seed := flag.Uint64("seed", 1, "seed of the first run; each run takes the next")
	wire := flag.Int("wire", 30, "percent of the runs that go over a gRPC connection")
	only := flag.String("only", "",
		"kinds of calls, with commas: put,range,delete,txn,compact,hash,status,lease,alarm,member,big,watch")
	most := flag.Int("most", 5, "different mismatches after which to stop")
	self := flag.Bool("self", false, "compare two real servers: whatever differs is no fault of ours")
	members := flag.Int("members", 1, "of the group")
	auth := flag.Bool("auth", false, "manage users and roles too, and send calls as random users")
	shrink := flag.Duration("shrink", 0, "how long to spend on shortening a mismatch; 0 is a minute for each member")
	verbose := flag.Bool("v", false, "print what was asked and what was refused")
	flag.Parse()

	o := server.Options{Seed: *seed, Calls: *calls, Wire: *wire, Most: *most, Self: *self, Group: *members,
		Auth: *auth, Shrink: *shrink}
	if *only != "" {
		o.Only = map[string]bool{}
		for _, kind := range strings.Split(*only, ",") {
			o.Only[kind] = true
		}
	}
	rep, err := server.Run(o)
	if *auth {
		err = errors.Join(err, rep.Auth.Print(os.Stdout))
	}
	if *auth && *only == "" && rep.Calls >= server.EnoughForCheck {
		err = errors.Join(err, rep.Auth.Check())
	}
	if *verbose {
		for _, kind := range slices.Sorted(maps.Keys(rep.Kinds)) {
			fmt.Printf("%8d %s\n", rep.Kinds[kind], kind)
		}
	}
	for i := range rep.Found {
		rep.Found[i].Print(os.Stdout)
	}
	fmt.Printf("oracle: retries of real etcd: %d, comparisons: %d\n", len(rep.Races), rep.Runs)
	for _, race := range rep.Races {
		fmt.Println(race)
	}
	if err != nil {
		fmt.Println(err)
	}
	fmt.Printf("oracle: %d operations, %d mismatches\n", rep.Calls, rep.Differ)
	if err != nil || rep.Differ > 0 {
		os.Exit(1)
	}
}
