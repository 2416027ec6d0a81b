package observer

import "github.com/etcdscope/etcdscope/core/check"

// Loss returns whose data was lost by hand, in which term, and whether a rule was broken by it.
func (o *Observer) Loss() (who string, term uint64, shown bool) {
	if o.loss.who != 0 {
		who = o.loss.who.String()
	}
	return who, o.loss.term, o.loss.shown
}

// Mixed reports whether a member runs that has applied nothing newer.
func (o *Observer) Mixed(at Moment) bool { return o.mixed(&at) || o.loss.mixed }

// LoseNow makes the loss as old as the history, in the next term.
func (o *Observer) LoseNow() { o.loss.at, o.loss.term = o.history.Len(), o.loss.term+1 }

// Judge returns the rule that a violation breaks, if nothing explains it.
func (o *Observer) Judge(at Moment, v *check.Violation) *check.Violation {
	o.judge(&at, v)
	return at.Broken
}

// Elected and Applied let the judges see what no member does.
func (o *Observer) Elected(member, term uint64) *check.Violation {
	return o.judges.Safety.Elected(member, term)
}
func (o *Observer) Applied(member uint64, changes ...*check.Change) *check.Violation {
	return o.judges.Store.Applied(member, changes)
}
