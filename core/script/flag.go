package script

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// flag is a row of the table of flags: its names and what its value is.
type flag struct {
	name    string
	kind    kind     // what the value names; aSwitch: there is none
	want    string   // what is expected as the value
	choices []string // of aChoice
	other   string   // another spelling

	mayBeOn bool // it is a switch that can be on by default, so --NAME=false means something
}

// flags has every flag of the language. A flag means the same wherever it stands; which verb takes it is in the table
// of verbs.
var flags = [...]flag{
	{name: "--prefix"}, {name: "--from-key"}, {name: "--range"}, {name: "--prev-kv"}, {name: "--ignore-value"},
	{name: "--ignore-lease"},
	{name: "--keys-only"}, {name: "--count-only"}, {name: "--print-value-only"}, {name: "--physical"}, {name: "--keys"},
	{name: "--once"}, {name: "--again"}, {name: "--kill"},
	{name: "--learner"}, {name: "--cluster"}, {name: "--torn"}, {name: "--write"}, {name: "--local"},
	{name: "--hex"}, {name: "--progress-notify"},
	{name: "--drop"},
	{name: "--filter-put"}, {name: "--filter-delete"}, {name: "--fragment"},
	{name: "--listen", other: "-l"},
	{name: "--lease", kind: aLease, want: msg.Mark("a lease ID in hexadecimal")},
	{name: "--rev", kind: aNumber, want: msg.Mark("a revision")},
	{name: "--min-create-rev", kind: aNumber, want: msg.Mark("a revision")},
	{name: "--max-create-rev", kind: aNumber, want: msg.Mark("a revision")},
	{name: "--min-mod-rev", kind: aNumber, want: msg.Mark("a revision")},
	{name: "--max-mod-rev", kind: aNumber, want: msg.Mark("a revision")},
	{name: "--limit", kind: aNumber, want: msg.Mark("a number of keys")},
	{name: "--ttl", kind: aNumber, want: msg.Mark("a number of seconds")},
	{name: "--watchers", kind: aNumber, want: msg.Mark("a number of watchers")},
	{name: "--clients", kind: aNumber, want: msg.Mark("a number of clients")},
	{name: "--key-size", kind: aNumber, want: msg.Mark("a number of bytes")},
	{name: "--val-size", kind: aNumber, want: msg.Mark("a number of bytes")},
	{name: "--key-space-size", kind: aNumber, want: msg.Mark("a number of keys")},
	{name: "--update", kind: aText, want: msg.Mark("a key")},
	{name: "--hot", kind: aShare, want: msg.Mark("a percentage such as 10%")},
	{name: "--reads", kind: aShare, want: msg.Mark("a percentage such as 70%")},
	{name: "--auto-sync", kind: aTime, want: msg.Mark("a duration such as 30s")},
	{name: "--interval", kind: aTime, want: msg.Mark("a duration such as 5m")},
	{name: "--consistency", kind: aChoice, want: msg.Mark("l (linearizable) or s (serializable)"),
		choices: []string{"l", "s"}},
	{name: "--order", kind: aChoice, want: msg.Mark("ASCEND or DESCEND"), choices: orders[:]},
	{name: "--sort-by", kind: aChoice, want: msg.Mark("CREATE, KEY, MODIFY, VALUE or VERSION"), choices: targets[:]},
	{name: "--load", kind: aChoice, want: msg.Mark("s, m, l or xl"), choices: []string{"s", "m", "l", "xl"}},
	{name: "-w", kind: aChoice, want: msg.Mark("simple, fields, json or table"), choices: formats[:],
		other: "--write-out"},
	{name: "--peer-urls", kind: aText, want: msg.Mark("an address such as http://n2:2380")},
	{name: "--name", kind: aText, want: msg.Mark("the name of a member")},
	{name: "--initial-cluster", kind: aText, want: msg.Mark("members such as n1=http://n1:2380,n2=http://n2:2380")},
	{name: "--initial-cluster-token", kind: aText, want: msg.Mark("a token")},
	{name: "--initial-advertise-peer-urls", kind: aText, want: msg.Mark("an address such as http://n1:2380")},
	{name: "--skip-hash-check"},
	{name: "--user", kind: aText, want: msg.Mark("a user and a password, such as mina:fern")},
	{name: "--new-user-password", kind: aText, want: msg.Mark("a password")},
	{name: "--stand-in", kind: aText, want: msg.Mark("a password")},
	{name: "--no-password"}, {name: "--detail"},
	{name: "--bump-revision", kind: aNumber, want: msg.Mark("a number of revisions")},
	{name: "--mark-compacted"},
	{name: "--data-dir", kind: aText, want: msg.Mark("the name of a directory")},
	{name: "--initial-cluster-state", kind: aChoice, want: msg.Mark("new or existing"), choices: clusterStates[:]},
	{name: "--force-new-cluster"},
	{name: "--count", kind: aNumber, want: msg.Mark("a number of informers")},
	{name: "--etcd-servers", kind: aText, want: msg.Mark("members such as n1,n2,n3")},
	{name: "--feature-gates", kind: aChoice, want: skipFallback, choices: []string{skipFallback}},
	{name: "--size", kind: aNumber, want: msg.Mark("a number of bytes")},
	{name: "--resource-version", kind: aNumber, want: msg.Mark("a resourceVersion")},
	{name: "--namespace", kind: aText, want: msg.Mark("the name of a namespace"), other: "-n"},
	{name: "--list-first"},
	{name: "--elect", mayBeOn: true}, {name: "--events", mayBeOn: true}, {name: "--register-nodes", mayBeOn: true},
	{name: "--event-ttl", kind: aTime, want: msg.Mark("a duration such as 1h")},
	{name: "--nodes", kind: aText, want: msg.Mark("names such as node1,node2")},
	{name: "--timeout", kind: aTime, want: msg.Mark("a duration such as 30s")},
	{name: "--token", kind: aText, want: msg.Mark("a token")},
	{name: "--require-leader"}, {name: "--continued"},
	{name: "--server", kind: aServer, want: msg.Mark("an API server such as a1")},
	{name: "--client", kind: aClient, want: msg.Mark("a client such as c1")},
	{name: "--endpoint", kind: aMember, want: msg.Mark("a member such as n1"), other: "--endpoints"},
}

