package article

import "strings"

// Size is how much is measured: how many seeds, and how long each run is in seconds.
type Size struct{ Seeds, Seconds int }

// Full is what is printed, Quick what a test does.
var (
	Full  = Size{Seeds: 20, Seconds: 30}
	Quick = Size{Seeds: 6, Seconds: 6}
)

// Measure measures all claims.
func Measure(s Size) *Report {
	r := &Report{}
	r.quorums()
	r.elections(s)
	r.members()
	r.partition()
	r.catchUp()
	r.lone(s)
	r.throughput(s)
	r.watches(s)
	r.servers(s)
	r.benchmarks(Size{Seeds: s.Seeds / 2, Seconds: max(s.Seconds/3, 2)})
	r.compaction()
	r.limits()
	r.claim(Claim{"Consistency During Replication",
		"All members apply the same entries in the same order, in every run above", "always",
		r.rules(), len(r.broken) == 0, ""})
	return r
}

func (r *Report) rules() string {
	if len(r.broken) > 0 {
		return "violated: " + strings.Join(r.broken, "; ")
	}
	return "always: no rule violated"
}
