// Package input reads what operators collect from an etcd cluster: logs, etcdctl's output, metrics and flags.
//
// Each line is recognized by its shape, so the parts can come in any order and without file names. Log lines are passed
// on one at a time and are not kept. Everything else is small, and is collected in the Reader.
//
// Reading order: input.go, lines.go, array.go, join.go, wrapper.go, tag.go, stamp.go, entry.go, older.go,
// etcdctl.go, metrics.go, json.go.
package input

import (
	"io"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/base/redact"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Limits on the input.
const (
	BytesMax = 256_000_000 // of all files together

	lineMax   = 1 << 20 // the rest of a longer line is skipped, unless it is a JSON array
	blockMax  = 1 << 18 // of a manifest, or of a JSON value that spans lines
	recordMax = 2000    // rows or series of one kind
	quoteMax  = 500
	examples  = 3 // of the lines that were not understood
)

// ErrTooLarge is the error for more than BytesMax of input.
var ErrTooLarge = msg.Errorf("the input is larger than the limit of %s. Cut the logs to the time of the incident",
	text.Size(BytesMax))

// Line is a line of the input.
type Line struct {
	File   string // only for display
	Number int
	Text   string
}

// Quote returns a copy of a line that is short enough to keep and to show.
func (l Line) Quote() Line {
	l.Text = strings.TrimSpace(l.Text)
	if len(l.Text) > quoteMax {
		const tail = 200 // The error is usually the last field.
		l.Text = strings.ToValidUTF8(l.Text[:quoteMax-tail]+" … "+l.Text[len(l.Text)-tail:], "")
	}
	l.Text = strings.Clone(l.Text)
	return l
}

// Counts says what the lines of the input were. Blank lines are not counted.
type Counts struct {
	Log      int // written by an etcd member
	Etcdctl  int
	Metrics  int
	Flags    int
	Messages int // errors that etcd's clients reported
	Unknown  int
}

// Total returns the number of lines.
func (c Counts) Total() int { return c.Log + c.Etcdctl + c.Metrics + c.Flags + c.Messages + c.Unknown }

// Reader reads any number of files.
type Reader struct {
	// OnEntry receives each log line, and each line of free text. It reports whether it knows the message. The entry is
	// valid only during the call.
	OnEntry func(*Entry) bool
	// OnFrame receives each line of the stack trace after a panic.
	OnFrame func(*Entry)
	// OnBlock receives each run of lines that are nothing else, and reports whether they are etcd's configuration.
	OnBlock func(text string, first Line) bool

	Statuses   []Status
	Healths    []Health
	Members    []Member
	Hashes     []Hash
	Gauges     map[string][]Gauge
	Histograms []*Histogram
	Quantiles  []Quantile
	Commands   []string // that the input shows being typed

	Counts  Counts
	Unknown []Line // the first few

	bytes   int64
	secrets redact.Filter // sees each record once it is whole, and before anything else does
	entry   Entry
	open    map[string]*Histogram // by name and labels: the histograms whose lines are being read
	partial string                // the pieces so far of a line that a container runtime has split
	value   pending               // a JSON value that spans lines
	depth   int                   // of its open brackets
	block   pending
	array   array
	pieces  []Line // of a JSON line that may have been wrapped
	span    spanning
	command string
	queried string // the histogram that the last PromQL query was about
	inPanic bool   // the lines that follow are a stack trace
}

// pending is a run of lines whose meaning is not known until it ends.
type pending struct {
	text  strings.Builder
	count int
	first []Line
}

func (p *pending) add(l Line) {
	p.text.WriteString(l.Text)
	p.text.WriteByte('\n')
	if strings.TrimSpace(l.Text) == "" {
		return
	}
	p.count++
	if len(p.first) < examples {
		p.first = append(p.first, l.Quote())
	}
}

// Read reads a file to its end. The name is only copied into lines.
func (r *Reader) Read(name string, file io.Reader) error {
	line := Line{File: Printable(name)}
	err := eachLine(&limited{file, &r.bytes}, func(content string) {
		line.Number, line.Text = line.Number+1, content
		r.take(line)
	}, func(more string) {
		line.Text = more
		r.scanArray(line)
	})
	r.endArray()
	r.release()
	if rest := r.partial; rest != "" {
		r.partial, line.Text = "", rest
		r.line(line)
	}
	r.endSpan()
	r.endValue()
	r.endBlock()
	r.inPanic, r.open, r.queried, r.command = false, nil, "", ""
	return err
}

// line reads one line, which may continue a JSON value.
func (r *Reader) line(l Line) {
	l.Text = r.secrets.Line(l.Text)
	content := withoutMarkdown(strings.TrimSpace(l.Text))
	if r.depth > 0 && (strings.HasPrefix(content, `{"level"`) || r.value.text.Len() > blockMax ||
		!continuesJSON(content)) {
		r.endValue() // It was cut off.
	}
	switch {
	case r.depth > 0 || content == "{":
		r.value.add(l)
		r.depth += nesting(content)
		if r.depth <= 0 {
			r.endValue()
		}
	case content == "":
		if r.block.count > 0 && r.block.text.Len() < blockMax {
			r.block.add(l)
		}
	default:
		if count := r.classify(l, content); count != nil {
			*count++
			r.endBlock()
			return
		}
		r.block.add(l)
		if r.block.text.Len() > blockMax {
			r.endBlock()
		}
	}
}

// withoutMarkdown removes the code fences and backticks that come along from an issue or a chat.
func withoutMarkdown(s string) string {
	if strings.HasPrefix(s, "```") && len(s) < len("```shell-session ") && !strings.Contains(s, " ") {
		return ""
	}
	return strings.TrimSpace(strings.Trim(s, "`"))
}

// classify reads a line and returns the counter of its kind, or nil if it is of none.
func (r *Reader) classify(l Line, content string) *int {
	e := &r.entry
	*e = Entry{Line: l, At: e.At + second, Command: r.command,
		fields: e.fields[:0]} // A line without a time follows the previous one.
	content, whole := r.unwrap(e, content)
	switch {
	case !whole || content == "":
		return &r.Counts.Log
	case r.extend(l, content):
		return new(int) // Its lines are counted when it ends.
	case content[0] == '[' && r.etcdctlJSON(l, content):
		return &r.Counts.Etcdctl
	case e.parse(content):
		r.inPanic = e.Level == "panic" || e.Level == "fatal"
		r.OnEntry(e)
		count := &r.Counts.Log
		if !e.Server {
			count = &r.Counts.Messages
		}
		if rest := strings.TrimLeft(e.rest, ",] "); rest != "" { // The file before it had no final newline.
			l.Text = rest
			if r.classify(l, rest) == nil {
				r.Counts.Unknown++
			}
		}
		return count
	case content[0] == '{' && r.etcdctlJSON(l, content), r.etcdctlText(l, content), r.talos(l, content),
		r.etcdctlV2(l, content):
		r.inPanic = false
		return &r.Counts.Etcdctl
	case r.query(l, content), r.metric(l, content):
		return &r.Counts.Metrics
	case r.inPanic && isStackFrame(content), startsTrace(content):
		r.inPanic = true // The line before the trace may have been left out.
		e.Message = content
		r.OnFrame(e)
		return &r.Counts.Log
	}
	e.plain(content)
	r.inPanic = e.Level == "panic" || r.inPanic && hasPrefix(content, "runtime stack:", "fatal error: ")
	switch known := r.OnEntry(e); {
	case e.Server, known && e.Level == "panic":
		return &r.Counts.Log
	case known:
		return &r.Counts.Messages
	}
	return nil
}

// startsTrace reports whether a line can only be part of a stack trace: its heading, or a call in etcd's code.
func startsTrace(content string) bool {
	isCall := strings.HasSuffix(content, ")") && hasPrefix(content, "go.etcd.io/etcd/", "github.com/coreos/etcd/")
	return isCall || hasPrefix(content, "goroutine ") && strings.HasSuffix(content, "]:")
}

func isStackFrame(content string) bool {
	return strings.Contains(content, ".go:") || strings.HasSuffix(content, ")") ||
		hasPrefix(content, "goroutine ", "created by ", "panic: ", "[signal ")
}

// report passes on an error that is part of etcdctl's output.
func (r *Reader) report(l Line, message string) {
	if message != "" {
		r.OnEntry(&Entry{Line: l, At: r.entry.At, Message: message, Client: true})
	}
}

func (r *Reader) endValue() {
	if r.value.count > 0 {
		whole := r.value.first[0]
		whole.Text = strings.Join(strings.Fields(r.value.text.String()), " ")
		if count := r.classify(whole, whole.Text); count != nil {
			*count += r.value.count
		} else {
			r.settle(&r.value)
		}
	}
	r.value, r.depth = pending{}, 0
}

func (r *Reader) endBlock() {
	if r.block.count > 0 {
		r.settle(&r.block)
		r.block = pending{}
	}
}

// settle counts lines that are either configuration or unknown.
func (r *Reader) settle(p *pending) { *r.otherKind(p.text.String(), p.first) += p.count }

// otherKind returns the counter for a text that is either configuration or unknown, given its first lines.
func (r *Reader) otherKind(content string, first []Line) *int {
	if r.OnBlock(content, first[0]) {
		return &r.Counts.Flags
	}
	r.Unknown = append(r.Unknown, first[:min(len(first), examples-len(r.Unknown))]...)
	return &r.Counts.Unknown
}

func hasPrefix(s string, prefixes ...string) bool {
	for _, prefix := range prefixes {
		if strings.HasPrefix(s, prefix) {
			return true
		}
	}
	return false
}
