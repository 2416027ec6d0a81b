package beats

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Words is a beat in the current language.
type Words struct {
	Text   string // a headline without a period
	Detail string // the reason or the consequence; may be empty
	Tone   wire.Tone
}

func say(template string, args ...any) Words { return Words{Text: tr.T(template, args...)} }

func (w Words) and(template string, args ...any) Words {
	w.Detail = tr.T(template, args...)
	return w
}

// because adds a detail that comes from elsewhere, such as an error.
func (w Words) because(reason string) Words {
	w.Detail = tr.Clip(reason, 120)
	return w
}

func (w Words) good() Words {
	w.Tone = wire.Good
	return w
}

func (w Words) bad() Words {
	w.Tone = wire.Bad
	return w
}

// Words puts the beat into words.
func (b *Beat) Words() Words {
	p := b.last()
	switch b.topic.kind {
	case commanded:
		return commandWords(&p.Record, &p.known)
	case violated:
		return say("Broken guarantee: %s", readings.Guarantee(p.Rule)).
			and("The run stops here. Go back to try something else.").bad()
	case messageFault:
		if p.Kind == journal.Held {
			return say("A message from %v to %v is held", p.Packet.From, p.Packet.To).because(contents(p.Packet))
		}
		return say("A message from %v to %v is dropped", p.Packet.From, p.Packet.To).because(contents(p.Packet)).bad()
	case unreached:
		switch p.Packet.Raft().Type {
		case raft.MsgProp:
			return say("The request never reaches %s", b.names()).bad()
		case raft.MsgVote:
			return say("%v misses %v's vote request", p.Packet.To, p.Packet.From).and("It is still starting.").bad()
		case raft.MsgAppResp:
			return say("%v's reply never reaches %s", p.Packet.From, b.names()).bad()
		}
		return say("%v's append never reaches %s", p.Packet.From, b.names()).bad()
	case atMember:
		return b.memberWords()
	case requested, answered, notified, backgroundRequest:
		return b.clientWords()
	case moreWrites:
		return say("More writes follow").and("They come too fast to list here. The log has them all.")
	case readConfirmed:
		return say("%v learns that the read needs entry %d", p.Where, p.Member.Index).
			and("It responds once it has applied that entry.")
	case kubeRequested, kubeAnswered, kubeNotified:
		return kubernetesWords(p.Packet, &p.known)
	case kubeWritten:
		return kubeWriteWords(p)
	case heartbeat:
		return say("%v sends heartbeats", p.Where).and("Each one that arrives resets a follower's election timer.")
	case timePassed:
		return say("Time passes")
	}
	return cmp.Or(b.electionWords(), b.replicationWords(), b.repairWords())
}

// contents says what a message carries.
func contents(p *journal.Packet) string {
	if m := p.Raft(); m != nil && m.Type == raft.MsgApp && len(m.Entries) > 0 {
		return tr.T("It carries %s.", Entries(m.Index+1, m.Index+raft.Index(len(m.Entries))))
	}
	return p.Label()
}

func (b *Beat) memberWords() Words {
	p, n, names := b.last(), len(b.subjects()), b.names()
	switch e := &p.Member; e.Kind {
	case etcd.Crashed:
		if etcd.WasStopped(e.Text) {
			return Words{Text: tr.N(n, "%s shuts down", "%s shut down", names)}
		}
		if strings.Contains(e.Text, "permanently removed") {
			return Words{Text: tr.N(n, "%s shuts down", "%s shut down", names)}.because(e.Text)
		}
		w := Words{Text: tr.N(n, "%s crashes", "%s crash", names)}.bad()
		if _, asked := b.chapter.Command.(script.Crash); !asked && e.Text != "" {
			return w.because(e.Text)
		}
		if e.Count > 0 {
			return w.because(tr.N(e.Count, "%v loses %d entry that was not on its disk yet.",
				"%v loses %d entries that were not on its disk yet.", p.Where, e.Count))
		}
		if slices.Contains(b.subjects(), p.known.leader) {
			if p.known.unlogged {
				return w.and("The write has not reached its log.")
			}
			return w.and("Writes wait for a new leader.")
		}
		return w
	case etcd.Started:
		return Words{Text: tr.N(n, "%s starts", "%s start", names)}
	case etcd.Paused:
		return Words{Text: tr.N(n, "%s freezes", "%s freeze", names)}.and("Incoming messages queue up.").bad()
	case etcd.Resumed:
		return Words{Text: tr.N(n, "%s resumes", "%s resume", names)}
	case etcd.AwaitsLeader:
		return say("The request waits at %s", names).and("No leader is known there.")
	case etcd.Compacted:
		return say("The history is compacted").and("Revisions before %d can no longer be read.", e.Revision)
	case etcd.AlarmRaised:
		return say("An alarm is raised").because(e.Text).bad()
	case etcd.AlarmCleared:
		return say("An alarm is cleared").because(e.Text).good()
	case etcd.LeaseExpired:
		return say("A lease expires").and("Its keys are deleted once the revocation is committed.")
	case etcd.DefragStarted:
		return say("Defragmentation starts on %s", names).and("It blocks reads and writes there.")
	case etcd.DefragDone:
		return say("Defragmentation ends on %s", names)
	}
	return journalWords(&p.Record).bad()
}

func (b *Beat) clientWords() Words {
	p := b.last()
	op := &p.Client.Operation
	switch p.Client.Kind {
	case client.Called:
		return say("%v sends a request", p.Where).because(readings.Asked(op))
	case client.WatchReceived:
		return Words{Text: tr.N(len(b.subjects()), "%s's watch reports the change", "The watches of %s report the change",
			b.names())}
	case client.WatchBroken:
		return say("%v's watch is disconnected", p.Where).and("It will try to resume where it left off.")
	case client.WatchEnded:
		return say("%v's watch ends", p.Where).because(p.Client.Text)
	case client.Returned:
	default:
		return journalWords(&p.Record)
	}

	switch _, rejection := op.Rejection(); {
	case rejection != "":
		return say("%v's request fails", p.Where).and("Every TLS handshake failed, so it was never sent.").bad()
	case b.topic.kind == backgroundRequest:
		return say("%v makes its next background request", p.Where).
			because(readings.Asked(op) + ": " + tr.Of(op.ResultText()))
	case op.Outcome == client.Acknowledged:
		return say("%v gets its response", p.Where).because(tr.Of(op.ResultText())).good()
	case op.Reported() == client.Indeterminate && op.Request.Changes():
		return say("%v's write has an unknown outcome", p.Where).because(op.Err).bad()
	}
	return say("%v's request fails", p.Where).because(op.Err).bad()
}

// journalWords is for rare events, which keep the journal's own wording.
func journalWords(r *journal.Record) Words {
	phrase := strings.Replace(tr.Of(r.Phrase()), "|", " ", 1)
	headline, reason, _ := strings.Cut(phrase, ": ")
	return Words{Text: tr.Clip(r.Where.String()+" "+strings.TrimSpace(headline), 80)}.because(reason)
}

// names lists the beat's subjects, as in "n1, n2 and n3".
func (b *Beat) names() string {
	var names []string
	for _, h := range b.subjects() {
		names = append(names, h.String())
	}
	last := len(names) - 1
	if last == 0 {
		return names[0]
	}
	return tr.T("%s and %s", strings.Join(names[:last], ", "), names[last])
}
