package kubectl

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// table is one that grows: it remembers how wide its columns have been (cli-runtime pkg/printers/tableprinter.go).
type table struct {
	resource kubeapi.Type // of the last heads; zero: there have been none
	widths   []int
	headed   bool // the header of custom columns has been printed
}

// layout is what of a table the line wants.
type layout struct {
	wide, bare, labels, kinds, namespaces, events bool
	columns                                       []string // labels that have a column of their own
}

func (p *Process) layout() layout {
	format, _ := p.output()
	return layout{
		wide: format == "wide", bare: p.line.Bool("no-headers"), labels: p.line.Bool("show-labels"),
		kinds: p.line.Bool("show-kind"), namespaces: p.line.Bool("all-namespaces"),
		events: p.line.Bool("output-watch-events"), columns: p.line.List("label-columns"),
	}
}

// heads returns those of a resource's table.
func (l *layout) heads(r kubeapi.Type) (list []string) {
	heads, _ := columnsOf(r, l.wide)
	if l.events {
		list = append(list, "EVENT")
	}
	if l.namespaces && !r.Names().Cluster {
		list = append(list, "NAMESPACE")
	}
	list = append(list, heads...)
	for _, name := range l.columns {
		list = append(list, strings.ToUpper(name[strings.LastIndexByte(name, '/')+1:]))
	}
	if l.labels {
		list = append(list, "LABELS")
	}
	return list
}

// row returns the cells of an object.
func (p *Process) row(l *layout, r kubeapi.Type, event string, o json.Value) (list []string) {
	heads, row := columnsOf(r, l.wide)
	meta := o.Get("metadata")
	if l.events {
		list = append(list, event+strings.Repeat(" ", len("MODIFIED")-len(event)))
	}
	if l.namespaces && !r.Names().Cluster {
		list = append(list, meta.Get("namespace").Text)
	}
	name := meta.Get("name").Text
	if l.kinds {
		name = kindOf(r) + "/" + name
	}
	cells := row(p.now, o)
	if heads[0] == "NAME" {
		cells = append([]string{name}, cells...)
	}
	list = append(list, cells[:len(heads)]...)
	for _, name := range l.columns {
		list = append(list, meta.Get("labels", name).Text)
	}
	if l.labels {
		list = append(list, labelsOf(meta.Get("labels")))
	}
	return list
}

// labelsOf joins labels as selectors are written.
func labelsOf(v json.Value) string {
	v = v.Sorted()
	var list []string
	for i, name := range v.Keys {
		list = append(list, name+"="+v.List[i].Text)
	}
	return orNone(strings.Join(list, ","))
}

// The columns of tables are at least so wide, and so far from each other.
const (
	narrowest = 6
	gap       = 3
)

// write lays out rows. Columns never get narrower than they have been; the last one is not filled up.
func (t *table) write(rows [][]string) string {
	t.widths = slices.Clone(t.widths)
	for _, row := range rows {
		for i, cell := range row[:len(row)-1] {
			if i == len(t.widths) {
				t.widths = append(t.widths, narrowest)
			}
			t.widths[i] = max(t.widths[i], utf8.RuneCountInString(cell)+gap)
		}
	}
	var b strings.Builder
	for _, row := range rows {
		for i, cell := range row[:len(row)-1] {
			b.WriteString(cell + strings.Repeat(" ", t.widths[i]-utf8.RuneCountInString(cell)))
		}
		b.WriteString(row[len(row)-1] + "\n")
	}
	return b.String()
}

// add prints objects of a resource below what is there, with heads if these are its first.
func (p *Process) add(t *table, l *layout, r kubeapi.Type, event string, objects ...json.Value) {
	var rows [][]string
	if t.resource != r {
		t.resource = r
		if !l.bare {
			rows = append(rows, l.heads(r))
		}
	}
	for _, o := range objects {
		rows = append(rows, p.row(l, r, event, o))
	}
	p.print(t.write(rows))
}
