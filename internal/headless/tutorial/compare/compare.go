// Package compare decides whether a command has printed what a page shows for it.
//
// Two lines agree if they are the same. The only exceptions are the fields that formats.go lists for that command, such
// as the time in a health check, and the IDs of this run. etcdctl get has no such fields, so 3.14 is never 3.99.
//
// The page may abridge. An ellipsis stands for any lines, and standard error, logs and remarks can be left out.
package compare

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// MaxLines is how many lines of output are compared, on either side.
const MaxLines = 4000

// Piece is some of a command's output.
type Piece struct {
	Text   string
	Stderr bool
}

// Join merges neighboring pieces of one stream, because a piece may end in the middle of a line.
func Join(output []Piece) (pieces []Piece) {
	for start := 0; start < len(output); {
		var text strings.Builder
		end := start
		for ; end < len(output) && output[end].Stderr == output[start].Stderr; end++ {
			text.WriteString(output[end].Text)
		}
		pieces = append(pieces, Piece{text.String(), output[start].Stderr})
		start = end
	}
	return pieces
}

// Context is what is known about a command and its run.
type Context struct {
	Calls   []codeblock.Call
	Running bool // it has not ended, so it may go on to print more than the page shows

	IDs     []string // of this run's members and leases, as the output has them
	OwnData bool     // the page has made every write, so it determines what a snapshot holds
	Members int      // how many the page's cluster has, or 0 if that is not known

	// IsFixed reports whether an address, without its scheme, is the page's choice and not the simulator's.
	IsFixed   func(address string) bool
	AnyPort   bool // the others may have any port on the page
	AnyScheme bool // the run has no TLS, so http and https are the same
}

// line is a line of output.
type line struct {
	text     string
	optional bool // the other side need not have it
	stderr   bool
	place    int      // of a row, on the page
	from     *matcher // of the command that has printed it, if several are compared together
}

var (
	// Lines that are not the command's result: logs, prompts, the shell's exit code and the author's remarks.
	logRecord = lazy.Regexp(`^(?:\{"level":"\w+","ts":.*|\d{4}-\S+\s+(?:info|warn)\s.*)$`)
	aside     = lazy.Regexp(`^(?:(?:Type )?[Pp]assword\b.*:.*|exit \d+|\^C|(?:#|<--?|←|//) .*|(?:#|//)\p{Han}.*|//[A-Z].*)$`)
	remark    = lazy.Regexp(`\s+(?:(?:#|<--?|←|//) |(?:#|//)\p{Han}|//[A-Z]).*$`)
	ellipsis  = lazy.Regexp(`^[\[(<]?(?:\.{3,}|…+|⋮)[\])>]?$`)
)

// IsLog reports whether a line is a record of a program's log.
func IsLog(text string) bool { return logRecord().MatchString(strings.TrimSpace(text)) }

// Matches reports whether output is what a page shows. Blank lines alone mean that there is none.
func Matches(shown []string, output []Piece, c Context) bool {
	m := newMatcher(c)
	want := m.shownLines(shown)
	if want != nil && !slices.ContainsFunc(want, func(l line) bool { return !l.optional }) {
		return true // The page has only logs or remarks, so it says nothing about the result.
	}
	got := m.printedLines(output)
	m.findFixedAddresses(got)
	if m.aligns(want, got) {
		return m.format.agreesOnLeaders(want, got, c.Members)
	}

	// The author may have wrapped or indented JSON.
	wantJSON, gotJSON := m.asJSON(want), m.asJSON(got)
	return gotJSON != nil && m.aligns(wantJSON, gotJSON)
}

// Shows reports whether a page has one of the lines that a command has printed to standard error.
func Shows(shown []string, stderr string, c Context) bool {
	m := newMatcher(c)
	got := line{text: strings.TrimSpace(stderr), stderr: true}
	m.findFixedAddresses([]line{got})
	return slices.ContainsFunc(m.shownLines(shown), func(want line) bool { return m.agree(want, got) })
}

// matcher compares the lines of one command.
type matcher struct {
	context Context
	format  format
	fixed   map[string]bool // addresses
	masked  map[maskKey]string
}

