package ctl

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/version"
)

// Options is how to print, and what an answer does not contain.
type Options struct {
	Format    script.Format
	Hex       bool
	ValueOnly bool   // get --print-value-only
	Warn      bool   // del KEY RANGE_END without --range
	Member    uint64 // the ID of the member that the call names, if it names one
	Leader    uint64 // move-leader: who led before
	Prompted  bool   // txn -i
	Name      string // member add: the name of the new member, if it is not one such as n4
	Version   version.Etcd
}

// printer collects what goes to the two streams.
type printer struct {
	Options
	out, err strings.Builder
	exit     int
}

func (p *printer) done() (stdout, stderr string, exit int) {
	return p.out.String(), p.err.String(), p.exit
}

// line prints the parts as one line.
func (p *printer) line(parts ...string) {
	for _, part := range parts {
		p.out.WriteString(part)
	}
	p.out.WriteByte('\n')
}

// fail prints an error and says how etcdctl exits.
func (p *printer) fail(exit int, text string) {
	p.err.WriteString("Error: " + text + "\n")
	p.exit = exit
}

func (p *printer) unsupported() {
	p.fail(ExitBadFeature, p.Format.String()+" not supported as output format")
}

func unsigned(n uint64) string { return strconv.FormatUint(n, 10) }

func boolean(b bool) string { return strconv.FormatBool(b) }

func memberID(id uint64) string { return strconv.FormatUint(id, 16) }

// padded returns a number in hexadecimal, filled up to 16 characters: %16x.
func padded(text string) string {
	return strings.Repeat(" ", max(0, 16-len(text))) + text
}

func leaseID(id int64) string { return fmt.Sprintf("%016x", id) }