// orders are etcdctl's names of mvcc.SortAscend and what follows, targets those of mvcc.SortByKey and what follows.
var (
	orders  = [...]string{"ASCEND", "DESCEND"}
	targets = [...]string{"KEY", "VERSION", "CREATE", "MODIFY", "VALUE"}
)

// findFlag returns the flag that a word names, in either spelling; nil if there is none.
func findFlag(name string) *flag {
	for i := range flags {
		if f := &flags[i]; f.name == name || (f.other == name && name != "") {
			return f
		}
	}
	return nil
}

// option is a flag that stands in a line, with its value.
type option struct {
	name   string
	text   string
	number int64 // of aNumber, aShare, aLease, aTime (in µs), and of aChoice which of the choices
	col    int

	isOff bool // see flag.mayBeOn
}

// options are the flags of a line.
type options []option

// isOn returns the value of a switch that may be on by default.
func (os options) isOn(name string, byDefault bool) bool {
	if !os.has(name) {
		return byDefault
	}
	return !os.find(name).isOff
}

func (os options) find(name string) *option {
	for i := range os {
		if os[i].name == name {
			return &os[i]
		}
	}
	return &option{}
}

func (os options) has(name string) bool     { return os.find(name).name != "" }
func (os options) text(name string) string  { return os.find(name).text }
func (os options) number(name string) int64 { return os.find(name).number }

// col returns where the first flag stands, to point at when flags do not go together.
func (os options) col() int {
	if len(os) > 0 {
		return os[0].col
	}
	return 1
}

// options takes the flags out of the line, wherever they stand, and leaves the arguments.
func (r *reader) options(verb string, takes []string) options {
	var list options
	var rest []word
	for r.err == nil && len(r.words) > 0 {
		w, _ := r.next("")
		if w.text == "--" && !w.quoted { // behind it there are no flags
			rest = append(rest, r.words...)
			break
		}
		name, value, glued := strings.Cut(w.text, "=")
		f := findFlag(name)
		known := f != nil && slices.Contains(takes, f.name)
		if w.quoted || !(strings.HasPrefix(w.text, "--") || known) {
			rest = append(rest, w)
			continue
		}
		off := false // --prefix=false says what is so anyway
		switch {
		case !known:
			r.fail(w.col, "%s has no flag %q. %v", verb, name, wantFlags(takes))
		case list.has(f.name):
			r.fail(w.col, "The flag %s appears twice. Remove one of them.", name)
		case glued && f.kind == aSwitch:
			on, err := strconv.ParseBool(value)
			if off = !on && err == nil; err != nil {
				r.fail(w.col, "The flag %s takes no value. Remove the value.", name)
			}
		case glued:
			// The value becomes the next word, so that both spellings are read in one place.
			r.words = append([]word{{text: value, col: w.col + len(w.text) - len(value)}}, r.words...)
		}
		switch {
		case !known:
			list = append(list, option{col: w.col}) // no name: what is wrong is not a value
		case off && f.mayBeOn:
			list = append(list, option{name: f.name, col: w.col, isOff: true})
		case !off:
			list = append(list, r.option(f, w.col))
		}
	}
	r.words = rest
	return list
}

func wantFlags(takes []string) msg.Text {
	if len(takes) == 0 {
		return msg.New("It takes no flags. Quote any text that starts with --.")
	}
	return msg.New("Its flags are %s. Quote any other text that starts with --.", strings.Join(takes, ", "))
}

// option reads the value of a flag.
func (r *reader) option(f *flag, col int) option {
	o := option{name: f.name, col: col}
	if r.err == nil && len(r.words) > 0 {
		o.text = r.words[0].text
	}
	switch f.kind {
	case aSwitch:
		o.text = ""
	case aNumber:
		o.number = r.number(f.want, math.MaxInt64)
	case aShare:
		o.number = r.share(f)
	case aTime:
		o.number = int64(r.time())
	case aChoice:
		o.number = r.choice(f)
	case aClient:
		w, ok := r.next(f.want)
		if _, is := Name(w.text).Client(); ok && !is {
			r.fail(w.col, "%q is not a client. Use a name from c1 to %s.", w.text, ClientName(ClientsMax))
		}
	case aMember:
		r.member()
	case aServer:
		w, ok := r.next(f.want)
		if _, is := Name(w.text).Server(); ok && !is {
			r.fail(w.col, "%q is not an API server. Use a name from a1 to a%d.", w.text, sim.MaxServers)
		}
	default:
		r.text(f.want)
	}
	return o
}

// choice reads one of a flag's choices. Those in capitals can be written small, as etcdctl has it.
func (r *reader) choice(f *flag) int64 {
	w, ok := r.next(f.want)
	for i, c := range f.choices {
		if c == w.text || c == strings.ToUpper(w.text) {
			return int64(i)
		}
	}
	if ok {
		r.fail(w.col, "%s cannot be %q. Expected %v.", f.name, w.text, msg.Marked(f.want))
	}
	return 0
}
