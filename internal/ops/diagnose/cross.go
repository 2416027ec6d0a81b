package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// crossRules combine etcdctl's tables with log lines. A log has addresses and IDs, and the tables say whose they are.
var crossRules = []Rule{
	{ID: "listed-unreachable", Points: Points{MemberDown: 6}, Ambiguous: true, Find: listedUnreachable,
		Source: "etcdctl member list",
		Says:   msg.Mark("The address that a client could not connect to belongs to a member in the list.")},
	{ID: "unlisted-address", Points: Points{EtcdUnreachable: 6, MemberDown: -4}, Ambiguous: true, Find: unlistedAddress,
		Source: "etcdctl member list",
		Says: msg.Mark("A client could not connect to an address that no listed member has. Check its " +
			"endpoints, or the load balancer in between.")},
	{ID: "unlisted-candidate", Points: Points{MemberRemoved: 12, ClusterIDMismatch: 9, QuorumLost: -4, Partition: -4},
		Ambiguous: true, Find: unlistedCandidate, Source: "etcdctl member list",
		Says: msg.Mark("The member that keeps starting elections is not in the member list.")},
	{ID: "listed-apart", Points: Points{AddressChanged: 4}, Hint: true, Find: listedApart,
		Source: "etcdctl member list",
		Says: msg.Mark("One member's peer URL and client URL have different addresses, unlike those of the " +
			"others. A member updates its own client URL when it starts, but not its peer URL.")},
	{ID: "listed-moved", Points: Points{AddressChanged: 12}, Find: listedMoved, Source: "etcdctl member list",
		Says: msg.Mark("The other members cannot reach a member at its peer URL, and its client URL has another " +
			"address.")},
	{ID: "leaderless-alone", Points: Points{Partition: 6}, Ambiguous: true, Find: leaderlessAlone,
		Source: "etcdctl endpoint status",
		Says: msg.Mark("A member keeps starting elections, while the status table shows another member as " +
			"the leader.")},
}

// dial is an address that a client or a member could not connect to.
type dial struct {
	address string
	line    input.Line
}

type dials []dial

func (d *dials) observe(e *input.Entry) {
	for _, before := range [...]string{"dial tcp ", "failed to dial endpoint "} {
		_, rest, found := strings.Cut(problem(e), before)
		address, _, _ := strings.Cut(rest, " ")
		address = withoutScheme(strings.TrimSuffix(address, ":"))
		isNew := !slices.ContainsFunc(*d, func(old dial) bool { return old.address == address })
		if found && isNew && len(*d) < membersMax && !strings.Contains(rest, "open files") {
			*d = append(*d, dial{strings.Clone(address), e.Line.Quote()})
		}
	}
}

func withoutScheme(url string) string { return url[strings.LastIndexByte(url, '/')+1:] }

// wasAsked reports whether a status or health table has a row for a member. Other rules weigh those.
func (a *Analysis) wasAsked(m *member) bool {
	return slices.ContainsFunc(a.in.Statuses, func(s input.Status) bool { return a.roster.serving(s.Endpoint) == m }) ||
		slices.ContainsFunc(a.in.Healths, func(h input.Health) bool { return a.roster.serving(h.Endpoint) == m })
}

func listedUnreachable(a *Analysis, e *Evidence) {
	for _, d := range a.dials {
		m := a.roster.serving(d.address)
		if m == nil || a.wasAsked(m) {
			continue
		}
		for _, row := range a.in.Members {
			if row.ID == m.id {
				e.quote(d.line, row.Line)
				e.blame(m.label())
			}
		}
	}
}

// isRemoteIP reports whether an address can be compared with others, unlike a name, a wildcard or loopback.
func isRemoteIP(address string) bool {
	return address != "" && strings.Trim(address, "0123456789.:") == "" && !strings.HasPrefix(address, "127.") &&
		!strings.HasPrefix(address, "0.")
}

func unlistedAddress(a *Analysis, e *Evidence) {
	hasOtherAddress := func(m input.Member) bool { return !isRemoteIP(withoutScheme(m.ClientURLs)) }
	if len(a.in.Members) == 0 || slices.ContainsFunc(a.in.Members, hasOtherAddress) {
		return
	}
	for _, d := range a.dials {
		if isRemoteIP(d.address) && !strings.HasSuffix(d.address, ":2380") && a.roster.serving(d.address) == nil {
			e.quote(d.line, a.in.Members[0].Line)
		}
	}
}

func hostOf(urls string) string {
	url, _, _ := strings.Cut(urls, ",")
	host, _, _ := strings.Cut(withoutScheme(url), ":")
	return host
}

// oddMember returns the only row of the member list with two different IP addresses. If several have two, the cluster
// probably has a separate network for peers.
func (a *Analysis) oddMember() (row input.Member, found bool) {
	odd := slices.DeleteFunc(slices.Clone(a.in.Members), func(m input.Member) bool {
		peer, client := hostOf(m.PeerURLs), hostOf(m.ClientURLs)
		return !isRemoteIP(peer) || !isRemoteIP(client) || hasHost(m.ClientURLs, peer)
	})
	isSame := func(m input.Member) bool { return m.ID == odd[0].ID }
	isOther := func(m input.Member) bool { return !isSame(m) }
	if len(odd) == 0 || slices.ContainsFunc(odd, isOther) || !slices.ContainsFunc(a.in.Members, isOther) {
		return row, false
	}
	return odd[0], true
}

func listedApart(a *Analysis, e *Evidence) {
	if row, found := a.oddMember(); found {
		e.quote(row.Line)
		e.blame(row.Name)
	}
}

func listedMoved(a *Analysis, e *Evidence) {
	row, found := a.oddMember()
	for _, d := range a.peerDials {
		if found && hasHost(row.PeerURLs, d.address) {
			e.quote(row.Line, d.line)
			e.blame(row.Name)
		}
	}
}

// isUnlisted reports whether the input has what seems to be a whole member list, and a member is not in it.
func (a *Analysis) isUnlisted(m *member) bool { return len(a.in.Members) > 1 && !m.listed }

// isStuck reports whether a member is still looking for a leader at the end of its log.
func (m *member) isStuck() bool { return m.state.leaderless() == &m.state.campaign }

func unlistedCandidate(a *Analysis, e *Evidence) {
	for _, m := range a.roster.members {
		if m.isStuck() && a.isUnlisted(m) {
			e.campaign(m, &m.state.campaign)
			e.quote(a.in.Members[0].Line)
		}
	}
}

func leaderlessAlone(a *Analysis, e *Evidence) {
	leader := slices.IndexFunc(a.in.Statuses, func(s input.Status) bool { return s.Leader })
	for _, m := range a.roster.members {
		if leader >= 0 && m.isStuck() && !a.isUnlisted(m) && !a.isolated(m) {
			e.campaign(m, &m.state.campaign)
			e.quote(a.in.Statuses[leader].Line)
		}
	}
}
