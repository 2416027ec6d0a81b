package view

import (
	"fmt"
	"sort"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// opsMost is how many operations are listed.
const opsMost = 60

// Clients lists what the clients did, with the answers, newest first.
func Clients(run *run.Run, _ Lens) *wire.History {
	w, v := run.World(), &wire.History{}
	for i := range w.Clients() {
		open := w.Clients()[i].Open()
		v.Waiting += len(open)
		for k := range open {
			if len(open)-k <= opsMost {
				v.Rows = append(v.Rows, op(&open[k]))
			}
		}
	}
	hist := w.Observer().History()
	for i := hist.Len() - 1; i >= hist.First() && i >= hist.Len()-opsMost; i-- {
		v.Rows = append(v.Rows, op(hist.Ref(i)))
	}
	counts := w.Observer().Reported()
	v.Acknowledged, v.Failed, v.Indeterminate = counts[client.Acknowledged], counts[client.Failed],
		counts[client.Indeterminate]
	for i := range w.Clients() {
		received := w.Clients()[i].Received()
		for k := received.Len() - 1; k >= max(received.First(), received.Len()-opsMost/2); k-- {
			v.Rows = append(v.Rows, notificationRow(w, received.Ref(k)))
		}
	}
	sort.SliceStable(v.Rows, func(i, j int) bool { return v.Rows[i].Call > v.Rows[j].Call })
	v.Rows = v.Rows[:min(len(v.Rows), opsMost)]
	return v
}

var outcomes = [...]wire.Outcome{client.Waiting: wire.Waiting, client.Acknowledged: wire.Acknowledged,
	client.Failed: wire.Failed, client.Indeterminate: wire.Indeterminate}

func op(o *client.Operation) wire.Op {
	v := wire.Op{
		ID: o.Request.ID, Client: o.Request.Client.String(), Endpoint: endpoint(o.Endpoint), Text: readings.Asked(o),
		Call: int64(o.Call), Return: int64(o.Return), Outcome: outcomes[o.Reported()], Answer: result(o),
		Select: wire.Selection{Of: wire.SelectOperation, Number: int64(o.Request.ID)},
	}
	if o.Outcome == client.Waiting {
		v.Return = -1
	}
	return v
}

// notificationRow is what a watch received, as a row among the operations.
func notificationRow(w *world.World, r *client.Received) wire.Op {
	v := wire.Op{Client: r.Client.String(), Text: fmt.Sprint("watch ", r.Watch), Call: int64(r.At),
		Return: int64(r.At), Outcome: wire.Notified, Select: selectWatch(r.Client, r.Watch)}
	if x := watchByID(w.Clients()[r.Client.Number()-1], r.Watch); x != nil {
		v.Endpoint, v.Text = endpoint(x.Endpoint), tr.T("watch %d on %s", r.Watch,
			readings.Range(x.Request.Key, x.Request.End))
	}
	v.Answer = why.Notification(r).String()
	if r.Message.CompactRevision != 0 {
		v.Outcome, v.Answer = wire.Canceled, api.ErrCompacted
	}
	return v
}

// Outcome says how an operation ended, with the response if it succeeded.
func Outcome(o *client.Operation) string {
	if o.Outcome == client.Acknowledged {
		return outcomes[o.Reported()].Text() + ": " + result(o)
	}
	return outcomes[o.Reported()].Text()
}

// result describes the response to an operation.
func result(o *client.Operation) string { return tr.Of(o.ResultText()) }
