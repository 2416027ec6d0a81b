package export

import (
	"bufio"
	"io"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
)

// shiVizLine is the regular expression that the lines of a ShiViz log match. ShiViz reads it from the first line of an
// uploaded file. It takes the second line as the delimiter between executions, so that line is empty.
const shiVizLine = `(?<host>\S+) (?<clock>{[^}]*}) (?<event>.*)`

// clock is a vector clock: how many events of each host one knows of.
type clock [sim.Hosts]uint32

func (c *clock) learn(from *clock) {
	for h := range c {
		c[h] = max(c[h], from[h])
	}
}

func (c *clock) json() string {
	list := "{"
	for h, n := range c {
		if n == 0 {
			continue
		}
		if len(list) > 1 {
			list += ", "
		}
		list += `"` + sim.Host(h).String() + `": ` + number(uint64(n))
	}
	return list + "}"
}

// ShiViz writes the events of a span for https://bestchai.bitbucket.io/shiviz, without routine such as heartbeats. What
// the network and the person do happens at the host net. An event knows what its cause knew, so that the arrows are
// those of the journal; what came of routine knows what led to that.
func ShiViz(out io.Writer, r *Run) error {
	buffer := bufio.NewWriter(out)
	buffer.WriteString(shiVizLine + "\n\n")
	var now clock // of each host, its own count
	var hosts [sim.Hosts]clock
	var known []clock // of each record of the span, from the first on
	first := uint64(0)
	_, err := r.replay(func(rec *journal.Record) bool {
		if first == 0 {
			first = rec.Seq
		}
		c := &hosts[rec.Where]
		if rec.Cause >= first {
			c.learn(&known[rec.Cause-first])
		}
		if !rec.Routine() {
			now[rec.Where]++
			c[rec.Where] = now[rec.Where]
			buffer.WriteString(rec.Where.String() + " " + c.json() + " " + rec.At.String() + " " + oneLine(rec) + "\n")
		}
		known = append(known, *c)
		return true
	})
	if err == nil && now == (clock{}) {
		err = ErrEmpty
	}
	if err != nil {
		return err
	}
	return buffer.Flush()
}
