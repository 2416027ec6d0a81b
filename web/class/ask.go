package class

import "slices"

// ask puts a question, or takes away the one that is there.
func (r *Room) ask(q *Question, id string, send Sender) *refusal {
	if id != "" && id == r.history.AskID {
		return nil // Asking again would discard the answers given so far.
	}
	if q != nil {
		large := func(s string) bool { return len(s) > questionBytesMax }
		switch {
		case len(q.Options) < 2 || q.Right < -1 || q.Right >= len(q.Options):
			return errUnreadable
		case len(q.Options) > optionsMax || large(q.Text) || slices.ContainsFunc(q.Options, large):
			return errTooLarge
		case len(encode(r.history.Polls)) > pollsBytesMax:
			return errTooLarge
		}
		r.Questions++
	}
	r.recordPoll()
	r.Question, r.Choices, r.Shown, r.history.AskID = q, nil, false, id
	r.tellQuestion(send)
	return nil
}

// recordPoll records the answers to the current question before it is replaced.
func (r *Room) recordPoll() {
	if r.Question != nil {
		r.history.Polls, r.newPoll = append(r.history.Polls, Poll{*r.Question, r.counts()}), true
	}
}

// reveal shows everybody what was chosen, and what is right.
func (r *Room) reveal(asked uint64, send Sender) *refusal {
	if r.Question == nil || asked != 0 && asked != r.Questions {
		return errNoQuestion
	}
	r.Shown = true
	r.tellQuestion(send)
	return nil
}

func (r *Room) tellQuestion(send Sender) {
	r.tell(true, nil, Answer{Question: r.question(true)}, send)
	r.tell(false, nil, Answer{Question: r.question(false)}, send)
}

// question is the question as the teacher or a student may see it.
func (r *Room) question(teacher bool) *Question {
	if r.Question == nil || teacher || r.Shown {
		return r.Question
	}
	return &Question{r.Question.Text, r.Question.Options, -1}
}

// choose is a student's answer. Whoever chooses again has changed their mind, and counts once.
func (r *Room) choose(p *page, option int, asked uint64, send Sender) *refusal {
	before := r.chosen(p.key)
	switch {
	case asked > r.Questions:
		return errNotAskedYet // The server crashed before it stored the question; the teacher will resend it.
	case asked == r.Questions && before != nil && *before == option && r.Shown:
		return nil // The answer was counted, but the page lost its receipt.
	case asked != 0 && (asked != r.Questions || r.Question == nil || r.Shown):
		return errTooLate
	case r.Question == nil || r.Shown:
		return errNoQuestion
	case option < 0 || option >= len(r.Question.Options):
		return errUnreadable
	}
	if before != nil {
		*before = option
	} else if len(r.Choices) < choicesMax {
		r.Choices = append(r.Choices, choice{p.key, option})
	} else {
		return errTooLarge
	}
	a := r.now(false)
	a.Chosen = &option
	send(p.conn, encode(&a))
	r.tell(true, nil, Answer{}, send)
	return nil
}

// chosen is where it stands what a student has chosen; nil: nothing.
func (r *Room) chosen(key string) *int {
	if i := slices.IndexFunc(r.Choices, func(c choice) bool { return c.Key == key }); i >= 0 {
		return &r.Choices[i].Option
	}
	return nil
}

// counts is how often each option was chosen.
func (r *Room) counts() []int {
	counts := make([]int, len(r.Question.Options))
	for _, c := range r.Choices {
		counts[c.Option]++
	}
	return counts
}

// keep passes a student's run on to the teacher.
func (r *Room) keep(p *page, s SentRun, id string, send Sender) *refusal {
	if s.Link == "" {
		return errUnreadable
	}
	bytes := len(s.Link)
	for _, run := range r.Runs {
		bytes += len(run.Link)
	}
	if len(s.Name) > nameBytesMax || bytes > runsBytesMax || len(r.Runs) == runsMax || r.sent(p.key) == runsEach {
		return errTooLarge
	}
	r.Runs, r.history.RunIDs = append(r.Runs, run{p.key, s}), append(r.history.RunIDs, id)
	a := r.now(false)
	a.Sent = r.sent(p.key)
	send(p.conn, encode(&a))
	r.tell(true, nil, Answer{Runs: []SentRun{s}}, send)
	return nil
}

// hasRun reports whether the room already has the run that a student sent with this ID.
func (r *Room) hasRun(key, id string) bool {
	for i, run := range r.Runs {
		if id != "" && run.Key == key && r.history.RunIDs[i] == id {
			return true
		}
	}
	return false
}

// sent counts the runs of a student.
func (r *Room) sent(key string) int {
	n := 0
	for _, run := range r.Runs {
		if run.Key == key {
			n++
		}
	}
	return n
}
