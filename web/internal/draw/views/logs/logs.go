// Package logs is the Logs view: what the members have logged, and what each line means.
//
//	[All members] [n1] [n2] [n3]   [Warnings] [All lines]
//	0:06.250  n1  warn  slow fdatasync  took=1.2s      |  slow fdatasync
//	0:07.100  n2  warn  request stats   time spent=…   |  One write to the write-ahead log took …
package logs

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Logs view.
var View = viewdef.View{ID: "logs", Title: tr.Mark("Logs"), Occasional: true, Pace: viewdef.Brisk, Costly: true,
	New: func() viewdef.Model { return &Model{} }}

// Model is a window on the members' logs.
type Model struct {
	Repairs  []string
	Members  []Member
	Member   int  // whose lines are shown; 0: everyone's
	Warnings bool // only warnings and errors are shown

	Rows         []Row // oldest first
	Older, Newer int   // how many lines that pass the filter are outside the window
	Frequent     []Row // the newest line of each kind of warning, the most frequent first
	Quiet        int64 // µs since the newest of them
	Chosen       *Row  // it stays when the run goes back to before it

	until  sim.Time // the window ends here; 0: it follows the run
	skip   int      // lines at the end to leave out, once
	choose string   // the ID of the line to choose
	words  []string // that a figure's lines must contain
}

// Member is how the log calls a member.
type Member struct{ Name, ID string }

// Row is one line.
type Row struct {
	ID              string
	At, Since       int64
	Record          uint64
	Member          int
	Kind            etcd.LogKind
	Message, Detail string
	Text            string // the whole line, if it is chosen
	Count           int    // of its kind, in Frequent
	Repeats         int    // as in place
}

// The settings.
const (
	setMember int64 = iota
	setWarnings
	scrollBy
	choose
)

// rowsMost is more than the tallest picture has room for.
const rowsMost = 48

// Adjust implements viewdef.Adjustable.
func (m *Model) Adjust(a action.Adjust) {
	switch a.Setting {
	case setMember:
		m.Member, m.until = int(a.Number), 0
	case setWarnings:
		m.Warnings, m.until = a.Number != 0, 0
	case scrollBy:
		m.skip = int(a.Number)
	case choose:
		m.choose, m.Chosen = a.Text, nil
	}
}

// place is where a line is in its member's log.
type place struct {
	*etcd.LogLine
	index   int
	repeats int // how many similar lines just before it are left out
}

func (p place) id() string { return p.Host.String() + "." + strconv.Itoa(p.index) }

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	m.Members = m.Members[:0]
	names := readings.Names(w)
	for i, member := range w.Members() {
		name := names.In(sim.Member(i + 1).String())
		m.Members = append(m.Members, Member{name, strconv.FormatUint(member.EtcdID(), 16)})
	}
	if m.Member < 0 || m.Member > len(m.Members) {
		m.Member = 0
	}

	all := m.filtered(w)
	lines := folded(all)
	end := m.windowEnd(lines)
	start := max(end-rowsMost, 0)
	m.Rows, m.Older, m.Newer = m.Rows[:0], start, len(lines)-end
	for _, p := range lines[start:end] {
		m.Rows = append(m.Rows, rowOf(p))
	}
	m.Frequent, m.Quiet = frequent(lines), int64(w.Now())
	for _, row := range m.Frequent {
		m.Quiet = min(m.Quiet, int64(w.Now())-row.At)
	}

	if m.choose != "" {
		if i := slices.IndexFunc(all, func(p place) bool { return p.id() == m.choose }); i >= 0 {
			row := rowOf(all[i])
			row.Text, m.Chosen = all[i].String(), &row
		}
		m.choose = ""
	}
	m.Repairs = inspect.Repairs(r.World(), status.Of(r.World()))
}

func (m *Model) filtered(w *world.World) (lines []place) {
	for n := 1; n <= len(m.Members); n++ {
		log := w.LogOf(sim.Member(n))
		for i := log.First(); i < log.Len() && (m.Member == 0 || m.Member == n); i++ {
			if line := log.Ref(i); m.passes(line) {
				lines = append(lines, place{LogLine: line, index: i})
			}
		}
	}
	order.Stable(lines, func(a, b place) int { return cmp.Compare(a.At, b.At) })
	return lines
}

// folded keeps only the last line of each burst of a member's warning, which under load would bury all other lines.
func folded(lines []place) (kept []place) {
	const gap = 200 * sim.Millisecond
	for _, p := range lines {
		for i := len(kept) - 1; i >= 0 && p.At-kept[i].At < gap && p.Kind.Level() > etcd.LogInfo; i-- {
			if last := kept[i]; last.Host == p.Host && last.Kind == p.Kind && (last.At < p.At || last.repeats > 0) {
				p.repeats, kept = last.repeats+1, slices.Delete(kept, i, i+1)
				break
			}
		}
		kept = append(kept, p)
	}
	return kept
}

// windowEnd applies any scrolling, and returns the position after the last line to show. The window ends at an
// instant, so that it stays in place while lines are added and dropped.
func (m *Model) windowEnd(lines []place) int {
	endAt := func(until sim.Time) int {
		end, _ := slices.BinarySearchFunc(lines, until, func(p place, at sim.Time) int { return cmp.Compare(p.At, at) })
		return end
	}
	end := len(lines)
	if m.until != 0 {
		end = endAt(m.until)
	}
	switch to := max(end-m.skip, 0); {
	case m.skip == 0:
	case to >= len(lines):
		m.until, end = 0, len(lines)
	case m.skip > 0:
		m.until = max(lines[to].At, 1)
		end = endAt(m.until)
	default:
		m.until = lines[to].At + 1
		end = endAt(m.until)
	}
	m.skip = 0
	if end == 0 {
		m.until, end = 0, len(lines)
	}
	return end
}

func frequent(lines []place) (rows []Row) {
	for _, p := range slices.Backward(lines) {
		if p.Kind.Level() == etcd.LogInfo {
			continue
		}
		i := slices.IndexFunc(rows, func(r Row) bool { return r.Kind == p.Kind })
		if i < 0 {
			i, rows = len(rows), append(rows, rowOf(p))
		}
		rows[i].Count += 1 + p.repeats
	}
	order.Stable(rows, func(a, b Row) int { return b.Count - a.Count })
	return rows
}

// telling are the fields that a row shows after the message.
var telling = []string{"took", "duration", "time spent", "exceeded-duration", "clock-drift", "prefix", "response type",
	"compact-revision", "current-db-size", "quota-size", "name", "peer-id", "remote-peer-id", "remote-member-id", "error"}

func rowOf(p place) Row {
	row := Row{ID: p.id(), At: int64(p.At), Since: int64(p.Since), Record: p.Record, Member: p.Host.Number(), Kind: p.Kind,
		Message: p.Message, Repeats: p.repeats}
	fields := inspect.LogFields(p.LogLine)
	for _, name := range telling {
		if value := strings.TrimSpace(fields.Get(name).Text); value != "" {
			row.Detail += name + "=" + value + "  "
		}
	}
	row.Detail = strings.TrimSpace(row.Detail)
	return row
}
