package intent

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/wire"
)

// WithEndpoints makes a button's requests name a member. Under hosts=, they would otherwise go to 127.0.0.1:2379,
// where there may be none.
func WithEndpoints(commands string, f *wire.Frame) string {
	if f == nil || f.Run.Hosts == "" {
		return commands
	}
	member := bestEndpoint(f)
	lines := strings.Split(commands, "\n")
	for i, line := range lines {
		switch command, err := script.Parse(line); {
		case err == nil && !strings.HasPrefix(line, "etcdctl "):
			lines[i] = addFlags(line, missingFlags(command, member))
		case !strings.Contains(line, "--endpoint"): // It is for the shell, and may run etcdctl several times.
			lines[i] = strings.ReplaceAll(line, "etcdctl ", "etcdctl --endpoint "+member+" ")
		}
	}
	return strings.Join(lines, "\n")
}

// addFlags puts flags at the end of a line, or before the -- that would make arguments of them.
func addFlags(line, flags string) string {
	head, arguments, found := strings.Cut(line, " -- ")
	if !found || strings.ContainsAny(head, `'"`) {
		return line + flags
	}
	return head + flags + " -- " + arguments
}

func missingFlags(command script.Command, member string) string {
	var given script.Flags
	switch c := command.(type) {
	case script.Call:
		given = c.Flags
	case script.Watch:
		given = c.Flags
	case script.Health:
		given = c.Flags
	case script.KeepAlive:
		given = c.Flags
	case script.Lock:
		given = c.Flags
	case script.ServerAdd:
		given = script.Flags{Endpoint: c.Endpoint, Endpoints: c.Etcd}
	default:
		return ""
	}
	if given.Endpoint != "" || given.Endpoints != "" {
		return ""
	}
	return " --endpoint " + member
}

// bestEndpoint returns the leader, or else a member that is running.
func bestEndpoint(f *wire.Frame) string {
	best := "n1"
	for i := range f.Members {
		switch m := &f.Members[i]; {
		case m.Stranger:
		case m.Role == wire.RoleLeader && !m.Believes:
			return m.Name
		case m.Up && !m.Paused:
			best = m.Name
		}
	}
	return best
}
