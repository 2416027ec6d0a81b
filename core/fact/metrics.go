package fact

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Exposition returns the metrics of a member, of an API server, or of a client's controllers, by its name, as the text
// that Prometheus reads: those whose names begin with a prefix.
func Exposition(w *world.World, name, prefix string) (string, error) {
	h, err := w.Host(script.Name(name))
	switch {
	case err != nil:
		return "", msg.Errorf("there is no member %q", name)
	case h.IsClient():
		return workqueues(w, h, prefix), nil
	case h.IsServer():
		s, paused := w.Console().Server(h)
		if !s.Running() || paused {
			return "", msg.Errorf("%v is not responding", h)
		}
		return s.Exposition(prefix), nil
	}
	m := w.Members()[h.Number()-1]
	if !m.Up() || m.Paused() {
		return "", msg.Errorf("%v is not responding", h)
	}
	return m.Exposition(prefix), nil
}

// workqueues are the metrics of client-go's work queues.
func workqueues(w *world.World, h sim.Host, prefix string) string {
	var b strings.Builder
	for _, c := range w.Console().Controllers(h) {
		for _, q := range c.Queues() {
			for _, m := range [...]struct {
				name  string
				value int64
			}{
				{"workqueue_adds_total", q.Adds}, {"workqueue_depth", int64(q.Depth)}, {"workqueue_retries_total", q.Retries},
			} {
				if strings.HasPrefix(m.name, prefix) {
					fmt.Fprintf(&b, "%s{name=%q} %d\n", m.name, q.Name, m.value)
				}
			}
		}
	}
	return b.String()
}

// metric adds up a metric over all its labels; false if there is none of this name, or if it is no whole number.
func metric(exposition, name string) (string, bool) {
	sum, found := int64(0), false
	for line := range strings.Lines(exposition) {
		if rest, is := strings.CutPrefix(line, name); is && (rest[0] == ' ' || rest[0] == '{') {
			n, err := strconv.ParseInt(whole(strings.TrimSpace(rest[strings.LastIndexByte(rest, ' '):])), 10, 64)
			sum, found = sum+n, err == nil
		}
	}
	return strconv.FormatInt(sum, 10), found
}

// whole writes out a number that Prometheus' format shortens: 2.097152e+06.
func whole(number string) string {
	digits, exponent, short := strings.Cut(number, "e+")
	n, err := strconv.Atoi(exponent)
	before, behind, _ := strings.Cut(digits, ".")
	if !short || err != nil || n < len(behind) {
		return number
	}
	return before + behind + strings.Repeat("0", n-len(behind))
}
