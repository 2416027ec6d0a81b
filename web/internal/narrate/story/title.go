package story

import (
	"reflect"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// maxActions is how many different actions a title names.
const maxActions = 3

// Title says what the user did to start the beat's chapter. One click can give several commands, so those of a kind are
// named as one action: "You crashed n1 and n2", or "You disconnected c3".
func (b *Beat) Title() say.Sentence {
	c, commands := b.chapter, b.last().focus.commands
	if c.request != nil {
		return requestTitle(c.request)
	}
	if len(commands) == 0 {
		return say.That(claim.Always{}, "The cluster starts")
	}

	var phrases []string
	unworded := action{at: c.At}
	for _, a := range actionsOf(c.At, commands) {
		switch phrase := a.phrase().String(); {
		case phrase == "":
			unworded.commands = append(unworded.commands, a.commands[0])
		case !slices.Contains(phrases, phrase):
			phrases = append(phrases, phrase)
		}
	}
	if len(unworded.commands) > 0 {
		phrases = append(phrases, unworded.quotation().String())
	}
	return say.That(claim.Always{}, "You %s", tr.List(phrases[:min(len(phrases), maxActions)]))
}

// action is some commands of the same kind that were given at one instant.
type action struct {
	at       sim.Time
	commands []command
}

func actionsOf(at sim.Time, commands []command) (actions []action) {
	done := slices.DeleteFunc(slices.Clone(commands), func(c command) bool { return c.refused })
	if len(done) == 0 {
		return []action{{at, commands[:1]}}
	}
	for _, c := range done {
		i := slices.IndexFunc(actions, func(a action) bool {
			return a.commands[0].site == c.site && isAlike(a.commands[0].Command, c.Command)
		})
		if i < 0 {
			i = len(actions)
			actions = append(actions, action{at: at})
		}
		actions[i].commands = append(actions[i].commands, c)
	}
	return actions
}

func isAlike(a, b script.Command) bool {
	switch a := a.(type) {
	case script.Crash:
		b, is := b.(script.Crash)
		return is && a.Clean == b.Clean
	case script.Restart:
		b, is := b.(script.Restart)
		return is && a.Force == b.Force
	case script.Disk:
		b, is := b.(script.Disk)
		return is && a.State == b.State
	case script.Call, script.Shell, script.Kubectl:
		return false
	}
	return reflect.TypeOf(a) == reflect.TypeOf(b)
}

// targets returns the machines that a command is aimed at.
func targets(c script.Command) say.Hosts {
	switch c := c.(type) {
	case script.Crash:
		return hostsOf(c.Member)
	case script.Restart:
		return hostsOf(c.Member)
	case script.Pause:
		return hostsOf(c.Member)
	case script.Resume:
		return hostsOf(c.Member)
	case script.Campaign:
		return hostsOf(c.Member)
	case script.Disk:
		return hostsOf(c.Member)
	case script.Wipe:
		return hostsOf(c.Member)
	case script.Cut:
		return hostsOf(c.From, c.To)
	case script.Mend:
		return hostsOf(c.From, c.To)
	}
	return 0
}

// quotation completes "You …" with the commands as they were typed.
func (a action) quotation() say.Sentence {
	var gave claim.All
	var lines []string
	for _, c := range a.commands {
		if line := quoted(c); len(lines) < maxActions && !slices.Contains(lines, line) {
			gave = append(gave, claim.Gave{At: a.at, Command: c.Command})
			lines = append(lines, line)
		}
	}
	return say.That(gave, "ran: %s", strings.Join(lines, "; "))
}

func quoted(c command) string {
	const maxLength = 48
	return tr.Clip(cmdtext.OneLine(c.Command), maxLength)
}

// phrase completes "You …", if we have words for the action.
func (a action) phrase() say.Sentence {
	first := a.commands[0]
	if first.refused {
		return say.That(claim.Always{}, "tried: %s", quoted(first))
	}

	var gave claim.All
	var hosts say.Hosts
	common := ^say.Hosts(0)
	for _, c := range a.commands {
		gave = append(gave, claim.Gave{At: a.at, Command: c.Command, Hosts: sim.Set(targets(c.Command))})
		hosts |= targets(c.Command)
		common &= targets(c.Command)
	}

	if file := cmdtext.SavedFile(first.Command); file != "" {
		return say.That(gave, "saved %s", file)
	}
	if phrase := a.onSites(gave); !phrase.IsZero() {
		return phrase
	}
	return a.onProcess(gave, hosts).Or(a.onNetwork(gave, hosts, common)).Or(a.onSimulator(gave)).Or(a.ofClient(gave))
}

func (a action) onProcess(gave claim.Claim, hosts say.Hosts) say.Sentence {
	first := a.commands[0]
	isLeader := hosts == say.Hosts(0).With(first.leader)
	led := claim.All{gave, claim.Past{Turn: first.turn - 1, Claim: claim.Has(first.leader, claim.Leads)}}
	switch c := first.Command.(type) {
	case script.Crash:
		switch {
		case c.Clean:
			return say.That(gave, "stopped %v", hosts)
		case isLeader:
			return say.That(led, "crashed the leader")
		}
		return say.That(gave, "crashed %v", hosts)
	case script.Restart:
		if c.Force {
			return say.That(gave, "started %v with --force-new-cluster, which drops every other member", hosts)
		}
		return say.That(gave, "started %v", hosts) // It may never have run, so this is not "restarted".
	case script.Pause:
		return say.That(gave, "paused %v", hosts)
	case script.Resume:
		return say.That(gave, "resumed %v", hosts)
	case script.Campaign:
		return say.That(gave, "let %v time out", hosts)
	case script.Wipe:
		return say.That(gave, "wiped the data of %v", hosts)
	case script.Disk:
		return diskPhrase(gave, c.State, disksOf(gave, hosts))
	}
	return say.Sentence{}
}

func disksOf(gave claim.Claim, hosts say.Hosts) say.Sentence {
	if hosts == 0 {
		return say.That(gave, "every disk")
	}
	return say.Plural(gave, hosts.Len(), "the disk of %v", "the disks of %v", hosts)
}

func diskPhrase(gave claim.Claim, state script.DiskState, disks say.Sentence) say.Sentence {
	switch state {
	case script.DiskSlow:
		return say.That(gave, "slowed down %s", disks.String())
	case script.DiskStall:
		return say.That(gave, "stalled %s", disks.String())
	case script.DiskFull:
		return say.That(gave, "filled %s", disks.String())
	}
	return say.That(gave, "fixed %s", disks.String())
}

func (a action) onNetwork(gave claim.Claim, hosts, common say.Hosts) say.Sentence {
	hasCenter := common.Len() == 1 // Each link has the same machine at one end.
	switch c := a.commands[0].Command.(type) {
	case script.Split:
		if side := hostsOf(c.Groups[0]...); isOnlyClients(side) && len(c.Groups) == 2 {
			return say.That(claim.Gave{At: a.at, Command: c, Hosts: sim.Set(side)}, "cut %v off from etcd", side)
		}
		return say.That(gave, "partitioned the network")
	case script.Heal:
		return say.That(gave, "healed the network")
	case script.Latency:
		return say.That(gave, "changed the network's latency")
	case script.Cut:
		if hasCenter {
			return say.That(gave, "disconnected %v from %v", common, hosts&^common)
		}
		if !c.Both && len(a.commands) == 1 {
			return say.That(gave, "blocked messages from %v to %v", hostOf(c.From), hostOf(c.To))
		}
		return say.That(gave, "blocked messages between %v", hosts)
	case script.Mend:
		if hasCenter {
			return say.That(gave, "reconnected %v", common)
		}
		return say.That(gave, "unblocked messages between %v", hosts)
	case script.Hold:
		return say.That(gave, "held a message")
	case script.Deliver:
		return say.That(gave, "delivered a message")
	case script.Delay:
		return say.That(gave, "delayed a message")
	case script.Duplicate:
		return say.That(gave, "duplicated a message")
	case script.Drop:
		return say.That(gave, "dropped a message")
	case script.DropNext:
		return say.That(gave, "dropped an answer")
	case script.Reset:
		return say.That(gave, "reset a client's connections")
	}
	return say.Sentence{}
}

func (a action) onSimulator(gave claim.Claim) say.Sentence {
	switch c := a.commands[0].Command.(type) {
	case script.SwitchRule:
		if c.Off {
			return say.That(gave, "switched off the rule %v", c.Rule)
		}
		return say.That(gave, "switched on the rule %v", c.Rule)
	case script.Timers:
		return say.That(gave, "changed the election timers")
	case script.Password:
		return say.That(gave, "typed a password")
	case script.ExpireCert:
		return say.That(gave, "let a certificate expire on %s", c.Member)
	case script.ExpireTokens:
		return say.That(gave, "let the auth tokens expire")
	case script.AutoCompact:
		return say.That(gave, "had the history compacted")
	case script.Drift:
		return say.That(gave, "changed the speed of a member's clock")
	case script.Corrupt:
		return say.That(gave, "corrupted a database")
	case script.Load:
		return say.That(gave, "started a load")
	case script.SnapshotRestore:
		return say.That(gave, "ran a restore")
	case script.ControlPlaneStart, script.ServerAdd, script.ControllerAdd:
		return say.That(gave, "started Kubernetes components")
	}
	return say.Sentence{}
}

func (a action) ofClient(gave claim.Claim) say.Sentence {
	switch c := a.commands[0].Command.(type) {
	case script.Watch:
		return say.That(gave, "started a watch on %s", Watched(c.Key))
	case script.Lock:
		return say.That(gave, "asked for the lock “%s”", Key(c.Name))
	case script.Elect:
		return say.That(gave, "joined the election “%s”", Key(c.Name))
	case script.Register:
		return say.Plural(gave, len(a.commands), "started a service", "started some services")
	case script.Kill:
		return say.That(gave, "killed a program")
	case script.NameClient:
		return say.Plural(gave, len(a.commands), "named a client", "named the clients")
	case script.InformerAdd:
		return say.That(gave, "started to watch %s", c.Resource)
	case script.Call:
		// Writes from two clients compete, as in a partition, so it matters whose this one is.
		if put, isPut := c.Whole().(api.Put); isPut && c.Client != "" && c.Client != "c1" {
			return say.That(gave, "had %s send the write %s", string(c.Client), Pair(put))
		}
		return callPhrase(gave, c.Whole())
	}
	return say.Sentence{}
}

func callPhrase(gave claim.Claim, call api.Call) say.Sentence {
	switch c := call.(type) {
	case api.Put:
		return say.That(gave, "sent the write %s", Pair(c))
	case api.Range:
		return say.That(gave, "asked to read %s", read(c))
	case api.DeleteRange:
		return say.That(gave, "asked to delete %s", keys(c.Key, c.End))
	case api.Txn:
		return say.That(gave, "sent a transaction")
	case api.Compaction:
		return say.That(gave, "asked for a compaction")
	case api.Defragment:
		return say.That(gave, "asked for a defragmentation")
	}
	return say.Sentence{}
}

// keys names a key or a range of keys.
func keys(key, end string) string {
	switch {
	case end == "":
		return Key(key)
	case key == "\x00" && end == "\x00":
		return tr.T("every key")
	case end == mvcc.PrefixEnd(key):
		return tr.T("the keys under %s", Key(key))
	}
	return tr.T("a range of keys that starts at %s", Key(key))
}

// requestTitle is the title of a chapter that a real program has started.
func requestTitle(op *client.Operation) say.Sentence {
	key, by := readings.FirstKey(op.Request.Call), op.Request.Client
	asked := claim.PastAt{At: op.Call, Claim: claim.Asked{Request: op.Request.ID, Client: by, Key: key}}
	_, deletes := firstOperation(op.Request.Call).(api.DeleteRange)
	switch {
	case key == "":
		return say.That(asked, "A program on %v sent a request", by)
	case deletes:
		return say.That(asked, "A program on %v deletes %s", by, readings.Key(key))
	case op.Request.Changes():
		return say.That(asked, "A program on %v writes %s", by, readings.Key(key))
	}
	return say.That(asked, "A program on %v reads %s", by, readings.Key(key))
}
