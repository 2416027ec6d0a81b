package certificates

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Detail is one handshake, check by check.
type Detail struct {
	Connection     Connection
	Title, Address string
	Sentence       string
	Today          string // the simulated date, if the cards have dates to compare with it
	Cards          []Card
	Errors         []Report
}

// Card is what one end checks about the other.
type Card struct {
	Title       string
	File, Trust string // the certificate, and the CA file that it is checked against
	Rows        []Row
	Note        string // in place of the rows
}

// Row is one check. Its State is Open if it passed, Failed, or Closed if the handshake did not get that far.
type Row struct {
	Label, Text string
	State       State
}

// Report is the error that one end prints or logs.
type Report struct{ Label, Text string }

var checkLabels = map[string]string{checkDates: tr.Mark("Dates"), checkName: tr.Mark("Name"),
	checkIssuer: tr.Mark("Issuer"), checkUsage: tr.Mark("Usage"), checkAllowed: tr.Mark("Allowed")}

func (a attempt) detail() Detail {
	from, to := a.caller(), a.To.String()
	d := Detail{Connection: a.connection(), Title: from + " → " + to, Address: quoted(a.Address), Sentence: a.sentence()}
	if a.oneWay {
		d.Sentence += " " + tr.T("Raft still works over the connection in the other direction.")
	}
	if a.shown.Failed == checkScheme {
		d.Cards = []Card{{Title: tr.T("Both ends have to use TLS, or neither"),
			Rows: []Row{schemeRow(from, a.shown.Client), schemeRow(to, a.shown.Server)}}}
	} else {
		d.Cards = []Card{a.serverCard(), a.clientCard()}
	}
	if slices.ContainsFunc(d.Cards, Card.hasDates) {
		day, _ := dayAndClock(a.when)
		d.Today = tr.T("Simulated date: %s", day)
	}

	const errorLengthMost = 400
	for _, r := range []Report{{from, a.shown.Client.Error}, {to, a.shown.Server.Error}} {
		label := tr.T("%s reports", r.Label)
		if a.state == AtRisk {
			label = tr.T("%s would report", r.Label)
		}
		if r.Text != "" {
			d.Errors = append(d.Errors, Report{label, membernames.Verbatim(tr.Clip(r.Text, errorLengthMost))})
		}
	}
	return d
}

func (card Card) hasDates() bool {
	return slices.ContainsFunc(card.Rows, func(row Row) bool { return row.Label == tr.Lookup(checkLabels[checkDates]) })
}

// dayAndClock writes a time in Unix seconds as 2026-01-01 and 00:00:00.
func dayAndClock(unix int64) (day, clock string) {
	day, clock, _ = strings.Cut(kubeapi.Timestamp(sim.Time(unix-sim.Epoch)*sim.Second), "T")
	return day, strings.TrimSuffix(clock, "Z")
}

func schemeRow(name string, end world.TLSEnd) Row {
	if end.TLS {
		return Row{name, "https", Open}
	}
	return Row{name, "http", Failed}
}

// side is the half of a handshake in which one end checks the other's certificate.
type side struct {
	owner, checker world.TLSEnd
	host           string // that the certificate has to list
	when           int64
	order          []string
	failed         string // the check that fails here, if any
	reached        bool
}

func (a attempt) serverCard() Card {
	r := a.shown
	s := side{owner: r.Server, checker: r.Client, host: r.Host, when: a.when, reached: true,
		order: []string{checkDates, checkName, checkIssuer, checkUsage}}
	if a.Program == "curl" {
		s.order = []string{checkIssuer, checkUsage, checkDates, checkName}
	}
	if !r.ClientsFault {
		s.failed = string(r.Failed)
	}
	if !r.Client.Verifies && s.failed == "" {
		return Card{Title: "1. " + tr.T("%s accepts any certificate", a.caller()), File: quoted(r.Server.CertFile),
			Note: tr.T("The connection is encrypted, but anyone could be at the other end.")}
	}
	return s.card("1. " + tr.T("%s checks %s's certificate", a.caller(), a.To))
}

