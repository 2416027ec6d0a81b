package class

import "github.com/etcdscope/etcdscope/web/wire"

// show takes the teacher's next Moment and passes on what it changes.
func (r *Room) show(p *page, m *wire.Moment, term uint64, send Sender) *refusal {
	if m == nil {
		return errUnreadable
	}
	if term == 0 { // A page that knows no terms takes over whenever it shows a run.
		if term = r.history.Term; p != r.leader {
			term++
		}
	}
	if term < r.history.Term {
		return errSuperseded
	}
	tape := r.Moment.New
	switch {
	case m.Run != "" && m.Keep == 0:
		// A whole run, from a page that was reloaded or has connected again: most of it is known.
		if m.Run == r.Moment.Run {
			m.Run, m.Keep = "", common(tape, m.New)
			m.New = m.New[m.Keep:]
		}
	case m.Run != "" || p != r.leader || m.Keep < 0 || m.Keep > len(tape):
		return errNotWhole
	}
	next := *m
	if next.Run == "" {
		next.Run = r.Moment.Run
	}
	if size(next)+size(wire.Moment{New: tape[:m.Keep]}) > momentBytesMax {
		return errTooLarge
	}
	next.N, next.Keep, next.New = r.Moment.N+1, 0, append(tape[:m.Keep], m.New...)
	r.Moment, r.leader, r.history.Term = next, p, term
	m.N = next.N
	r.tell(false, nil, Answer{Moment: m}, send)
	r.announce(true, p, Answer{Moment: m}, Report{Term: term}, send)
	return nil
}

// common is how many commands two tapes begin with alike.
func common(a, b []wire.Command) int {
	n := 0
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// size is how many bytes a Moment takes, about: numbers are counted as long as they may be.
func size(m wire.Moment) int {
	const number = 9
	bytes := 4*number + len(m.Run) + len(m.Select) + len(m.Panel)
	for _, c := range m.New {
		bytes += len(c.Text) + 2*number
	}
	return bytes
}
