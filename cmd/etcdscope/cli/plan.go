package cli

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/plan"
)

// planCluster recommends an etcd cluster for a workload and checks the given one, as text or as CSV.
func planCluster(args []string, s Streams) int {
	f := flags("plan", s)
	size := f.String("size", "medium", "preset to start from: small, medium, large, or etcd (no Kubernetes)")
	asCSV := f.Bool("csv", false, "print CSV with unformatted numbers")
	given := map[string]*string{}
	medium, _ := plan.Parse("size=medium") // It is one of the presets.
	for i := range plan.Fields {
		x := &plan.Fields[i]
		note := x.Label
		if x.Note != "" {
			note += ": " + x.Note
		}
		given[x.Key] = f.String(x.Key, "", note+" (medium: "+x.Text(medium)+")")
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
	in, err := plan.ParseInput(line)
	if err == nil {
		var r *plan.Simulation
		r, err = resultWithinBudget(func() (*plan.Simulation, error) { return simulate(in.Plan) })
		if err == nil {
			if *asCSV {
				fmt.Fprint(s.Out, r.CSV())
			} else {
				printPlan(s.Out, &in, r)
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
