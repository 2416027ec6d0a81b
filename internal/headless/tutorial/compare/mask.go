package compare

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// Taking the parts that vary out of a line, in the same way on both sides.

// varies takes the place of such a part. No page has it.
const varies = "\x00"

// masking is what depends on the printed line, and not on the command.
type masking struct {
	stderr     bool // errors have addresses, IDs and times, whatever the command
	ids        bool // it has one of this run's IDs
	onlyRemark bool // nothing is removed but what the author has added at the end
}

type maskKey struct {
	text string
	how  masking
}

var errorFormat = format{addresses: true, fields: []field{times, ids, took}}

func (m *matcher) mask(text string, how masking) string {
	key := maskKey{text, how}
	masked, found := m.masked[key]
	if !found {
		masked = m.maskAnew(text, how)
		m.masked[key] = masked
	}
	return masked
}

func (m *matcher) maskAnew(text string, how masking) string {
	f := m.format
	switch {
	case how.onlyRemark:
		return remark().ReplaceAllString(text, "")
	case how.stderr:
		f = merge(f, errorFormat)
	}
	if how.ids {
		text = ids().ReplaceAllString(text, varies)
	}

	// Spaces only line up columns, except in a user's value. So they count unless the format knows the line.
	spaced := strings.Join(strings.Fields(strings.ReplaceAll(text, "│", "|")), " ")
	masked := f.maskProperty(f.maskCells(spaced))
	for _, find := range f.fields {
		masked = maskField(find, masked)
	}
	if f.addresses {
		masked = address().ReplaceAllStringFunc(masked, m.maskAddress)
	}
	if f.unordered {
		masked = sortList(masked)
	}
	if masked == spaced && f.tables == nil && !f.addresses && !f.unordered {
		return text
	}
	return masked
}

func maskField(find field, text string) string {
	if find() == sample() && settledGauge().MatchString(text) {
		return text
	}
	for _, at := range slices.Backward(find().FindAllStringSubmatchIndex(text, -1)) {
		part := at[len(at)-2:]
		text = text[:part[0]] + varies + text[part[1]:]
	}
	return text
}

// cellsOf splits a row of a table, or a line of the simple format, which has the same columns.
func cellsOf(text string) []string {
	separator := ", "
	if strings.HasPrefix(text, "|") {
		text, separator = strings.TrimSuffix(text[1:], "|"), "|"
	}
	cells := strings.Split(text+" ", separator)
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	return cells
}

// fits reports whether cells are a row of the table. The quota is the one column that may have another shape.
func (t table) fits(cells []string) bool {
	if len(cells) != len(t.columns) {
		return false
	}
	for i, shape := range t.columns {
		if shape != nil && shape() != quota() && cells[i] != varies && !shape().MatchString(cells[i]) {
			return false
		}
	}
	return true
}

func (f format) maskCells(text string) string {
	cells := cellsOf(text)
	at := slices.IndexFunc(f.tables, func(t table) bool { return t.fits(cells) })
	if at < 0 {
		return text
	}
	for i, shape := range f.tables[at].columns {
		if shape != nil && shape().MatchString(cells[i]) {
			cells[i] = varies
		}
	}
	if strings.HasPrefix(text, "|") {
		return "| " + strings.Join(cells, " | ")
	}
	return strings.Join(cells, ", ")
}

// isRow reports whether a line may change places with others like it.
func (f format) isRow(text string) bool {
	cells := cellsOf(strings.ReplaceAll(text, "│", "|"))
	return slices.ContainsFunc(f.tables, func(t table) bool { return !t.sorted && t.fits(cells) }) ||
		slices.ContainsFunc(f.rows, func(row pattern) bool { return row().MatchString(text) })
}

// agreesOnLeaders checks what the mask has hidden: any member may lead, but only one.
func (f format) agreesOnLeaders(want, got []line, members int) bool {
	if !f.leaders {
		return true
	}
	count := func(lines []line) (rows, leaders int) {
		for _, l := range lines {
			cells := cellsOf(strings.ReplaceAll(l.text, "│", "|"))
			if statusFormat.tables[0].fits(cells) {
				rows++
				leaders += strings.Count(cells[leaderColumn], "true")
			}
		}
		return rows, leaders
	}
	shownRows, shown := count(want)
	printedRows, printed := count(got)
	if shownRows == members && printedRows == members {
		return shown == printed
	}
	return shown <= max(printed, 1)
}

var (
	property = lazy.Regexp(`^"(\w+)" ?: ?(.*?),?$`)
	// An ID that is short has been chosen by the user, or is zero.
	longNumber = whole(`"?(?:\d{12,20}|` + idShape + `|` + varies + `)"?`)
	idNames    = []string{"id", "lease", "leader"}
)

// maskProperty is for a line of indented JSON, or of etcdctl's fields format.
func (f format) maskProperty(text string) string {
	m := property().FindStringSubmatch(text)
	if m == nil {
		return text
	}
	name := strings.ToLower(strings.ReplaceAll(m[1], "_", ""))
	if !slices.Contains(f.properties, name) || slices.Contains(idNames, name) && !longNumber().MatchString(m[2]) {
		return text
	}
	return `"` + m[1] + `":` + varies
}

var address = lazy.Regexp(`(?:https?://)?(?:[\w.-]*[a-z][\w.-]*|\d+(?:\.\d+){3}):\d{4,5}\b`)

// maskAddress keeps an address that the page has chosen. Of any other, it keeps only what tells the client port from
// the peer port, as in 2379 and 22379.
func (m *matcher) maskAddress(written string) string {
	const usualLength = len("2379")
	url := strings.Replace(strings.TrimPrefix(written, "http://"), "localhost:", "127.0.0.1:", 1)
	bare := strings.TrimPrefix(url, "https://")
	switch {
	case m.fixed[bare] && m.context.AnyScheme:
		return bare
	case m.fixed[bare]:
		return url
	case m.context.AnyPort:
		return varies
	}
	return varies + url[len(url)-usualLength:]
}

// findFixedAddresses notes which of the printed addresses the page must have too.
func (m *matcher) findFixedAddresses(got []line) {
	for _, l := range got {
		for _, written := range address().FindAllString(l.text, -1) {
			bare := written[strings.LastIndex(written, "/")+1:]
			if m.context.IsFixed != nil && m.context.IsFixed(bare) {
				m.fixed[strings.Replace(bare, "localhost:", "127.0.0.1:", 1)] = true
			}
		}
	}
}

// unorderedList matches the members that member add prints, which follow their IDs, and a lease's keys.
var unorderedList = lazy.Regexp(`^ETCD_INITIAL_CLUSTER="(.*)"$|, attached keys\(\[(.*)\]\)$`)

func sortList(text string) string {
	m := unorderedList().FindStringSubmatch(text)
	if m == nil {
		return text
	}
	entries := strings.FieldsFunc(m[1]+m[2], func(r rune) bool { return r == ' ' || r == ',' && m[1] != "" })
	slices.Sort(entries)
	return strings.Replace(text, m[1]+m[2], strings.Join(entries, " "), 1)
}
