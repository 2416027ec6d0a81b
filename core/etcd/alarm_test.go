package etcd

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
)

func TestAlarmsRefuseTheRightCalls(t *testing.T) {
	put := api.Put{Key: "color", Value: "red"}
	for _, c := range []struct {
		call             api.Call
		corrupt, noSpace string
	}{
		{put, api.ErrCorrupt, api.ErrNoSpace},
		{api.Txn{Failure: []api.Call{put}}, api.ErrCorrupt, api.ErrNoSpace},
		{api.LeaseGrant{ID: 1, TTL: 5}, api.ErrCorrupt, api.ErrNoSpace},
		{api.Txn{Success: []api.Call{api.DeleteRange{Key: "color"}}}, api.ErrCorrupt, ""},
		{api.DeleteRange{Key: "color"}, api.ErrCorrupt, ""},
		{api.Compaction{Revision: 2}, api.ErrCorrupt, ""},
		{api.LeaseRevoke{ID: 1}, api.ErrCorrupt, ""},
		{api.Alarm{Action: api.AlarmDeactivate}, "", ""},
	} {
		for kind, want := range map[api.AlarmType]string{api.AlarmCorrupt: c.corrupt, api.AlarmNoSpace: c.noSpace} {
			a := applier{alarms: alarms{{kind: kind}}}
			if got := a.refusedByAlarm(c.call); got != want {
				t.Errorf("%T under alarm %v: got %q, want %q", c.call, kind, got, want)
			}
		}
	}
}