func newMatcher(c Context) *matcher {
	return &matcher{context: c, format: formatOf(c), fixed: map[string]bool{}, masked: map[maskKey]string{}}
}

func (m *matcher) shownLines(shown []string) (lines []line) {
	for _, text := range shown {
		text = strings.TrimSpace(text)
		if rest, isInterrupted := strings.CutPrefix(text, "^C"); isInterrupted && rest != "" {
			text = rest // A terminal echoes the key without a newline.
		}
		if text != "" {
			lines = append(lines, line{text: text, optional: IsLog(text) || aside().MatchString(text) || m.isFrame(text)})
		}
	}
	if m.context.Running && m.format.repeats { // It may not have run for as long as the author's did.
		lines = slices.CompactFunc(lines, func(a, b line) bool { return a.text == b.text })
	}
	return lines
}

func (m *matcher) printedLines(output []Piece) (lines []line) {
	for _, p := range Join(output) {
		for text := range strings.Lines(p.Text) {
			text = strings.TrimSpace(text)
			if text != "" {
				lines = append(lines, line{text: text, optional: p.Stderr || m.isFrame(text), stderr: p.Stderr})
			}
		}
	}
	return lines
}

func (m *matcher) isFrame(text string) bool {
	return slices.ContainsFunc(m.format.frames, func(isFrame func(string) bool) bool { return isFrame(text) })
}

// agree reports whether a line of the page stands for a printed one.
func (m *matcher) agree(want, got line) bool {
	m = cmp.Or(got.from, m)
	if want.text == got.text {
		return true
	}
	how := masking{stderr: got.stderr, ids: slices.ContainsFunc(m.context.IDs, func(id string) bool {
		return strings.Contains(got.text, id)
	})}
	printed := m.mask(got.text, how)
	bare := m.mask(want.text, masking{onlyRemark: true})
	beginning, isCut := strings.CutSuffix(bare, "...")
	if isCut && beginning != "" && strings.HasPrefix(printed, m.mask(beginning, how)) {
		return true
	}
	return m.mask(want.text, how) == printed || m.mask(bare, how) == printed
}

func (m *matcher) aligns(want, got []line) bool {
	return m.alignsInOrder(want, m.inPageOrder(want, got))
}

// alignsInOrder matches line by line. After each wanted line, reached[i] says whether got[:i] can account for it.
func (m *matcher) alignsInOrder(want, got []line) bool {
	reached := make([]bool, len(got)+1)
	reached[0] = true
	skip := func(anything bool) {
		for i, l := range got {
			reached[i+1] = reached[i+1] || reached[i] && (anything || l.optional)
		}
	}

	skip(false)
	for _, l := range want {
		if ellipsis().MatchString(l.text) {
			skip(true)
			continue
		}
		for i, printed := range slices.Backward(got) {
			reached[i+1] = l.optional && reached[i+1] || reached[i] && m.agree(l, printed)
		}
		reached[0] = reached[0] && l.optional
		skip(false)
	}
	skip(m.context.Running)
	return reached[len(got)]
}

// inPageOrder sorts each run of rows whose order is a matter of chance, so that it is the page's if it can be.
func (m *matcher) inPageOrder(want, got []line) []line {
	got = slices.Clone(got)
	taken := make([]bool, len(want))
	for start := 0; start < len(got); start++ {
		end := start
		for ; end < len(got) && m.format.isRow(got[end].text); end++ {
			got[end].place = m.placeOf(got[end], want, taken)
		}
		slices.SortStableFunc(got[start:end], func(a, b line) int { return a.place - b.place })
		start = max(start, end-1)
	}
	return got
}

// placeOf takes the first line of the page that stands for a row. A row that has none belongs at an ellipsis.
func (m *matcher) placeOf(row line, want []line, taken []bool) int {
	for i, l := range want {
		if !taken[i] && m.agree(l, row) {
			taken[i] = true
			return i
		}
	}
	return slices.IndexFunc(want, func(l line) bool { return ellipsis().MatchString(l.text) })
}
