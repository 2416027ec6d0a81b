package shell

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
)

// Command reads what is wanted as a command of the language, for a client unless the line names one; "" leaves the
// choice to the world.
func (w *Wanted) Command(client script.Name) (script.Reading, error) {
	if w.Argv == nil {
		r, err := script.ParseLine(w.Line)
		return r, err
	}
	l := script.Line{Argv: w.Argv, Env: flagsOf(w.Env), Dir: w.Dir, Home: w.home, Local: w.Member, Typed: w.Typed}
	if client != "" && w.Argv[0] != "etcdutl" {
		l.Argv = append([]string{w.Argv[0], "--client=" + string(client)}, w.Argv[1:]...)
	}
	if w.Stdin != nil {
		l.Stdin, l.Piped = *w.Stdin, true
	}
	return l.Read(), nil
}

// Caller returns the program whose certificates are to be checked, or nil for the simulator's shorthand.
func (w *Wanted) Caller(r script.Reading) *probe.Caller {
	if (w.shorthand || w.Argv == nil) && r.TLS == (handshake.Flags{}) {
		return nil
	}
	return &probe.Caller{TLS: r.TLS, Dir: cmp.Or(w.Dir, w.home), Pod: w.pod, HealthCheck: w.healthCheck}
}

// Resolved returns what is wanted with n1 to n9 in place of the members' own names.
func (w *Wanted) Resolved(names script.Aliases) *Wanted {
	r := *w
	r.Line = names.Resolve(w.Line)
	return &r
}

// flagsOf returns what etcdctl itself takes of an environment.
func flagsOf(env []string) (list []string) {
	for _, e := range env {
		if strings.HasPrefix(e, "ETCDCTL_") {
			list = append(list, e)
		}
	}
	return list
}
