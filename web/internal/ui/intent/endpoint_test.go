package intent

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

func onMachines(members ...wire.Member) *wire.Frame {
	return &wire.Frame{Run: wire.Run{Hosts: "empty"}, Members: members}
}

func TestAButtonsRequestsNameAMember(t *testing.T) {
	f := onMachines(wire.Member{Name: "n2", Up: true})
	for commands, want := range map[string]string{
		"put a 1\ncrash n1":            "put a 1 --endpoint n2\ncrash n1",
		"put -- a -1":                  "put --endpoint n2 -- a -1",
		"put a 'x -- y'":               "put a 'x -- y' --endpoint n2",
		"defrag":                       "defrag --endpoint n2",
		"defrag --cluster":             "defrag --cluster --endpoint n2",
		"apiserver add":                "apiserver add --endpoint n2",
		"etcdctl get a; etcdctl get b": "etcdctl --endpoint n2 get a; etcdctl --endpoint n2 get b",
	} {
		if got := WithEndpoints(commands, f); got != want {
			t.Errorf("%q: got %q, want %q", commands, got, want)
		}
	}

	for _, command := range []string{"get a", "watch a", "endpoint health", "lease keep-alive 7", "lock a",
		"apiserver add", "etcdctl get a"} {
		named := command + " --endpoint n3"
		if WithEndpoints(command, f) == command || WithEndpoints(named, f) != named {
			t.Errorf("%s should get a member only if it names none", command)
		}
		if WithEndpoints(command, nil) != command || WithEndpoints(command, &wire.Frame{}) != command {
			t.Errorf("%s is changed in a run without machines", command)
		}
	}
}

func TestTheBestEndpointIsTheLeaderOrElseARunningMember(t *testing.T) {
	follower := wire.Member{Name: "n2", Up: true}
	for _, c := range []struct {
		other wire.Member
		want  string
	}{
		{wire.Member{Up: true, Role: wire.RoleLeader}, "n3"},
		{wire.Member{Up: true, Role: wire.RoleLeader, Stranger: true}, "n2"},
		{wire.Member{Up: true, Paused: true, Role: wire.RoleLeader, Believes: true}, "n2"},
		{wire.Member{}, "n2"},
	} {
		c.other.Name = "n3"
		if got := bestEndpoint(onMachines(follower, c.other, follower)); got != c.want {
			t.Errorf("with %+v: got %s, want %s", c.other, got, c.want)
		}
	}
	if got := bestEndpoint(onMachines(follower, wire.Member{Name: "n3", Up: true, Paused: true})); got != "n2" {
		t.Errorf("got %s, which is paused", got)
	}
}
