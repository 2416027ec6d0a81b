package diagnose

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// moment is the latest log line of some kind.
type moment struct {
	at   int64
	line input.Line
}

func (m *moment) update(e *input.Entry) {
	if e.Dated && e.At >= m.at {
		*m = moment{e.At, e.Line.Quote()}
	}
}

// repairs is what the logs say about the end of faults.
type repairs struct {
	defragmented     moment
	raised, disarmed moment // the NOSPACE alarm
	published        moment // a starting member committed its first entry
	term             int64  // the highest in which a member called an election or found a leader
}

func (r *repairs) observe(e *input.Entry, members *roster) {
	switch e.Message {
	case "finished defragmenting directory":
		r.defragmented.update(e)
	case "alarm raised", "message exceeded backend quota; raising alarm":
		r.raised.update(e)
	case "alarm disarmed":
		if e.Field("alarm") == "NOSPACE" {
			r.disarmed.update(e)
		}
	case "published local member to cluster through raft":
		r.published.update(e)
		if m := members.get(e.Field("local-member-id")); m != nil {
			m.published.update(e)
		}
	case "is starting a new election", "elected leader":
		r.term = max(r.term, input.NumberAfter(e.Line.Text, "at term "))
	}
}

// author is the member that is writing a log, as far as the lines so far say. A member that fails to start may log only
// its name, and one that is replaced keeps only its name.
type author struct{ name, id string }

func (w *author) observe(e *input.Entry) {
	switch id := e.Field("local-member-id"); {
	case e.Message == "starting an etcd server":
		*w = author{name: strings.Clone(e.Field("name"))}
	case id == "" || id == w.id:
	case w.id == "":
		w.id = strings.Clone(id)
	default:
		*w = author{id: strings.Clone(id)}
	}
}

func (w author) is(m *member) bool { return w.id == m.id || w.name != "" && w.name == m.name }

// episode is when the lines about a fault were logged, and by which members.
type episode struct {
	first, last int64
	undated     bool // some line cannot be put in order with the members' logs, so it may be the newest
	alarmed     bool // such a line names the NOSPACE alarm
	authors     []author
}

func (p *episode) add(e *input.Entry, by author) {
	isEcho := e.Level == "panic" && p.last != 0 // Go prints a logged panic again, without a time.
	if !isEcho && (!e.Dated || !e.Server) {
		p.undated = true
		p.alarmed = p.alarmed || strings.Contains(e.Message, "NOSPACE")
		return
	}

	p.extend(e.At)
	if e.Server && len(p.authors) < membersMax && !slices.Contains(p.authors, by) {
		p.authors = append(p.authors, by)
	}
}

func (p *episode) extend(at int64) {
	if at != 0 && (p.first == 0 || at < p.first) {
		p.first = at
	}
	p.last = max(p.last, at)
}

// outlasts reports whether the fault was logged both before and after an attempt to repair it.
func (p *episode) outlasts(repair moment) bool { return p.first < repair.at && repair.at <= p.last }

// pastRules are the rules with Find that describe events. The others describe a table, or the state in which the logs
// end, so a fault that cites one is current.
var pastRules = []string{"majority-returned", "no-election", "isolated", "peer-silent", "peer-returned"}

// episodeOf combines a finding's evidence. It reports false if some of it shows that the fault is current.
func (a *Analysis) episodeOf(f *Finding) (all episode, past bool) {
	id := f.Cause.Index()
	for _, e := range f.Evidence {
		isAboutAnother := !slices.Contains(e.Rule.Suggests(), &Causes[id])
		if isAboutAnother || e.Rule.ID == "peer-connection" { // Probes are logged late, which the timeline allows for.
			continue
		}
		if e.Rule.Find != nil && !slices.Contains(pastRules, e.Rule.ID) {
			return all, false
		}

		p := a.episodeOfRule(e.Rule)
		all.extend(p.first)
		all.extend(p.last)
		all.undated = all.undated || p.undated
		if e.Rule.ID != "removed-peer" { // The healthy members log that one.
			all.authors = append(all.authors, p.authors...)
		}
		if p.alarmed {
			return all, false
		}
	}
	return all, true
}

// episodeOfRule returns when a rule matched. That is unknown for the rules that suggestions derives from messages.
func (a *Analysis) episodeOfRule(rule *Rule) episode {
	i := slices.IndexFunc(a.hits, func(h hit) bool { return h.id == rule.ID })
	if i < 0 {
		return episode{undated: true}
	}
	return a.hits[i].episode
}

// soundTable returns the rows of a status table in which every member follows one leader. It returns nil if the table
// is partial, if any check failed, or if its Raft term shows that it is older than the logs.
func (a *Analysis) soundTable() (rows []input.Line) {
	leader := slices.IndexFunc(a.in.Statuses, func(s input.Status) bool { return s.Leader })
	if leader < 0 || !a.isHealthy() {
		return nil
	}
	lead := a.in.Statuses[leader]
	isElecting := slices.ContainsFunc(a.currentMembers(), func(m *member) bool { return m.logged.campaign.open })
	if lead.Term < a.repairs.term || isElecting && lead.Term == a.repairs.term {
		return nil
	}

	answered := map[string]bool{}
	for _, s := range a.in.Statuses {
		if s.Term != lead.Term || s.Cluster != lead.Cluster || s.Leader && s.ID != lead.ID {
			return nil
		}
		if !answered[s.ID] {
			rows = append(rows, s.Line)
		}
		answered[s.ID] = true
	}
	isMissing := func(m *member) bool { return !answered[m.id] }
	isOutdated := func(m *member) bool { return answered[m.id] && m.logged.removed }
	if len(rows) < a.roster.size() || slices.ContainsFunc(a.currentMembers(), isMissing) ||
		slices.ContainsFunc(a.roster.members, isOutdated) {
		return nil
	}
	return rows
}

// currentMembers leaves out those that the logs show being removed.
func (a *Analysis) currentMembers() []*member {
	return slices.DeleteFunc(slices.Clone(a.roster.members), func(m *member) bool { return m.logged.removed })
}

// endsInTrouble reports whether a member is unreachable or has no leader where the logs end.
func (m *member) endsInTrouble() bool {
	s := &m.logged
	return s.outage.from != 0 || s.campaign.open || s.campaign.hadLeader
}

// isSettled reports whether no member is in trouble, either where the logs end or in any table.
func (a *Analysis) isSettled() bool {
	return !a.hasFailedCheck() && !slices.ContainsFunc(a.currentMembers(), (*member).endsInTrouble) &&
		a.timeline.stoppedAt <= a.repairs.published.at
}

// wasAddedAfter looks only at a member's first event, because a starting member logs the whole membership again.
func (t *timeline) wasAddedAfter(m *member, at int64) bool {
	for _, e := range t.events {
		if e.member == m {
			return e.kind == added && e.at > at && e.by != nil && e.by != m
		}
	}
	return false
}
