package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// recordWords describes a record as a verb, which the page emphasizes, and the rest. Both are one message with a "|"
// between them, so that a translator sees the whole phrase.
func recordWords(r *journal.Record) (verb, detail string) {
	verb, detail, _ = strings.Cut(recordPhrase(r), "|")
	return verb, tr.Clip(detail, commandMost)
}

// recordPhrase differs from the journal's own text in two ways: messages have the labels that they have on the stage,
// and times are written as they are on the timeline.
func recordPhrase(r *journal.Record) string {
	p := r.Packet
	if p == nil {
		if e := &r.Member; r.Kind == journal.AtMember && e.Kind == etcd.SyncStarted && e.Until != 0 {
			return tr.T("is writing|%v to disk until %v", e.WrittenText(), tr.Clock(e.Until))
		}
		if text := cmdtext.ByProgram(r.Command); text != "" {
			return "|" + text
		}
		if r.Command != nil {
			return strings.Replace(tr.Of(r.Phrase()), r.Command.String(), cmdtext.Line(r.Command), 1)
		}
		return tr.Of(r.Phrase())
	}
	label, _ := name(p)
	switch r.Kind {
	case journal.Sent:
		return tr.T("sent|to %v: %s", p.To, label)
	case journal.Received:
		return tr.T("received|from %v: %s", p.From, label)
	case journal.Lost:
		return tr.T("lost|a message from %v to %v: %s (%s)", p.From, p.To, label, reason(r))
	}
	return tr.T("held|a message from %v to %v: %s", p.From, p.To, label)
}

// recordTitle describes a record in one line.
func recordTitle(r *journal.Record) string {
	verb, detail := recordWords(r)
	if r.Kind == journal.AtClient && r.Client.Kind == client.Returned && detail != "" {
		return r.Where.String() + ": " + detail // which ends with the result
	}
	if r.Where != 0 {
		verb = r.Where.String() + " " + verb
	}
	return strings.TrimSpace(verb + " " + detail)
}

// reason says why a message was lost or a command had no effect.
func reason(r *journal.Record) string { return tr.Of(r.Reason()) }
