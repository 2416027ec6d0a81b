package ctl

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
)

// The exit codes (etcd pkg/cobrautl/error.go).
const (
	ExitSuccess       = 0
	ExitError         = 1
	ExitBadConnection = 2
	ExitInvalidInput  = 3
	ExitBadFeature    = 4
	ExitInterrupted   = 5
	ExitBadArgs       = 128
)

// OptionsOf returns what a command says about printing.
func OptionsOf(c script.Call) Options {
	return Options{Format: c.Format, Hex: c.Hex, ValueOnly: c.ValueOnly, Warn: len(c.Warnings()) > 0, Prompted: c.Prompted,
		Name: c.Name}
}

// Print prints the answer to a call.
func Print(call api.Call, reply api.Reply, o Options) (stdout, stderr string, exit int) {
	p := &printer{Options: o}
	p.warn(call)
	switch c := call.(type) {
	case api.Auth:
		p.auth(c, reply)
		return p.done()
	case api.Compaction, api.Snapshot:
		p.simple(call, reply) // whatever the format
		return p.done()
	}
	if k, ok := reply.Body.(api.LeaseKeepAliveReply); ok && k.TTL <= 0 { // client/v3 lease.go, KeepAliveOnce
		p.fail(ExitBadConnection, api.ErrLeaseNotFound)
		return p.done()
	}
	if r, ok := call.(api.Range); ok && !p.fits(r) {
		return p.done()
	}
	if p.refusesVolume(replyVolume(reply.Body), "The request succeeded; ask for less with --limit or --keys-only.") {
		return p.done()
	}
	switch o.Format {
	case script.Simple:
		p.simple(call, reply)
	case script.Fields:
		p.fields(call, reply)
	case script.JSON:
		p.json(call, reply)
	case script.Table:
		p.table(call, reply)
	case script.Protobuf:
		p.protobuf(call, reply)
	}
	return p.done()
}

// PrintError prints that a call failed. The text is what the member, or the client, said.
func PrintError(call api.Call, text string, o Options) (stdout, stderr string, exit int) {
	if unsupported.Is(text, unsupported.Exit) {
		return "", text + "\n", unsupported.Exit
	}
	p := &printer{Options: o}
	p.warn(call)
	text = errorText(text)
	switch call.(type) {
	case api.LeaseGrant:
		p.fail(ExitError, "failed to grant lease ("+text+")")
	case api.LeaseRevoke:
		p.fail(ExitError, "failed to revoke lease ("+text+")")
	case api.LeaseTimeToLive, api.LeaseLeases, api.LeaseKeepAlive:
		p.fail(ExitBadConnection, text)
	case api.Snapshot:
		p.fail(ExitInterrupted, streamErrorText(text))
	default:
		p.fail(ExitError, text)
	}
	return p.done()
}

// errorText returns an error as the Go client has it: texts that it knows as they are, others in gRPC's words
// (api/v3rpc/rpctypes/error.go, Error).
func errorText(text string) string {
	code := api.CodeOf(text)
	if code == api.Unknown || code == api.Unimplemented || text == api.ErrConnection || text == api.ErrTimedOut ||
		text == api.ErrKeepalive || api.IsSizeError(text) {
		return "rpc error: code = " + string(code) + " desc = " + text
	}
	return text
}

// warn prints what etcdctl says before it asks: of a range to be deleted that nobody confirmed (del_command.go), and of
// what a transaction is to be (txn_command.go).
func (p *printer) warn(call api.Call) {
	if p.Prompted {
		p.out.WriteString(script.Prompts(script.TxnPrompts))
	}
	if d, ok := call.(api.DeleteRange); ok && p.Warn {
		p.err.WriteString(script.Warning(d))
	}
}

// fits refuses the flags of a get that go with one format only. etcdctl looks at them when it has the answer
// (get_command.go).
func (p *printer) fits(r api.Range) bool {
	switch {
	case r.CountOnly && p.Format != script.Fields:
		p.fail(ExitBadArgs, "--count-only is only for `--write-out=fields`")
	case p.ValueOnly && p.Format != script.Simple:
		p.fail(ExitBadArgs, "print-value-only is only for `--write-out=simple`")
	default:
		return true
	}
	return false
}
