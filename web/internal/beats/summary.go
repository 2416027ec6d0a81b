package beats

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/naming"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

const sentencesMost = 3

// weights say which beats matter most in a summary. Beats of other kinds are left out of it.
var weights = map[kind]int{violated: 9, votedTwice: 8, answered: 7, elected: 7, atMember: 6,
	truncated: 6, snapshotRestored: 6, withheld: 6, messageFault: 5, commanded: 5, notified: 5, steppedDown: 4,
	caughtUp: 3, reconfigured: 3, kubeWritten: 2}

// Summary suggests a caption for the beats of a step. Its {FACT}s are for the end of the step, whose facts are given.
// Textbook Raft has no revisions.
func Summary(told []Beat, end fact.Lookup, textbook bool) string {
	leader, _ := fact.Named("leader", end) // These facts exist.
	revision, _ := fact.Named("revision", end)
	var sentences []string
	for _, b := range highlights(told, leader) {
		sentence := b.sentence()
		if b.topic.kind == elected {
			sentence = tr.T("%s wins the election for term %s.", "{leader}", "{term}")
			if followsOneCrash(told) {
				sentence = tr.T("%s takes over after %s ms.", "{leader}", "{leaderless|n}")
			}
		}
		if b.isPutAt(revision) {
			sentence = tr.T("The write is committed, and becomes revision %s.", "{revision}")
			if textbook {
				sentence = tr.T("The write is committed.")
			}
		}
		if sentence != "" && !slices.Contains(sentences, sentence) {
			sentences = appendSentence(sentences, sentence, b.names())
		}
	}

	gave := func(is func(script.Command) bool) bool {
		return slices.ContainsFunc(told, func(b Beat) bool { return is(b.chapter.Command) })
	}
	switch {
	case leader == "none":
		sentences = append(sentences, tr.T("The cluster has no leader."))
	case len(sentences) >= sentencesMost:
	case gave(isLoad) && !textbook:
		sentences = append(sentences, tr.T("The store is now at revision %s.", "{revision|n}"))
	case gave(isFault) && !slices.ContainsFunc(told, func(b Beat) bool { return b.topic.kind == elected }):
		sentences = append(sentences, tr.T("%s is still the leader.", "{leader}"))
	}
	return strings.Join(sentences, " ")
}

func (b *Beat) isPutAt(revision string) bool {
	if b.topic.kind != answered || b.last().Client.Operation.Outcome != client.Acknowledged {
		return false
	}
	op := &b.last().Client.Operation
	_, isPut := op.Response.Body.(api.PutReply)
	return isPut && strconv.FormatInt(op.Response.Header.Revision, 10) == revision
}

func isLoad(c script.Command) bool {
	_, is := c.(script.Load)
	return is
}

func isFault(c script.Command) bool {
	switch c.(type) {
	case script.Crash, script.Split:
		return true
	}
	return false
}

// appendSentence joins two short sentences about one subject, as in "n1 starts and catches up."
func appendSentence(sentences []string, next, subject string) []string {
	predicate, isAbout := strings.CutPrefix(next, subject+" ")
	last := len(sentences) - 1
	if last < 0 || !isAbout {
		return append(sentences, next)
	}
	earlier, wasAbout := strings.CutPrefix(sentences[last], subject+" ")
	if !wasAbout || strings.Count(earlier, " ") > 1 {
		return append(sentences, next)
	}
	sentences[last] = tr.T("%s and %s", strings.TrimSuffix(sentences[last], "."), predicate)
	return sentences
}

// highlights returns the weightiest beats in their order. Among equals, later ones are closer to the outcome.
func highlights(told []Beat, leader string) (chosen []*Beat) {
	hasOutcome := false
	for i := range slices.Backward(told) {
		b := &told[i]
		isDeposed := b.topic.kind == elected && b.last().Where.String() != leader
		if weights[b.topic.kind] > 0 && !isDeposed && b.sentence() != "" {
			chosen = append(chosen, b)
			hasOutcome = hasOutcome || b.topic.kind != commanded && b.topic.kind != atMember
		}
	}
	order.Stable(chosen, func(a, b *Beat) int { return weights[b.topic.kind] - weights[a.topic.kind] })
	chosen = chosen[:min(len(chosen), sentencesMost)]

	// A step that stops in the middle of something is about how far that has come.
	if last := len(told) - 1; !hasOutcome && last >= 0 && weights[told[last].topic.kind] == 0 {
		chosen = append(chosen[:min(len(chosen), sentencesMost-1)], &told[last])
	}
	order.Sort(chosen, func(a, b *Beat) int { return cmp.Compare(a.Seq(), b.Seq()) })
	return chosen
}

