package newrun

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Logs is what has been typed into the form for starting logs.
type Logs struct {
	members int
	// typed has the fields by their settings, such as n1.log. Each checkbox has a key of its own, such as n1.down. It
	// keeps the rows that a smaller cluster hides.
	typed map[string]string
}

const defaultMembers = 3

// NewLogs returns an empty form.
func NewLogs() *Logs { return &Logs{members: defaultMembers, typed: map[string]string{}} }

// examples are states from the Raft paper. A leader adds the first entry of its own term by itself.
var examples = [...]struct{ name, logs, leader, term, down string }{
	{name: tr.Mark("Figure 7"), leader: "n1", term: "8", logs: `
		1 1 1 4 4 5 5 6 6 6
		1 1 1 4 4 5 5 6 6
		1 1 1 4
		1 1 1 4 4 5 5 6 6 6 6
		1 1 1 4 4 5 5 6 6 6 7 7
		1 1 1 4 4 4 4
		1 1 1 2 2 2 3 3 3 3 3`},
	{name: tr.Mark("Figure 8 (c)"), leader: "n1", down: "n5", logs: "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3"},
	{name: tr.Mark("Empty logs")},
}

// Example returns a form that is filled in with one of the examples.
func Example(i int) *Logs {
	l, example := NewLogs(), examples[i]
	l.Paste("n1.log", example.logs)
	l.Set("leader", example.leader)
	l.Set("n1.term", example.term)
	if example.down != "" {
		l.Set(example.down+".down", "true")
	}
	return l
}

// logsOf returns a form that is filled in from a run's settings.
func logsOf(settings string) *Logs {
	l := NewLogs()
	for word := range strings.FieldsSeq(settings) {
		key, value, _ := strings.Cut(word, "=")
		if key != "down" {
			l.Set(key, strings.ReplaceAll(value, ",", " "))
			continue
		}
		for member := range strings.SplitSeq(value, ",") {
			l.Set(member+".down", "true")
		}
	}
	return l
}

// Set records the value of a field.
func (l *Logs) Set(key, value string) {
	if key == "members" {
		l.members, _ = strconv.Atoi(value) // It comes from a radio button.
		return
	}
	l.typed[key] = value
}

// Paste spreads several lines over the logs from one field down. Labels such as "S1:" become the members' names. It
// reports false, and changes nothing, for a single line or more than there can be members. Lines pasted into the first
// log are a whole exercise, so nothing of the previous one stays.
func (l *Logs) Paste(key, text string) bool {
	first, setting := script.SplitKey(key)
	lines := strings.FieldsFunc(strings.TrimSpace(text), func(r rune) bool { return r == '\n' || r == '\r' })
	lines = withoutIndexes(lines)
	last := first + len(lines) - 1
	if setting != "log" || len(lines) < 2 || last > sim.MaxMembers {
		return false
	}

	if first == 1 {
		*l = Logs{typed: map[string]string{}}
	}
	l.members = max(l.members, last)
	for i, line := range lines {
		member := sim.Member(first + i).String()
		label, terms := splitLabel(line)
		l.Set(member+".log", strings.Join(strings.Fields(emptyLog.ReplaceAllString(terms, "")), " "))
		if label != "" {
			l.Set(member+".name", nameOf(label))
		}
	}
	return true
}

func (l *Logs) names() (names []string) {
	for n := 1; n <= l.members; n++ {
		names = append(names, sim.Member(n).String())
	}
	return names
}

func (l *Logs) isDown(member string) bool { return l.typed[member+".down"] == "true" }

func (l *Logs) config() (config.Config, error) {
	keys := []string{"leader", "first-timeout"}
	var down []string
	for _, name := range l.names() {
		keys = append(keys, name+".log", name+".term", name+".vote", name+".commit")
		if l.isDown(name) {
			down = append(down, name)
		}
	}

	// Even an empty "down" makes it a run with a starting state, which opens paused.
	pairs := []config.Pair{
		{Key: "preset", Value: "raft"}, {Key: "members", Value: strconv.Itoa(l.members)}, {Key: "clients", Value: "1"},
		{Key: "down", Value: strings.Join(down, ",")},
	}
	for _, key := range keys {
		value := l.typed[key]
		if strings.HasSuffix(key, ".log") {
			value = withoutOrdinals(value)
		}
		if strings.TrimSpace(value) != "" {
			pairs = append(pairs, config.Pair{Key: key, Value: value})
		}
	}
	for i, name := range l.givenNames() {
		if name != "" {
			pairs = append(pairs, config.Pair{Key: sim.Member(i+1).String() + ".name", Value: name})
		}
	}
	return config.Parse(pairs)
}

// Settings returns the run's settings as the engine takes them, or why Raft cannot be in that state.
func (l *Logs) Settings() (string, error) {
	cfg, err := l.config()
	if err != nil {
		return "", err
	}
	var settings []string
	for _, p := range cfg.Pairs() {
		settings = append(settings, p.Key+"="+p.Value)
	}
	return strings.Join(settings, " "), nil
}

// state returns what each member would start with.
func (l *Logs) state() ([]etcd.Initial, error) {
	cfg, err := l.config()
	if err != nil {
		return nil, err
	}
	return cfg.Start()
}
