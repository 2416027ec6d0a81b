package article

import (
	"fmt"
	"io"
)

// Claim is one statement of the article.
type Claim struct {
	Where    string // its section
	Text     string
	Claimed  string
	Measured string
	Met      bool
	Differs  string // why etcd is otherwise, if it is
}

// Report is what was measured.
type Report struct {
	Claims []Claim
	Loads  []Load // throughput by number of clients

	Benchmarks []Benchmark // not the article's but etcd's own
	broken     []string
}

func (r *Report) claim(c Claim) { r.Claims = append(r.Claims, c) }

// Unmet counts the claims that are not met; of them, those for which there is no reason are failures.
func (r *Report) Unmet() (all, failures int) {
	for _, c := range r.Claims {
		if !c.Met {
			all++
			if c.Differs == "" {
				failures++
			}
		}
	}
	return all, failures
}

// Print writes the tables, and how many claims are met.
func (r *Report) Print(w io.Writer) {
	fmt.Fprintf(w, "| section | claim | claimed | measured | met |\n|---|---|---|---|---|\n")
	for _, c := range r.Claims {
		met := "yes"
		if !c.Met {
			met = "no"
		}
		if c.Differs != "" {
			met += ": " + c.Differs
		}
		fmt.Fprintf(w, "| %s | %s | %s | %s | %s |\n", c.Where, c.Text, c.Claimed, c.Measured, met)
	}
	fmt.Fprintf(w, "\n| concurrent clients | writes/s | p50 | p99 | bottleneck |\n|---:|---:|---:|---:|---|\n")
	for _, l := range r.Loads {
		fmt.Fprintf(w, "| %d | %d | %s | %s | %s |\n", l.Clients, l.PerSecond, ms(l.P50), ms(l.P99), l.Bottleneck)
	}
	fmt.Fprintf(w, "\n| etcd's published benchmarks (preset etcd) | published | measured |\n|---|---:|---:|\n")
	for _, b := range r.Benchmarks {
		fmt.Fprintf(w, "| %s | %d/s, %s | %d/s, %s, bottleneck: %s |\n", b.Text, b.PerSecond, ms(b.Average), b.Load.PerSecond,
			ms(b.Took), b.Bottleneck)
	}
	unmet, _ := r.Unmet()
	fmt.Fprintf(w, "\narticle: %d claims, %d met\n", len(r.Claims), len(r.Claims)-unmet)
}