// followsOneCrash reports whether the cluster was without a leader just once, because the leader crashed.
func followsOneCrash(told []Beat) bool {
	crashed, elections := false, 0
	for i := range told {
		b := &told[i]
		if b.topic.kind == elected {
			elections++
		}
		isCrash := b.topic.kind == atMember && b.last().Member.Kind == etcd.Crashed
		if isCrash && elections == 0 && slices.Contains(b.subjects(), b.last().known.leader) {
			crashed = true
		}
	}
	return crashed && elections == 1
}

// sentence leaves out text that a caption would read as a fact or a slider, such as a JSON value.
func (b *Beat) sentence() string {
	text := b.Words().Text
	switch b.topic.kind {
	case answered:
		text = b.outcome()
	case atMember:
		text = b.memberSentence()
	case caughtUp:
		text = tr.N(len(b.subjects()), "%s catches up", "%s catch up", b.names())
	case commanded:
		text = b.commandSentence()
	}

	if text == "" || strings.ContainsAny(text, "{$`") {
		return ""
	}
	return strings.TrimRight(text, ".: ") + "."
}

func (b *Beat) memberSentence() string {
	w := b.Words()
	switch b.last().Member.Kind {
	case etcd.Compacted, etcd.LeaseExpired:
		return w.Text + ". " + w.Detail
	case etcd.AlarmRaised:
		return w.Text + ": " + w.Detail
	case etcd.DefragStarted, etcd.DefragDone: // The members take turns, and one sentence covers them all.
		return tr.T("Defragmentation rewrites the database file without its unused space")
	}
	return w.Text
}

// outcome words a response, or returns "" if it is only a routine success.
func (b *Beat) outcome() string {
	p := b.last()
	op := &p.Client.Operation
	if p.Client.Kind != client.Returned {
		return b.Words().Text
	}
	if op.Outcome != client.Acknowledged {
		_, reason, isWrapped := strings.Cut(op.Err, "desc = ")
		if !isWrapped {
			reason = op.Err
		}
		return b.Words().Text + " (" + reason + ")"
	}

	switch reply := op.Response.Body.(type) {
	case api.PutReply:
		return tr.T("%v's write succeeds", p.Where)
	case api.TxnReply:
		if reply.Succeeded {
			return tr.T("%v's transaction succeeds", p.Where)
		}
		return tr.T("The comparison in %v's transaction fails", p.Where)
	case api.LeaseTimeToLiveReply:
		return tr.T("%v asks how long the lease has left", p.Where)
	case api.DeleteReply:
		return tr.N(int(reply.Deleted), "%d key is deleted", "%d keys are deleted", reply.Deleted)
	case api.LeaseGrantReply:
		return tr.T("%v gets a lease for %d seconds", p.Where, reply.TTL)
	case api.RangeReply:
		if reply.Count == 1 && len(reply.KVs) == 1 && reply.KVs[0].Value != "" {
			return tr.T("The read returns %s", readings.Returned(reply.KVs[0].Value))
		}
		return tr.N(int(reply.Count), "The read finds %d key", "The read finds %d keys", reply.Count)
	}
	return ""
}

// commandSentence says what a command does, where no later beat says it better.
func (b *Beat) commandSentence() string {
	switch c := b.last().Command.(type) {
	case script.Split, script.Heal, script.ControllerAdd:
		return b.Words().Text
	case script.ControlPlaneStart:
		return tr.T("An API server and the controllers start")
	case script.Disk:
		if c.Member != "all" && c.Member != "" {
			return map[script.DiskState]string{
				script.DiskOK:    tr.T("%s's disk is back to normal", c.Member),
				script.DiskSlow:  tr.T("%s's disk becomes %d× slower", c.Member, c.Factor),
				script.DiskStall: tr.T("%s's disk stalls", c.Member),
				script.DiskFull:  tr.T("%s's disk is full", c.Member),
			}[c.State]
		}
	case script.Watch:
		return tr.T("A client watches %s", naming.Verbatim(c.Key))
	case script.Cut:
		return b.Words().Detail
	}
	return ""
}
