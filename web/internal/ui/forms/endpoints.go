package forms

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// endpoints returns an option for each member, with its role and its side of a partition.
func endpoints(f *wire.Frame, chosen string) []h.Node {
	options := h.List(widget.Option("", tr.T("automatic"), chosen))
	for i := range f.Members {
		m := &f.Members[i]
		label := m.Name + " · " + machine.Role(m)
		if side := sideOf(f, m.Name); side != "" {
			label += " · " + side
		}
		options = append(options, keyedOption(m.Name, label, chosen))
	}
	return options
}

// sideOf names a member's side of the partition, or returns "" if it has none.
func sideOf(f *wire.Frame, name string) string {
	at := slices.IndexFunc(f.Groups, func(side []string) bool { return slices.Contains(side, name) })
	if at < 0 {
		return ""
	}

	var here []string
	voters := 0
	for i := range f.Members {
		m := &f.Members[i]
		if m.Standing.Outside() || m.Role == wire.RoleLearner {
			continue
		}
		voters++
		if slices.Contains(f.Groups[at], m.Name) {
			here = append(here, m.Name)
		}
	}
	switch {
	case 2*len(here) > voters:
		return tr.T("majority side")
	case 2*len(here) < voters:
		return tr.T("minority side")
	}
	return tr.T("side of %s", strings.Join(here, ", ")) // The members are split evenly.
}

// situation names the leader and the sides of a partition, which the closed list of members does not show.
func situation(f *wire.Frame) string {
	summary := tr.T("No leader")
	if leader := machine.Leader(f); leader != "" {
		summary = tr.T("Leader: %s", leader)
	}
	if len(f.Groups) == 0 {
		return summary
	}

	var sides []string
	for _, side := range f.Groups {
		sides = append(sides, strings.Join(side, ", "))
	}
	return summary + " · " + tr.T("Partition: %s", strings.Join(sides, " | "))
}