func (a attempt) clientCard() Card {
	r := a.shown
	if !r.Server.Verifies {
		return Card{Title: "2. " + tr.T("%s asks for no certificate", a.To), Note: tr.T("Anyone can connect to this port.")}
	}
	s := side{owner: r.Client, checker: r.Server, host: r.Source, when: a.when, reached: r.Failed == "" || r.ClientsFault,
		order: []string{checkDates, checkIssuer, checkUsage}}
	if r.ClientsFault {
		s.failed = string(r.Failed)
	}
	return s.card("2. " + tr.T("%s checks %s's certificate", a.To, a.caller()))
}

// card lists the checks in the order in which they are made. The first failure ends the handshake.
func (s side) card(title string) Card {
	card := Card{Title: title, File: quoted(s.owner.CertFile),
		Trust: cmp.Or(quoted(s.checker.CAFile), tr.T("the system's CAs"))}
	if s.owner.Chain == nil || s.failed == checkKey {
		card.Rows = []Row{s.fileRow()}
		return card
	}

	if s.failed != "" && !slices.Contains(s.order, s.failed) { // etcd's own checks follow Go's.
		s.order = append(s.order, s.failed)
	}
	passing := s.reached && s.checker.Verifies
	for _, check := range s.order {
		row := Row{Label: tr.Lookup(checkLabels[check])}
		if check == s.failed {
			row.State = Failed
			passing = false
		} else if passing {
			row.State = Open
		}
		row.Text = s.finding(check, row.State)
		card.Rows = append(card.Rows, row)
	}
	return card
}

func (s side) fileRow() Row {
	row := Row{Label: tr.T("Files"), Text: tr.T("the key is missing, or belongs to another certificate")}
	if s.owner.CertFile == "" {
		row.Text = tr.T("no certificate")
	} else if s.owner.Chain == nil {
		row.Text = tr.T("the certificate is missing or damaged")
	}
	if s.reached {
		row.State = Failed
	}
	return row
}

// finding says what a check finds in the certificate.
func (s side) finding(check string, state State) string {
	c := s.owner.Chain[0]
	switch check {
	case checkDates:
		return s.dates(c, state)
	case checkName:
		return s.names(c, state)
	case checkIssuer:
		return s.issuer(c, state)
	case checkUsage:
		usages := [...]string{tr.Mark("any"), tr.Mark("server only"), tr.Mark("client only"), tr.Mark("server and client")}
		return tr.Lookup(usages[int(c.Usages)%len(usages)])
	}
	if hosts := s.checker.AllowedHosts; hosts != nil {
		return tr.T("only certificates that list %s", quoted(strings.Join(hosts, ", ")))
	}
	return tr.T("only the common name %s, not %s", quoted(strings.Join(s.checker.AllowedCNs, ", ")),
		cmp.Or(quoted(c.Subject.CommonName), tr.T("an empty one")))
}

func (s side) dates(c *world.Certificate, state State) string {
	day, clock := dayAndClock(c.NotAfter)
	switch {
	case s.when > c.NotAfter:
		return tr.T("expired %s", day+" "+clock)
	case state == Failed:
		return tr.T("CA expired")
	}
	return tr.T("valid until %s", day)
}

func (s side) names(c *world.Certificate, state State) string {
	listed := quoted(strings.Join(slices.Concat(c.IPs, c.DNSNames), ", "))
	switch {
	case state == Open:
		return tr.T("valid for %s", quoted(s.host))
	case listed == "":
		return tr.T("lists no names or addresses")
	case state == Failed:
		return tr.T("lists %s, but not %s", listed, cmp.Or(quoted(s.host), tr.T("its own address")))
	}
	return listed
}

func (s side) issuer(c *world.Certificate, state State) string {
	name := quoted(cmp.Or(c.Issuer.CommonName, c.Issuer.String()))
	var trusted []string
	for _, ca := range s.checker.Trusts {
		trusted = append(trusted, quoted(cmp.Or(ca.Subject.CommonName, ca.Subject.String())))
	}
	switch {
	case state != Failed:
		return tr.T("signed by %s", name)
	case c.IssuedBy(c):
		return tr.T("self-signed")
	case trusted == nil:
		return tr.T("signed by %s, which is not trusted", name)
	case slices.Contains(trusted, name):
		return tr.T("signed by a different CA that is also named %s", name)
	}
	return tr.T("signed by %s, not by %s", name, quoted(strings.Join(trusted, ", ")))
}
