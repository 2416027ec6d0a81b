package cli

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/etcdscope/etcdscope/core/plan"
	"github.com/etcdscope/etcdscope/core/text"
)

// printPlan prints the recommendation, the size over time, and then the details of the cluster as it was given.
func printPlan(out io.Writer, in *plan.Input, s *plan.Simulation) {
	w := new(strings.Builder)
	printRecommendation(w, in.Plan)
	fmt.Fprintf(w, "\nDATABASE SIZE OVER TIME\n%s\n\n%s", s.GrowthText(), sizeChart(s))
	rows := s.Rows()
	fmt.Fprintf(w, "\nDETAILS FOR THE INPUTS BELOW\n%s\n\n  metric\testimate\tlimit\tused\tmethod\n",
		s.VerdictText())
	var notes []string
	for _, r := range rows {
		limit, used := "", ""
		if r.Limit > 0 {
			limit, used = r.Unit.Text(r.Limit), strconv.Itoa(r.Used())+"%"
		}
		if r.Used() >= plan.Tight {
			notes = append(notes, r.What+" is at "+used+" of its limit. Beyond it, "+r.Beyond+".")
		}
		fmt.Fprintf(w, "  %s\t%s\t%s\t%s\t%s\n", r.What, r.Unit.Text(r.Value), limit, used, r.Known)
	}
	fmt.Fprintf(w, "\n%s\n\nINPUTS\n", strings.Join(append(notes, s.Advice()...), "\n"))
	for i := range plan.Fields {
		f, origin := &plan.Fields[i], ""
		if in.Automatic(f) {
			origin = " (follows the size of the cluster)"
		}
		fmt.Fprintf(w, "  -%s %s\t%s%s\n", f.Key, f.Text(in.Plan), f.Label, origin)
	}
	columns := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	_, _ = io.WriteString(columns, w.String()) // as elsewhere, a closed standard output is not reported
	_ = columns.Flush()
}

func printRecommendation(w *strings.Builder, p plan.Plan) {
	r := plan.Recommend(p)
	fmt.Fprintf(w, "RECOMMENDATION\n%s\n\n", p.Workload())
	for _, c := range r.Choices {
		fmt.Fprintf(w, "  %s\t%s\t%s\n", c.What, c.Value, c.Why)
	}
	for _, warning := range r.Warnings {
		fmt.Fprintf(w, "\nWarning: %s\n", warning)
	}
	for _, c := range r.Commands {
		fmt.Fprintf(w, "\n  # %s\n  %s\n", c.For, c.Text)
	}
}

// sizeChart draws the sizes in columns of text. Each column shows the last sample of its span of time.
func sizeChart(s *plan.Simulation) string {
	const width, height, margin = 64, 8, 9
	var columns [width]plan.Sample
	next := 0
	for i := range int64(width) {
		for next+1 < len(s.Samples) && int64(s.Samples[next+1].At)*width <= int64(s.Most.At)*(i+1) {
			next++
		}
		columns[i] = s.Samples[next]
	}
	var b strings.Builder
	for row := int64(height); row > 0; row-- {
		label := ""
		if row == height || row == height/2 {
			label = text.Size(s.Most.File * row / height)
		}
		line := fmt.Sprintf("%*s │", margin, label)
		for _, x := range columns {
			switch middle := s.Most.File * (2*row - 1) / (2 * height); {
			case x.InUse >= middle:
				line += "█"
			case x.File >= middle:
				line += "░"
			default:
				line += " "
			}
		}
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	fmt.Fprintf(&b, "%*s └%s\n", margin, "0", strings.Repeat("─", width))
	fmt.Fprintf(&b, "%*s0%*s\n", margin+2, "", width-1, text.Span(s.Most.At))
	fmt.Fprintf(&b, "%*s█ in use   ░ free space in the file\n", margin+2, "")
	return b.String()
}
