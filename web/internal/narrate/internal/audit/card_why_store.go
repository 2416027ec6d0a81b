package audit

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

func whyChange(store *mvcc.Store, v claim.WhyVersion) (mvcc.Change, error) {
	for change := range store.Changes(0) {
		if change.KV.Key == v.Key && change.Revision.Main == v.Revision {
			return change, nil
		}
	}
	return mvcc.Change{}, fmt.Errorf("%v does not have %q at revision %d", v.Member, v.Key, v.Revision)
}

func whyVersionHas(m *moment, c claim.WhyVersionHas) error {
	change, err := whyChange(m.whyMember(c.Version.Member).Store(), c.Version)
	if err != nil {
		return err
	}
	return whyHasFields(change, c.Fields)
}

func whySurvives(m *moment, c claim.WhySurvives) error {
	store := m.whyMember(c.Version.Member).Store().Clone()
	if c.To != store.CompactRevision() {
		if err := store.Compact(c.To); err != nil {
			return errUndecidable
		}
	}
	for _, busy := store.Compaction(); busy; _, busy = store.Compaction() {
		store.CompactBatch(math.MaxInt32)
	}
	_, err := whyChange(store, c.Version)
	return err
}

var whyRevisions = regexp.MustCompile(`(\d+)(†?)`)

func whyHistory(m *moment, c claim.WhyHistory) error {
	for _, match := range whyRevisions.FindAllStringSubmatch(c.Text, -1) {
		revision, _ := strconv.ParseInt(match[1], 10, 64)
		version := claim.WhyVersion{Member: c.Member, Key: c.Key, Revision: revision}
		deleted := []claim.WhyField{{Path: "Deleted", Value: match[2] != ""}}
		if err := whyVersionHas(m, claim.WhyVersionHas{Version: version, Fields: deleted}); err != nil {
			return err
		}
	}
	return nil
}

func whyWatchOf(c *client.Client, id int64) (client.Watch, error) {
	i := slices.IndexFunc(c.Watches(), func(x client.Watch) bool { return x.ID == id })
	if i < 0 {
		return client.Watch{}, fmt.Errorf("%v has no watch %d", c.Host, id)
	}
	return c.Watches()[i], nil
}

func whyWatcher(m *moment, c claim.WhyWatcher) error {
	x, err := whyWatchOf(m.Clients()[c.Client.Number()-1], c.ID)
	if err != nil {
		return err
	}
	member := m.whyMember(c.Member)
	if x.Endpoint != c.Member || x.Ended || !member.Up() {
		return fmt.Errorf("%v does not serve it", c.Member)
	}
	for _, watcher := range member.Hub().Watchers(x.Stream, member.Store()) {
		if watcher.Group == c.Group {
			return nil
		}
	}
	return fmt.Errorf("no watcher on its stream is %v", c.Group)
}

func init() {
	register(whyVersionHas)
	register(whySurvives)
	register(whyHistory)
	register(whyWatcher)
	register(func(m *moment, v claim.WhyVersion) error { return whyVersionHas(m, claim.WhyVersionHas{Version: v}) })
	register(func(m *moment, c claim.WhyRead) error {
		kv, found, err := m.whyMember(c.Version.Member).Store().Get(c.Version.Key, c.At)
		return unless(err == nil && found && kv.ModRevision == c.Version.Revision, "it returns revision %d", kv.ModRevision)
	})
	register(func(m *moment, c claim.WhyWatch) error {
		x, err := whyWatchOf(m.Clients()[c.Client.Number()-1], c.ID)
		if err != nil {
			return err
		}
		return whyHasFields(x, c.Fields)
	})

	ofLease := func(what claim.Quantity, measure func(subject, lease.Lease) int64) {
		ofProcess[what] = func(s subject) int64 {
			one, found := s.Lessor().Lookup(lease.ID(s.at))
			if !found {
				return 0
			}
			return measure(s, one)
		}
	}
	ofLease(claim.WhyLeaseTimed, func(_ subject, one lease.Lease) int64 { return bit(!one.Forever) })
	ofLease(claim.WhyLeaseLeft, func(s subject, one lease.Lease) int64 { return int64(one.Expiry - s.w.Now()) })
	ofLease(claim.WhyLeaseTTL, func(_ subject, one lease.Lease) int64 { return one.TTL })
}
