package etcd

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// etcd checks permissions at one of three moments. Maintenance and membership are checked when the request arrives. A
// read is checked just before it reads. A write is checked by every member when it applies the entry, so even a
// forbidden write goes through Raft (etcdserver/apply/auth.go).

// authorizeArrival makes the checks that come before any other work.
func (t *turn) authorizeArrival(req *Request) string {
	if !t.applier.auth.Enabled() {
		return ""
	}
	switch c := req.Call.(type) {
	case api.Range, api.Put, api.DeleteRange, api.Txn, api.Auth, api.MemberList, api.LeaseKeepAlive:
		return ""
	case api.LeaseGrant:
		if !t.applier.affords(t, c) {
			return "" // The quota comes first.
		}
	case api.MemberAdd:
		if c.PeerURL != "" && !validURLs(c.PeerURL) {
			return api.ErrMemberURLs
		}
	}
	return t.authorize(req)
}

// authorize checks a request at the member that has received it.
func (t *turn) authorize(req *Request) string {
	if !t.applier.auth.Enabled() {
		return ""
	}
	by, err := t.identify(req.Credentials)
	switch {
	case err != "":
		return err
	case req.Reads():
		return t.permitCall(by, req.Call)
	case by.Revision == 0:
		return api.ErrUserEmpty
	case needsRoot(req.Call):
		return t.applier.auth.PermitAdmin(by)
	}

	switch c := req.Call.(type) {
	case api.LeaseKeepAlive:
		return t.permitLease(by, c.ID, api.PermitWrite)
	case api.LeaseTimeToLive:
		if c.Keys {
			return t.permitLease(by, c.ID, api.PermitRead)
		}
	case api.LeaseLeases:
		for _, l := range t.applier.lessor.Leases() {
			if err := t.permitLease(by, int64(l.ID), api.PermitRead); err != "" {
				return err
			}
		}
	}
	return ""
}

func needsRoot(call api.Call) bool {
	switch c := call.(type) {
	case api.Compaction, api.Defragment, api.Snapshot, api.HashKV, api.MoveLeader:
		return true
	case api.Alarm:
		return c.Action != api.AlarmGet
	}
	return api.RowOf(call).Conf
}

// deniesRenewal rejects a client's keep-alive if it is not permitted, and reports whether it has.
func (s *server) deniesRenewal(t *turn, req *Request) bool {
	if _, renews := req.Call.(api.LeaseKeepAlive); !renews || req.Client.IsMember() {
		return false
	}
	err := t.authorize(req)
	if err != "" {
		s.requests.reject(t, req, err)
	}
	return err != ""
}

// authorizeWatch returns a request as the hub gets it. A watch is checked only once, so it outlives its permission.
func (t *turn) authorizeWatch(c *Credentials, r watch.Request) watch.Request {
	if !t.applier.auth.Enabled() || r.Kind != watch.Create {
		return r
	}
	by, err := t.identify(c)
	if err == "" {
		err = t.permit(by, api.PermitRead, cmp.Or(r.Key, mvcc.FromKey), r.End)
	}
	if err != "" {
		r.Denied = "rpc error: code = " + string(api.CodeOf(err)) + " desc = " + err
	}
	return r
}

// permitCall checks a read, or the call in a log entry.
func (t *turn) permitCall(by api.Caller, call api.Call) (err string) {
	if !t.applier.auth.Enabled() {
		return ""
	}
	switch c := call.(type) {
	case api.Range, api.DeleteRange:
		return t.permitKeys(by, c)
	case api.Put:
		err = t.permitKeys(by, c)
		if err == "" {
			err = t.permitLease(by, c.Lease, api.PermitWrite)
		}
	case api.Txn:
		return t.permitTxn(by, c)
	case api.LeaseRevoke:
		return t.permitLease(by, c.ID, api.PermitWrite)
	case api.Auth:
		if c.Op != api.AuthStatus || !t.self.cfg.traits().OpenAuthStatus {
			return t.applier.auth.PermitAuth(by, c)
		}
	}
	return err
}

// permitTxn checks the comparisons and both branches, whichever of them would run.
func (t *turn) permitTxn(by api.Caller, txn api.Txn) string {
	if err := t.permitKeys(by, api.Txn{Compare: txn.Compare}); err != "" {
		return err
	}
	for _, op := range slices.Concat(txn.Success, txn.Failure) {
		if err := t.permitCall(by, op); err != "" {
			return err
		}
	}
	return ""
}

func (t *turn) permitKeys(by api.Caller, call api.Call) string {
	for _, need := range api.Needs(call) {
		if err := t.permit(by, need.Type, need.Key, need.End); err != "" {
			return err
		}
	}
	return ""
}

// permitLease checks every key that is attached to a lease. A lease itself has no owner.
func (t *turn) permitLease(by api.Caller, id int64, kind api.PermissionType) string {
	if id == 0 || t.applier.auth.PermitAdmin(by) == "" {
		return ""
	}
	for _, key := range t.applier.lessor.Keys(lease.ID(id)) {
		if err := t.permit(by, kind, key, ""); err != "" {
			return err
		}
	}
	return ""
}

func (t *turn) permit(by api.Caller, kind api.PermissionType, key, end string) string {
	store := t.applier.auth
	err := store.Permit(by, api.Permission{Type: kind, Key: key, End: end}, t.self.cfg.traits())
	switch {
	case err == api.ErrAuthOldRevision:
		t.log(etcdlog.OldAuthRevision).Number("current node auth revision", int64(store.Revision())).
			Number("request auth revision", int64(by.Revision)).Text("request key", clipped(key)).
			Text("error", loggedError(err))
	case err == api.ErrPermissionDenied && !store.HasUser(by.User):
		t.log(etcdlog.UnknownUser).Text("user-name", clipped(by.User))
	}
	return err
}
