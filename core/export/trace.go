package export

import (
	"bufio"
	"io"
	"strconv"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
)

// TraceVersion is the format that Trace writes. It grows when a field changes its meaning or goes.
const TraceVersion = 1

// traceFormat says in a trace's first line what it is.
const traceFormat = "etcdscope journal"

var kinds = [...]string{
	journal.Commanded: "command", journal.Ineffective: "no effect", journal.Sent: "sent", journal.Received: "received",
	journal.Lost: "lost",
	journal.Held: "held", journal.AtMember: "member", journal.AtClient: "client", journal.Violated: "violation",
}

// Trace writes a run from its start as JSON lines:
//
//   - the run as a value: format, version, model (the version of the simulator that made it), config as in a script's
//     config line, seed, tape with each command as a script has it, end_us;
//   - each record: seq, cause (the seq of the record that led to it), turn, at_us, where, kind, rule, verb, detail, and
//     of a message its number, from, to and, when it is sent, due_us: when it arrives. What does not apply is left out;
//   - what a replay must come to: records, journal_hash, state_hash, violation.
func Trace(out io.Writer, r *Run) error {
	buffer := bufio.NewWriter(out) // it keeps its first error
	buffer.WriteString(r.header() + "\n")
	w, err := r.whole().replay(func(rec *journal.Record) bool {
		_, err := buffer.WriteString(line(rec) + "\n")
		return err == nil
	})
	if err != nil {
		return err
	}
	buffer.WriteString(footer(w) + "\n")
	return buffer.Flush()
}

func (r *Run) header() string {
	config, tape := json.Value{Kind: json.IsObject}, json.Array()
	for _, p := range r.Config.Pairs() {
		config.Keys, config.List = append(config.Keys, p.Key), append(config.List, json.String(p.Value))
	}
	for _, t := range r.Tape {
		if t.At <= r.To {
			tape.List = append(tape.List, json.Filled(`{"at_us":#,"command":$}`, number(t.At), t.Command.String()))
		}
	}
	return json.Fill(`{"format":$,"version":#,"model":$,"config":#,"seed":#,"tape":#,"end_us":#}`, traceFormat,
		strconv.Itoa(TraceVersion), version.Model, config.Compact(), number(r.Config.Seed), tape.Compact(), number(r.To))
}

// line writes a record.
func line(r *journal.Record) string {
	text := `{"seq":` + number(r.Seq)
	if r.Cause != 0 {
		text += `,"cause":` + number(r.Cause)
	}
	text += json.Fill(`,"turn":#,"at_us":#,"where":$,"kind":$`, number(r.Turn), number(r.At), r.Where.String(),
		kinds[r.Kind])
	if rule := r.Rule.String(); rule != "" {
		text += json.Fill(`,"rule":$`, rule)
	}
	text += json.Fill(`,"verb":$`, r.Verb())
	if detail := r.Detail(); detail != "" {
		text += json.Fill(`,"detail":$`, detail)
	}
	if p := r.Packet; p != nil {
		text += json.Fill(`,"message":#,"from":$,"to":$`, number(p.ID), p.From.String(), p.To.String())
	}
	if r.Kind == journal.Sent && r.Until != 0 {
		text += `,"due_us":` + number(r.Until)
	}
	return text + "}"
}

func footer(w *world.World) string {
	text := json.Fill(`{"records":#,"journal_hash":$,"state_hash":$`, number(w.Journal().Next()-1),
		Hash(w.Journal().Hash()), Hash(w.Hash()))
	if b := w.Broken(); b != nil {
		text += json.Fill(`,"violation":$`, b.Error())
	}
	return text + "}"
}

func number[T ~int64 | ~uint64](n T) string {
	if n < 0 {
		return strconv.FormatInt(int64(n), 10)
	}
	return strconv.FormatUint(uint64(n), 10)
}
