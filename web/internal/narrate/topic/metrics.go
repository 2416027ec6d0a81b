package topic

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// WriteRate is for a member's moving average of puts, in thousandths of one per second.
func WriteRate(member sim.Host, thousandths int64) say.Line {
	rate := (thousandths + 500) / 1000
	measured := claim.Is(member, claim.PutRate, rate)
	if rate == 0 {
		return say.That(measured, "%v is averaging less than one write per second.", member).Plain()
	}
	return say.Plural(measured, rate, "%v is averaging about %d write per second.",
		"%v is averaging about %d writes per second.", member, rate).Plain()
}

// Alerts sums up the alerts whose conditions hold. They are in the order of urgency.
func Alerts(all []readings.Alert) say.Line {
	noneFiring := claim.Is(0, claim.FiringAlerts, 0)
	if len(all) == 0 {
		return say.That(noneFiring, "None of etcd's recommended alerts is firing.").Plain()
	}

	first := &all[0]
	member, _ := sim.ParseHost(first.Member)
	active := claim.AlertActive{Name: first.Name, Member: member, Firing: first.Firing, Due: first.Due}
	name, rule := strings.TrimSpace(first.Name+" "+first.Member), say.Quote(active, first.Text)
	firing := 0
	for i := range all {
		if all[i].Firing {
			firing++
		}
	}
	if firing > 0 {
		return say.Plural(claim.All{active, claim.Is(0, claim.FiringAlerts, firing)}, firing, "%d alert is firing: %s.",
			"%d alerts are firing, including %s.", firing, name).Bad().With(rule)
	}

	pending := claim.All{active, noneFiring, claim.Is(0, claim.PendingAlerts, len(all))}
	if !first.Past {
		return say.Plural(pending, len(all), "No alert is firing, but %d is pending: %s.",
			"No alert is firing, but %d are pending, including %s.", len(all), name).Plain().With(rule)
	}
	return say.Plural(claim.All{pending, claim.Is(0, claim.CurrentAlerts, 0)}, len(all),
		"No alert is firing. %d is still pending because of earlier events: %s.",
		"No alert is firing. %d are still pending because of earlier events, including %s.", len(all), name).Plain().
		With(rule)
}
