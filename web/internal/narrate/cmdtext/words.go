package cmdtext

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Wait returns the line for time that has passed.
func Wait(span sim.Time) wire.Transcript {
	return wire.Transcript{Event: true, Shown: tr.T("Wait %s", tr.Span(span))}
}

// inWords describes a command that only the simulator has. It returns "" for any other.
func inWords(line, client string) string {
	if strings.HasPrefix(line, "txn if ") || strings.HasPrefix(line, "txn then ") { // etcdctl reads it from stdin.
		body, _, _ := strings.Cut(strings.TrimPrefix(line[len("txn "):], "then "), " | ")
		return tr.T("Transaction: %s", strings.NewReplacer("' '", ", ", "'", "").Replace(body))
	}
	command, _ := script.Parse(line) // What it can't read is for the shell.
	return cmp.Or(fault(command, line), workload(command, line, client))
}

func fault(command script.Command, line string) string {
	switch c := command.(type) {
	case script.Crash:
		if c.Clean {
			return tr.T("Stop %s gracefully", c.Member)
		}
		return tr.T("Crash %s", c.Member)
	case script.Restart:
		if strings.HasSuffix(line, string(c.Member)+" --initial-cluster-state existing") {
			return tr.T("Start %s and join the existing cluster", c.Member)
		}
		return tr.T("Restart %s", strings.TrimSpace(strings.TrimPrefix(line, "restart")))
	case script.Pause:
		return tr.T("Freeze %s", c.Member)
	case script.Resume:
		return tr.T("Resume %s", c.Member)
	case script.Place:
		return tr.T("Move %s to %s", c.Machine, c.Site)
	case script.Campaign:
		return tr.T("Let %s time out", c.Member)
	case script.ExpireCert:
		return tr.T("Let a certificate expire on %s: %s", c.Member, c.Which)
	case script.ExpireTokens:
		return tr.T("Let the auth tokens expire")
	case script.AutoCompact:
		return tr.T("Let the leader compact the history")
	case script.Reset:
		if c.Member != "" {
			return tr.T("Reset the connections from %s to %s", c.Client, c.Member)
		}
		return tr.T("Reset %s's connections", c.Client)
	case script.DropNext:
		if c.Write {
			return tr.T("Lose the answer to %s's next write", c.Client)
		}
		return tr.T("Lose the answer to %s's next request", c.Client)
	case script.Timers:
		return timers(c)
	case script.SwitchRule:
		if c.Off {
			return tr.T("Turn off the rule %v", c.Rule)
		}
		return tr.T("Turn on the rule %v", c.Rule)
	case script.Heal:
		return tr.T("Heal the network")
	case script.Split:
		if len(c.Groups) != 2 {
			return line
		}
		return tr.T("Cut off %s from %s", list(c.Groups[0]), list(c.Groups[1]))
	case script.Cut:
		if c.Both {
			return tr.T("Cut off %s from %s", c.To, c.From)
		}
		return tr.T("Block messages from %s to %s", c.From, c.To)
	case script.Mend:
		return tr.T("Reconnect %s to %s", c.To, c.From)
	case script.Drop, script.Described:
		verb, message, _ := strings.Cut(strings.ReplaceAll(line, ">", "→"), " ")
		return cmp.Or(map[string]string{"drop": tr.T("Drop a message: %s", message),
			"hold": tr.T("Hold a message: %s", message), "deliver": tr.T("Deliver a message: %s", message)}[verb], line)
	case script.Disk:
		return disk(c)
	case script.Latency:
		return latency(c)
	}
	return ""
}

func disk(c script.Disk) string {
	if c.Member == script.All {
		return everyDisk(c)
	}
	switch c.State {
	case script.DiskOK:
		return tr.T("Fix %s's disk", c.Member)
	case script.DiskSlow:
		return tr.T("Make %s's disk %d× slower", c.Member, c.Factor)
	case script.DiskStall:
		return tr.T("Stall %s's disk", c.Member)
	}
	return tr.T("Fill %s's disk", c.Member)
}

func everyDisk(c script.Disk) string {
	switch c.State {
	case script.DiskOK:
		return tr.T("Fix every disk")
	case script.DiskSlow:
		return tr.T("Make every disk %d× slower", c.Factor)
	case script.DiskStall:
		return tr.T("Stall every disk")
	}
	return tr.T("Fill every disk")
}

