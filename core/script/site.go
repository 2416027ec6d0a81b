package script

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// SiteNameMax is the length of the longest name of a site.
const SiteNameMax = 16

// Place moves a client, an API server or a stopped member to a site.
type Place struct{ Machine, Site Name }

func (Place) command() {}

func (c Place) String() string { return "place " + string(c.Machine) + " " + string(c.Site) }

// IsSite reports whether a site could have the name. Anything that looks like a machine is ruled out, so that n10
// remains a mistake.
func (n Name) IsSite() bool {
	name := string(n)
	isInvalid := func(r rune) bool { return !isLetter(r) && r != '-' && (r < '0' || r > '9') }
	if name == "" || len(name) > SiteNameMax || strings.ContainsFunc(name, isInvalid) {
		return false
	}
	if !isLetter(rune(name[0])) || strings.HasSuffix(name, "-") {
		return false
	}

	stem := strings.TrimRight(name, "0123456789")
	isMachine := stem != name && slices.Contains([]string{"n", "c", "a"}, stem)
	isReserved := slices.Contains([]Name{TheLeader, AFollower, All, byItself, "none"}, n)
	return !isMachine && !isReserved
}

// CheckSites returns a mistake for each of the sites that a script's faults name and its run does not have. Commands
// are parsed without their run, so the parser has to accept any name that a site could have.
func CheckSites(list []Statement, sites []string) (errs Errors) {
	for _, s := range list {
		var names []Name
		switch s := s.(type) {
		case Do:
			names = Targets(s.Command)
		case At:
			names = Targets(s.Command)
		}
		for _, name := range names {
			if name.IsSite() && !slices.Contains(sites, string(name)) && len(errs) < ErrorsMax {
				errs = append(errs, NewError(s.Where().Line, columnOf(name, s), UnknownSite(name, sites)))
			}
		}
	}
	return errs
}

// columnOf returns where a name is in a statement, as long as it was typed with the usual spacing.
func columnOf(name Name, s Statement) int {
	list, _, _ := words(1, s.String()) // A statement's own text has no mistakes.
	for _, w := range pieces(list[1:], "|,") {
		if w.text == string(name) {
			return s.Where().Col + w.col - 1
		}
	}
	return s.Where().Col
}

// UnknownSite says that a name is neither a machine nor one of a run's sites.
func UnknownSite(name Name, sites []string) msg.Text {
	if len(sites) == 0 {
		return msg.New("%q is not a member, and this run has no sites. Use a name from n1 to n9, leader or follower.",
			string(name))
	}
	return msg.New("%q is not a member or a site. The sites are: %s.", string(name), strings.Join(sites, ", "))
}

// target reads what a fault applies to: a role, a site, or else a machine that another function reads.
func (r *reader) target(machine func() Name) Name {
	if r.err != nil || len(r.words) == 0 {
		return machine()
	}
	name := Name(r.words[0].text)
	if !name.IsRole() && !name.IsSite() {
		return machine()
	}
	r.words = r.words[1:]
	return name
}

// placeMachine reads MACHINE SITE.
func (r *reader) placeMachine() Place {
	machine := r.place()
	w, ok := r.next(msg.Mark("a site such as west"))
	if ok && !Name(w.text).IsSite() {
		r.fail(w.col, "%q is not a site. Use one of the names in the sites setting.", w.text)
	}
	return Place{machine, Name(w.text)}
}
