package world

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/files"
	"github.com/etcdscope/etcdscope/core/script"
)

// commandFileHash prints the hash of a file (etcdutl hashkv).
func (w *World) commandFileHash(c script.FileHash) error {
	from, _, err := w.asks(c.Flags)
	if err != nil {
		return err
	}
	w.given(c)
	r := console.Result{Failure: "stat " + c.File + ": no such file or directory"}
	if b := w.backup(c.File, w.placeOf(from, w.remote)); b != nil {
		if h, err := b.Database.Store.HashKV(c.Rev); err != nil {
			r.Failure = strings.TrimPrefix(err.Error(), "etcdserver: ")
		} else {
			r = console.Result{Hash: &api.HashKVReply{Hash: h.Hash, CompactRevision: h.CompactRevision,
				HashRevision: h.Revision}}
		}
	}
	w.printUtility(from, c, c.Flags, r)
	return nil
}

// commandStatus looks into a file, which is on the client's own machine.
func (w *World) commandStatus(c script.SnapshotStatus) error {
	from, _, err := w.asks(c.Flags)
	if err != nil {
		return err
	}
	w.given(c)
	s := console.FileStatus{File: c.File}
	if b := w.backup(c.File, w.placeOf(from, w.remote)); b != nil {
		s = b.Status()
	}
	w.printUtility(from, c, c.Flags, console.Result{Status: &s})
	return nil
}

// backup returns a saved snapshot or a member's database file, or nil.
func (w *cluster) backup(name string, at place) *files.Backup {
	if b := w.files.Backup(name); b != nil {
		return b
	}
	h := w.locate(name, at)
	full := w.realPath(h, name)
	m := w.tree(h).MemberAt(full)
	if m == nil || m.Data.Empty() || full != m.Path+files.DatabaseFile {
		return nil
	}
	b := m.Database(name)
	return &b
}

// saved keeps the file if a client has received one.
func (w *World) saved(op *client.Operation) {
	if save, ok := op.Request.Call.(api.Snapshot); ok && op.Outcome == client.Acknowledged {
		w.files.KeepBackup(files.Backup{File: save.File, At: w.now, Revision: op.Response.Header.Revision,
			Database: op.Response.Database})
	}
}

// Backups returns the files that clients hold, the newest first.
func (w *World) Backups() []files.Backup { return w.files.Backups() }
