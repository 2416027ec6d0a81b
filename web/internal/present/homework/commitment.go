package homework

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/paper"
	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

type safety struct{ *exercise.Safety }

func (q safety) election() *exercise.Election { return &exercise.Election{Cluster: q.Cluster} }

func (q safety) situation() string { return leaderless(q.election()) }

func (q safety) prompt() string { return tr.T("Which entries are safe from every future leader?") }

func (q safety) label(option int) string {
	return tr.T("Index %d (term %d)", q.Entries[option].Index, q.Entries[option].Term)
}

func (q safety) picture(explained int) h.Node {
	rows := electionRows(q.election())
	if explained == unexplained {
		return logTable(rows, "")
	}

	subject := q.Entries[explained]
	for i := range rows {
		rows[i].mark = func(e paper.Entry) string { return when(e == subject, "hw-marked") }
	}
	if others := append(q.Threats(subject), q.Rivals(subject)...); len(others) > 0 {
		rows[others[0]].class = "hw-subject"
	}
	return voteTable(q.election(), rows)
}

func (q safety) reason(option int) string {
	e := q.Entries[option]
	holders, threats := len(paper.Holders(q.Logs, e)), q.Threats(e)
	if holders == exercise.Servers {
		return tr.T("%s is safe. All five servers have it, so whoever is elected has it.", q.label(option))
	}
	if len(threats) == 0 {
		rivals := q.Rivals(e)
		return sentences(
			tr.T("%s is safe. Only %s can be elected, and they all have it.", q.label(option), names(paper.Electable(q.Logs))),
			when(len(rivals) > 0, tr.N(len(rivals), "%s has an entry from a later term, but a majority has later ones still.",
				"%s have entries from a later term, but a majority has later ones still.", names(rivals))))
	}

	threat := tr.T("%s lacks it, can win with its own vote and those of %s, and would then overwrite it.",
		name(threats[0]), names(supporters(q.election(), threats[0])))
	if holders < majority {
		return sentences(tr.T("%s is not safe.", q.label(option)), threat)
	}
	return sentences(tr.T("%s is on a majority, but it is not safe.", q.label(option)), threat,
		tr.T("This is the trap in Figure 8 of the Raft paper."))
}

// run lets a server without the entry win. If there is none, those without it try first, and lose.
func (q safety) run(option int) run {
	e, election := q.Entries[option], q.election()
	if threats := q.Threats(e); len(threats) > 0 {
		winner := threats[0]
		r := runFrom(&q.Cluster, nil, tr.T("Watch %s overwrite it", name(winner)))
		wins := tr.T("%s wins without the entry at index %d from term %d.", name(winner), e.Index, e.Term)
		r.steps = []step{
			campaign(election, winner, wins),
			q.repair(winner, 1, tr.T("Every log now matches %s's, so that entry is gone.", name(winner))),
		}
		return r
	}

	r := runFrom(&q.Cluster, nil, tr.T("Watch it survive"))
	for server, log := range q.Logs {
		if !log.Has(e) {
			r.steps = append(r.steps, campaign(election, server, outcome(election, server)))
		}
	}
	winner := paper.Electable(q.Logs)[0]
	wins := tr.T("%s wins, and has the entry at index %d from term %d.", name(winner), e.Index, e.Term)
	r.steps = append(r.steps,
		campaign(election, winner, wins),
		q.repair(winner, len(r.steps)+1, tr.T("Every log now matches %s's, and that entry is still there.", name(winner))))
	return r
}

// repair returns a step in which the winner of some further elections makes all logs like its own.
func (q safety) repair(leader, elections int, caption string) step {
	log := terms(q.Logs[leader].With(q.Term()+elections), ",")
	var matches []string
	for server := range q.Logs {
		matches = append(matches, fmt.Sprintf("%s.log == %s", member(server), log))
	}
	all := strings.Join(matches, " and ")
	return step{label: tr.T("%s repairs the logs", name(leader)), caption: caption,
		lines: []string{"run until " + all, "expect " + all}}
}