func latency(c script.Latency) string {
	takes := tr.Span(c.Takes)
	switch {
	case c.From == script.All && c.Takes == 0:
		return tr.T("Remove the delay between members")
	case c.From == script.All:
		return tr.T("Set the delay between members to %s", takes)
	case c.Both && c.Takes == 0:
		return tr.T("Remove the delay between %s and %s", c.From, c.To)
	case c.Both:
		return tr.T("Set the one-way delay between %s and %s to %s", c.From, c.To, takes)
	case c.Takes == 0:
		return tr.T("Remove the delay from %s to %s", c.From, c.To)
	}
	return tr.T("Delay messages from %s to %s by %s", c.From, c.To, takes)
}

func list(names []script.Name) string {
	var all []string
	for _, name := range names {
		all = append(all, string(name))
	}
	return strings.Join(all, ", ")
}

func workload(command script.Command, line, client string) string {
	switch c := command.(type) {
	case script.Watch:
		if c.NoDelete { // Only the Go client has this filter.
			return tr.T("%s watches %s, without deletes", client, c.Key)
		}
	case script.Register:
		if c.Again {
			return tr.T("%s registers with a lease of %d s, and will again if it loses it", client, c.TTL)
		}
		return tr.T("%s registers with a lease of %d s", client, c.TTL)
	case script.Interrupt:
		return tr.T("Stop %s cleanly", client)
	case script.Kill:
		return tr.T("Kill %s", client)
	case script.NameClient:
		return tr.T("Name a client %s", c.Name)
	case script.Password:
		return tr.T("Type a password")
	case script.Unwatch:
		return tr.T("Stop %s's watch", client)
	case script.ServerAdd:
		return tr.T("Add an API server")
	case script.CompactorStart:
		return tr.T("Start the compactor")
	case script.InformerAdd:
		return tr.N(c.Count, "Start %s informer for %s", "Start %s informers for %s", tr.Grouped(int64(c.Count)),
			c.Resource)
	case script.RequestsAdd:
		return tr.T("Start a load: %s %s, %d per second", c.Verb, c.Resource, c.PerSecond)
	case script.ToProgram:
		return cmp.Or(map[string]string{"requests remove": tr.T("Stop the load"),
			"informer pause":  tr.T("Pause %s's informer", client),
			"informer resume": tr.T("Resume %s's informer", client)}[line], line)
	case script.Load:
		switch {
		case c.Reads > 0:
			return line
		case c.PerSecond > 0:
			return tr.N(c.PerSecond, "Send %d write per second", "Send %d writes per second", c.PerSecond)
		case c.Clients > 0:
			return tr.N(c.Clients, "Keep %d client writing", "Keep %d clients writing", c.Clients)
		}
		return tr.T("Stop the load")
	}
	return ""
}

func timers(c script.Timers) string {
	switch {
	case c.Align && len(c.First) > 0:
		return tr.T("Align the timers of %s", list(c.First))
	case c.Align:
		return tr.T("Align the election timers")
	case len(c.First) > 0:
		return tr.T("Let %s time out first", c.First[0])
	}
	return tr.T("Spread the election timers")
}

// Instruction is Action for a lesson's prompt, which must not read as a different command. It quotes a short command in
// full, and ends a shortened one with an ellipsis.
func Instruction(t wire.Transcript) string {
	const maxCharacters = 26
	switch {
	case t.Command == "" || t.Event:
		return Action(t)
	case utf8.RuneCountInString(t.Shown) <= maxCharacters && !strings.Contains(t.Shown, "\n"):
		return tr.T("Run %s", t.Shown)
	case Action(t) == tr.T("Run %s", t.Shown):
		return Action(t)
	}
	return Action(t) + "…"
}

// Action names what giving a command does, briefly enough for a button. Without a command, time passes.
func Action(t wire.Transcript) string {
	if t.Command == "" {
		return tr.T("Let time pass")
	}
	if t.Event {
		return t.Shown
	}

	const wordsMost = 3 // as in "etcdctl member add"
	line, _ := without(t.Shown, "-s")
	words := strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(" \n(;", r) })
	tool := slices.IndexFunc(words, func(w string) bool { return w == "etcdctl" || w == "etcdutl" || w == "kubectl" })
	words = words[max(tool, 0):]
	end := min(1, len(words))
	for end < min(len(words), wordsMost) && strings.IndexAny(words[end], `-|"'$‹`) != 0 {
		end++
	}
	return tr.T("Run %s", strings.Join(words[:end], " "))
}
