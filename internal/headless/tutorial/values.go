package tutorial

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

// values is what a session has learned from the commands so far.
type values struct {
	ids       map[string]string // this run's, by the author's
	shownIDs  []string          // those of the author's that the page has shown being made
	leases    []string          // that have been granted, oldest first
	revoked   []string
	members   []string          // the IDs that members have had
	chosen    map[string]string // what the reader has entered for each placeholder
	passwords map[string]string // by user
	snapshot  string            // the file that was saved last

	guessedAddress bool // a command has been given one that the page does not have
}

func newValues() values {
	return values{ids: map[string]string{}, chosen: map[string]string{}, passwords: map[string]string{}}
}

var (
	grantedLease = lazy.Regexp(`lease 0*([0-9a-f]+) granted with TTL\(\d+s\)\n`)
	revokedLease = lazy.Regexp(`lease 0*([0-9a-f]+) revoked`)
	savedBackup  = lazy.Regexp(`Snapshot saved at (.+)`)
)

func createsID(c codeblock.Call) bool {
	return c.Is("etcdctl", "lease", "grant") || c.Is("etcdctl", "member", "add") ||
		c.Mentions("/lease/grant") || c.Mentions("/member/add") || c.Mentions("/authenticate")
}

// learn pairs the IDs in a command's output with those in the output that the page shows for it.
func (v *values) learn(r *Result, members []liveMember) {
	for _, m := range members {
		if !slices.Contains(v.members, m.id) {
			v.members = append(v.members, m.id)
		}
	}
	printed := r.Printed()
	for _, m := range grantedLease().FindAllStringSubmatch(printed, -1) {
		v.leases = append(v.leases, m[1])
	}
	for _, m := range revokedLease().FindAllStringSubmatch(printed, -1) {
		v.revoked = append(v.revoked, m[1])
	}
	if m := savedBackup().FindStringSubmatch(printed); m != nil {
		v.snapshot = m[1]
	}

	shown := slices.Concat(r.Step.Command.Output, r.Step.Command.Comments)
	if slices.ContainsFunc(r.Step.Calls, createsID) && r.Exit == 0 {
		own := plan.LongID().FindAllString(printed, -1)
		for i, written := range plan.LongID().FindAllString(strings.Join(shown, "\n"), len(own)) {
			v.pair(written, own[i])
		}
		return
	}
	for _, line := range shown {
		written := plan.LongID().FindString(line)
		fields := strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(" ,|=", r) })
		for _, m := range members {
			if written != "" && (slices.Contains(fields, m.name) || slices.Contains(fields, m.peerURL)) {
				v.pair(written, m.id)
			}
		}
	}
}

func (v *values) pair(written, own string) {
	v.ids[written] = own
	v.shownIDs = append(v.shownIDs, written)
}

// expiredLease returns one that has run out, because the reader has taken longer over the page than it lasts, or "".
func (s *Session) expiredLease(r *Result) (expired string) {
	if !slices.ContainsFunc(r.Step.Calls, func(c codeblock.Call) bool { return c.Is("etcdctl") }) {
		return ""
	}
	for _, id := range s.values.leases {
		number, _ := strconv.ParseUint(id, 16, 64) // etcdctl has printed it.
		isOver := s.authority() != nil && !s.hasLease(number) && !slices.Contains(s.values.revoked, id)
		if isOver && (expired == "" || strings.Contains(r.Text, id)) {
			expired = id
		}
	}
	return expired
}
