package homework

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/internal/base/paper"
	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

var majority = paper.Majority(exercise.Servers)

func leaderless(e *exercise.Election) string {
	text := tr.T("All five servers are in term %d, and none of them is the leader.", e.Term())
	for _, server := range e.Down {
		text += " " + tr.T("%s is down.", name(server))
	}
	return text
}

// refusals says why some servers do not vote for a candidate.
func refusals(e *exercise.Election, candidate int) string {
	last := e.Logs[candidate].Last()
	var laterTerm, longer []int
	for _, voter := range e.Up() {
		switch own := e.Logs[voter].Last(); {
		case paper.Grants(own, last):
		case own.Term > last.Term:
			laterTerm = append(laterTerm, voter)
		default:
			longer = append(longer, voter)
		}
	}
	return sentences(
		when(len(laterTerm) > 0, tr.N(len(laterTerm), "%s refuses, because its last entry is from a later term.",
			"%s refuse, because their last entries are from a later term.", names(laterTerm))),
		when(len(longer) > 0, tr.N(len(longer), "%s refuses, because its log is longer and ends in the same term.",
			"%s refuse, because their logs are longer and end in the same term.", names(longer))))
}

// supporters returns the other servers that vote for a candidate.
func supporters(e *exercise.Election, candidate int) []int {
	return slices.DeleteFunc(e.Votes(candidate), func(voter int) bool { return voter == candidate })
}

// outcome says whether a candidate wins, and why.
func outcome(e *exercise.Election, candidate int) string {
	votes := e.Votes(candidate)
	if !e.CanWin(candidate) {
		return sentences(
			tr.N(len(votes), "%s can't win: it gets %d vote, its own, and needs %d.",
				"%s can't win: it gets %d votes, counting its own, and needs %d.", name(candidate), len(votes), majority),
			refusals(e, candidate),
			when(len(e.Down) > 0 && len(votes) == majority-1, tr.T("A server that is down does not make the majority smaller.")))
	}

	others := supporters(e, candidate)
	longer := slices.DeleteFunc(slices.Clone(others), func(voter int) bool {
		return len(e.Logs[voter]) <= len(e.Logs[candidate])
	})
	return sentences(
		tr.T("%s can win. Besides its own vote, it gets those of %s, because its log is at least as up to date as theirs.",
			name(candidate), names(others)),
		when(len(longer) > 0, tr.N(len(longer), "%s has a longer log, but the last entry's term counts first.",
			"%s have longer logs, but the last entry's term counts first.", names(longer))))
}

// campaign returns a step in which a server times out and the votes come in.
func campaign(e *exercise.Election, candidate int, caption string) step {
	// That is a round trip and two fsyncs, and well short of anybody else's timeout.
	const voting = "run 45ms"

	s := step{label: tr.T("%s times out", name(candidate)), caption: caption}
	s.lines = []string{"timeout " + member(candidate), voting}
	if e.CanWin(candidate) { // A moment later, rejections of its AppendEntries would look like refused votes.
		s.lines[1] = "run until leader"
	}
	for _, voter := range e.Up() {
		operator := "!="
		if slices.Contains(e.Votes(candidate), voter) {
			operator = "=="
		}
		s.lines = append(s.lines, fmt.Sprintf("expect %s.vote %s %s", member(voter), operator, member(candidate)))
	}
	if e.CanWin(candidate) {
		s.lines = append(s.lines, "expect leader == "+member(candidate))
		s.caption += " " + tr.T("Like every etcd leader, it then appends an empty entry.")
	} else {
		s.lines = append(s.lines, "expect leaders == 0")
	}
	return s
}

func markLast(log paper.Log) func(paper.Entry) string {
	return func(e paper.Entry) string { return when(e == log.Last(), "hw-marked") }
}

type winners struct{ *exercise.Winners }

func (q winners) situation() string { return leaderless(&q.Election) }

func (q winners) prompt() string {
	return tr.T("Which servers could be elected leader of term %d?", q.Term()+1)
}

func (q winners) label(option int) string { return name(q.Up()[option]) }

func (q winners) picture(explained int) h.Node {
	rows := electionRows(&q.Election)
	if explained == unexplained {
		return logTable(rows, "")
	}
	rows[q.Up()[explained]].class = "hw-subject"
	return voteTable(&q.Election, rows)
}

func (q winners) reason(option int) string { return outcome(&q.Election, q.Up()[option]) }

func (q winners) run(option int) run {
	candidate := q.Up()[option]
	title := tr.T("Watch %s lose", name(candidate))
	if q.CanWin(candidate) {
		title = tr.T("Watch %s win", name(candidate))
	}
	r := runFrom(&q.Cluster, q.Down, title)
	r.steps = []step{campaign(&q.Election, candidate, q.reason(option))}
	return r
}

type ballot struct{ *exercise.Ballot }

func (q ballot) situation() string { return leaderless(&q.Election) }

func (q ballot) prompt() string {
	return tr.T("%s asks for votes in term %d. Which servers vote for it?", name(q.Candidate), q.Term()+1)
}

func (q ballot) label(option int) string { return name(q.Others()[option]) }

func (q ballot) picture(explained int) h.Node {
	rows := electionRows(&q.Election)
	rows[q.Candidate].detail = tr.T("candidate")
	if explained == unexplained {
		return logTable(rows, "")
	}

	subject := q.Others()[explained]
	rows[subject].class = "hw-subject"
	for _, server := range []int{subject, q.Candidate} {
		rows[server].mark = markLast(q.Logs[server])
	}
	for voter := range rows {
		rows[voter].more = h.List(voteCell(slices.Contains(q.Votes(q.Candidate), voter), "hw-beside"))
	}
	return logTable(rows, tr.T("Votes"), columnHeading(h.Class("hw-beside"), tr.T("for %s", name(q.Candidate))))
}

func (q ballot) reason(option int) string {
	voter, candidate := name(q.Others()[option]), name(q.Candidate)
	own, other := q.Logs[q.Others()[option]].Last(), q.Logs[q.Candidate].Last()
	termFirst := tr.T("The length counts only when the terms are equal.")
	switch {
	case own.Term > other.Term:
		return sentences(tr.T("%s refuses. Its last entry is from term %d, and %s's is only from term %d.",
			voter, own.Term, candidate, other.Term), when(own.Index <= other.Index, termFirst))
	case own.Term < other.Term:
		return sentences(tr.T("%s votes for %s. Its last entry is from term %d, and %s's is from the later term %d.",
			voter, candidate, own.Term, candidate, other.Term), when(own.Index > other.Index, termFirst))
	case own.Index > other.Index:
		return tr.T("%s refuses. Both last entries are from term %d, and its own log is longer.", voter, own.Term)
	case own.Index < other.Index:
		return tr.T("%s votes for %s. Both last entries are from term %d, and its own log is shorter.",
			voter, candidate, own.Term)
	}
	return tr.T("%s votes for %s. Their logs are the same, and a candidate only has to be as up to date.",
		voter, candidate)
}

func (q ballot) run(int) run {
	r := runFrom(&q.Cluster, nil, tr.T("Watch the vote"))
	caption := outcome(&q.Election, q.Candidate)
	if q.CanWin(q.Candidate) { // Only a loser's outcome mentions those that refuse.
		caption = sentences(caption, refusals(&q.Election, q.Candidate))
	}
	r.steps = []step{campaign(&q.Election, q.Candidate, caption)}
	return r
}
