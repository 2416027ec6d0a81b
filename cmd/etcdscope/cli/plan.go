package cli

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"text/tabwriter"

	"github.com/etcdscope/etcdscope/core/plan"
	"github.com/etcdscope/etcdscope/core/text"
)

// planCluster simulates what a Kubernetes cluster makes of its etcd, and prints the results as a table or as CSV.
func planCluster(args []string, s Streams) int {
	f := flags("plan", s)
	size := f.String("size", "medium", "preset to start from: small, medium, large, or etcd (no Kubernetes)")
	asCSV := f.Bool("csv", false, "print CSV with unformatted numbers")
	given := map[string]*string{}
	for i := range plan.Fields {
		x := &plan.Fields[i]
		note := x.Label
		if x.Note != "" {
			note += ": " + x.Note
		}
		given[x.Key] = f.String(x.Key, "", note)
	}
	if _, err := parse(f, args, 0); err != nil {
		return usage
	}
	line := "size=" + *size
	for i := range plan.Fields {
		if key := plan.Fields[i].Key; *given[key] != "" {
			line += "&" + key + "=" + *given[key]
		}
	}
	p, err := plan.Parse(line)
	if err == nil {
		var r *plan.Simulation
		if r, err = simulate(p); err == nil {
			if *asCSV {
				fmt.Fprint(s.Out, r.CSV())
			} else {
				printPlan(s.Out, p, r)
			}
			return ok
		}
	}
	fmt.Fprintf(s.Err, "etcdscope plan: %v\n", err)
	return usage
}

func simulate(p plan.Plan) (*plan.Simulation, error) {
	s, err := plan.New(p)
	for percent := 0; err == nil && percent < 100; {
		percent, err = s.Step()
	}
	return s, err
}

func printPlan(out io.Writer, p plan.Plan, s *plan.Simulation) {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for i := range plan.Fields {
		f := &plan.Fields[i]
		fmt.Fprintf(w, "%s\t%s\t%s\n", f.Label, f.Text(p), f.Note)
	}
	rows := s.Rows()
	fmt.Fprintf(w, "\n%s\n\nmetric\testimate\tlimit\tused\tover the limit\tmethod\n",
		plan.First(rows).Verdict())
	for _, r := range rows {
		limit, used := "", ""
		if r.Limit > 0 {
			limit, used = r.Unit.Text(r.Limit), strconv.Itoa(r.Used())+"%"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\t%s\n", r.What, r.Unit.Text(r.Value), limit, used, r.Beyond, r.Known)
	}
	fmt.Fprint(w, "\nafter\tdatabase size\tin use\n")
	const lines = 8
	for some := range slices.Chunk(s.Samples, len(s.Samples)/lines+1) {
		x := some[len(some)-1]
		fmt.Fprintf(w, "%s\t%s\t%s\n", text.Span(x.At), text.Size(x.File), text.Size(x.InUse))
	}
	_ = w.Flush()
	fmt.Fprintln(out)
	for _, line := range s.Advice() {
		fmt.Fprintln(out, line)
	}
}
