package class

import (
	"hash/fnv"
	"slices"
	"strings"
)

// A lesson that the teacher sends travels as a question whose text is "#lesson/ID title", and a student who finishes
// it chooses the first option. Unlike an ordinary question, it accepts that answer until the class ends.

// Assignment is a lesson that the teacher has sent.
type Assignment struct {
	Text  string // of its question
	Asked uint64 // the number of its question
	AskID string // the ID of the request that sent it
	Poll  int    // the index that its question has in Report.Polls once it is replaced
}

// Progress is what one student has done with the assignments.
type Progress struct {
	Student  int    // numbers the students, from 0
	Name     string // the last name that the student gave, if any
	Offered  int    // how many assignments had been sent when the student was last in the class
	Finished []int  // indexes into the assignments
}

// learner is the stored form of Progress. It is compact so that a full room still fits in a Durable Object.
type learner struct {
	_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The encoder reads its tag.
	Key      uint64   // a hash of the student's key
	Name     string
	Offered  int
	Finished uint64 // one bit per assignment
}

func isAssignment(q *Question) bool { return q != nil && strings.HasPrefix(q.Text, "#lesson/") }

// assign records the current question as an assignment and offers it to the students who are connected.
func (r *Room) assign() {
	h := &r.history
	h.Assignments = append(h.Assignments, Assignment{Asked: r.Questions, AskID: h.AskID, Poll: len(h.Polls)})
	for _, p := range r.pages {
		if p.key != "" && !p.teacher {
			r.offer(p.key)
		}
	}
}

// adoptAssignment upgrades a room that was saved, with a lesson open, by a version that did not track assignments.
func (r *Room) adoptAssignment() {
	if !isAssignment(r.Question) || len(r.history.Assignments) > 0 {
		return
	}
	r.assign()
	for _, c := range r.Choices {
		if student := r.offer(c.Key); student >= 0 && c.Option == 0 {
			r.history.Learners[student].Finished = 1
		}
	}
}

// offer notes that a student has seen all assignments so far. It returns the student's number, or -1 if there is
// nothing to offer or no room for another student.
func (r *Room) offer(key string) int {
	h := &r.history
	if len(h.Assignments) == 0 || r.Closed {
		return -1
	}
	hash := fnv.New64a()
	_, _ = hash.Write([]byte(key)) // It never fails.
	sum := hash.Sum64()
	student := slices.IndexFunc(h.Learners, func(l learner) bool { return l.Key == sum })
	if student < 0 {
		if len(h.Learners) == learnersMax {
			return -1
		}
		student, h.Learners = len(h.Learners), append(h.Learners, learner{Key: sum})
	}
	h.Learners[student].Offered = len(h.Assignments)
	return student
}

// assignmentOf returns the index of the assignment that a request refers to, or -1.
func (r *Room) assignmentOf(d Delivery) int {
	if d.Asked == 0 && r.Question != nil {
		d.Asked = r.Questions
	}
	return slices.IndexFunc(r.history.Assignments, func(a Assignment) bool {
		if d.AskID != "" {
			return a.AskID == d.AskID
		}
		return a.Asked == d.Asked
	})
}

// finish records that a student has finished an assignment, and tells the teacher and the student's pages.
func (r *Room) finish(p *page, assignment int, name string, send Sender) *refusal {
	student := r.offer(p.key)
	if student < 0 || len(name) > nameBytesMax {
		return errTooLarge
	}
	l := &r.history.Learners[student]
	l.Finished |= 1 << assignment
	if name != "" {
		l.Name = name
	}
	report := Report{Progress: r.progress(student)}
	a := r.now(false)
	for _, own := range r.pages {
		if own.key == p.key {
			send(own.conn, withTrailer(&a, &report))
		}
	}
	r.announce(true, nil, Answer{}, report, send)
	return nil
}

// assignments returns the assignments with their text, which is stored only once, in the question or its poll.
func (r *Room) assignments() []Assignment {
	all := slices.Clone(r.history.Assignments)
	for i, a := range all {
		if a.Poll < len(r.history.Polls) {
			all[i].Text = r.history.Polls[a.Poll].Question.Text
		} else if r.Question != nil {
			all[i].Text = r.Question.Text
		}
	}
	return all
}

// progress returns a list with the progress of one student, or an empty list for -1.
func (r *Room) progress(student int) []Progress {
	if student < 0 {
		return nil
	}
	l := r.history.Learners[student]
	p := Progress{Student: student, Name: l.Name, Offered: l.Offered}
	for i := range r.history.Assignments {
		if l.Finished&(1<<i) != 0 {
			p.Finished = append(p.Finished, i)
		}
	}
	return []Progress{p}
}

func (r *Room) everyonesProgress() []Progress {
	var all []Progress
	for student := range r.history.Learners {
		all = append(all, r.progress(student)...)
	}
	return all
}
