package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// aftermath explains what still looks broken although the cluster can write again.
func (j *judge) aftermath() (findings []Finding) {
	if !j.now.CanWrite() {
		return nil
	}
	for _, line := range []say.Line{j.reconnecting(), j.lingeringAlert()} {
		if !line.IsZero() {
			findings = append(findings, Finding{Line: line, isLatest: true})
		}
	}
	return findings
}

// reconnecting is for an API server that could reach a member, but has requests waiting for a connection.
func (j *judge) reconnecting() say.Line {
	const long = sim.Second
	isUnsent := func(op client.Operation) bool { return op.Endpoint == 0 && j.w.Now()-op.Call > long }
	for _, c := range j.w.Callers()[len(j.w.Clients()):] {
		open := c.Open()
		i := slices.IndexFunc(open, isUnsent)
		if i < 0 || !j.now.CouldConnect(c.Host) {
			continue
		}
		id := open[i].Request.ID
		unsent := claim.All{claim.Asked{Request: id, Client: c.Host}, claim.RoutedTo{Request: id}}
		return say.That(unsent, "The API server %v is still reconnecting to etcd", c.Host).Warn().
			With(say.That(unsent, "It has a connection for each kind of resource, and each one retries after up to "+
				"about two minutes. Until all are back, some kubectl commands hang."))
	}
	return say.Line{}
}

// lingeringAlert is for an alert that the header shows beside a cluster that has recovered from an outage.
func (j *judge) lingeringAlert() say.Line {
	isWhole := j.now.Connected == j.now.Voters // Otherwise the alert's cause may still hold.
	if !isWhole || len(j.outages(max(j.experiment.Began, j.since))) == 0 {
		return say.Line{}
	}
	for _, a := range j.w.Observer().Alerts(j.w.Now(), j.w.Members()) {
		if a.Firing {
			firing := claim.AlertActive{Name: a.Name, Member: a.Member, Firing: true, Due: a.Since + a.For}
			recovered := claim.All{firing, claim.Is(j.now.Leader, claim.Connected, j.now.Voters)}
			return say.That(firing, "The alert %s is still firing", a.Name).Plain().
				With(say.That(recovered, "Prometheus looks at past samples, so an alert can outlast its cause by minutes."))
		}
	}
	return say.Line{}
}
