package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/wire"
)

// metrics prints what Prometheus would read from a member now, an API server or a client's controllers: "metrics n1",
// or only names that begin alike, "metrics n1 etcd_disk".
func (e *Engine) metrics(rest string) {
	member, prefix, _ := strings.Cut(rest, " ")
	if member == "" {
		e.say(wire.LineErr, "Name a member or an API server, and optionally a prefix, as in: metrics n1 etcd_disk")
		return
	}
	text, err := fact.Exposition(e.run.World(), member, strings.TrimSpace(prefix))
	switch {
	case err != nil:
		e.printf(wire.LineErr, "%s", sentence(err))
	case text == "":
		e.say(wire.LineErr, "No metric starts with %q.", strings.TrimSpace(prefix))
	}
	for line := range strings.Lines(text) {
		e.printf(wire.LinePage, "%s", strings.TrimRight(line, "\n"))
	}
}
