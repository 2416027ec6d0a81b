package pki

import (
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Lengths of time, in seconds.
const (
	Day      = 24 * 60 * 60
	Year     = 365 * Day
	Backdate = 5 * 60 // how long before its making a certificate from kubeadm or cfssl is valid
)

// LastDate is the end of the year 9999, which is the latest date that a certificate can hold.
const LastDate = 253_402_300_799

// Unix returns an instant of a run in Unix seconds, on the calendar that date and the logs use.
func Unix(now sim.Time) int64 { return sim.Epoch + int64(now/sim.Second) }

// Timestamp writes a date as in RFC 3339: 2026-01-01T00:00:00Z.
func Timestamp(unix int64) string { return kubeapi.Timestamp(sim.Time(unix-sim.Epoch) * sim.Second) }

// ExpiryError returns what Go says about a certificate that has expired.
func (c *Certificate) ExpiryError(now int64) string {
	return "x509: certificate has expired or is not yet valid: current time " + Timestamp(now) + " is after " +
		Timestamp(c.NotAfter)
}
