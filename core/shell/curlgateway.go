package shell

import (
	"cmp"
	"errors"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/gateway"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/lockservice"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// callGateway sends curl's request to a member's JSON gateway.
func (c *carrier) callGateway(t *transfer, to *probe.Answer) bool {
	if to.CommonName != "" && to.AuthEnabled {
		t.respond(400, "text/plain; charset=utf-8", gateway.CommonNameRefusal)
		return true
	}
	r, err := gateway.Parse(t.options.httpMethod(), t.path, t.body)
	if refusal, is := errors.AsType[*unsupported.Error](err); is {
		c.refuse(refusal)
		return true
	}
	if status, is := errors.AsType[*gateway.Status](err); is {
		t.receive(status.Response(false))
		return true
	}

	if to.GatewayError != "" {
		status := gateway.Status{Code: api.Unavailable, Message: to.GatewayError}
		t.receive(status.Response(false))
		return true
	}

	t.chunked = r.Stream
	left := max(t.deadline()-to.Now, 1)
	switch {
	case r.Service.Method == lockservice.Observe:
		return c.watchGateway(t, probe.RPC{Member: to.Member, Service: r.Service}, left)
	case r.Service.Method != 0:
		if t.limit() == 0 { // It may have to wait for as long as somebody else holds the lock.
			left = 0
		}
		return c.rpc(t, probe.RPC{Member: to.Member, Service: r.Service}, left)
	case r.Watches:
		return c.watchGateway(t, probe.RPC{Member: to.Member, Watch: r.Watch, Progress: r.Progress}, left)
	}
	if len(r.Calls) == 0 {
		t.respond(200, "", "")
	}
	for _, call := range r.Calls {
		if alarm, is := call.(api.Alarm); is && r.AlarmMember != 0 {
			owner := c.ask(probe.Question{Topic: probe.Identify, Member: to.Member, ID: r.AlarmMember})
			if owner == nil {
				return false
			}
			if owner.Member == 0 {
				c.refuse(&unsupported.Error{What: "an alarm for an unknown memberID",
					Instead: "Take the ID from /v3/cluster/member/list."})
				return true
			}
			alarm.Member = api.Member(owner.Member)
			call = alarm
		}
		if ended := c.rpc(t, probe.RPC{Member: to.Member, Call: call}, left); !ended || c.status != 0 {
			return ended
		}
	}
	return true
}

func (c *carrier) watchGateway(t *transfer, rpc probe.RPC, left sim.Time) bool {
	if t.limit() == 0 && t.toFile {
		c.refuse(&unsupported.Error{What: "curl -o with a watch that never ends", Instead: "Add --max-time."})
		return true
	}
	if t.limit() == 0 {
		left = 0
	}
	if rpc.Watch == nil && rpc.Service.Method == 0 {
		c.addNote(msg.New("The body has no valid create_request, so etcd sends nothing. Keys must be in base64"))
	}
	return c.rpc(t, rpc, left)
}

// rpc makes one call or watch, and adds what has come of it to the response.
func (c *carrier) rpc(t *transfer, rpc probe.RPC, within sim.Time) bool {
	rpc.Token = cmp.Or(t.options.token, t.options.authorization, t.options.basicAuth)
	rpc.RequireLeader = t.options.requireLeader
	want := &Wanted{RPC: &rpc, Within: within}
	if c.member != 0 {
		want.Member = script.MemberName(c.member)
	}
	s := captured()
	ended := c.call(want, s)

	if result := s.out.String(); result != "" {
		if t.chunked && rpc.Call != nil {
			result = gateway.Line(result)
		}
		t.receive(200, result)
	}
	switch failure := s.err.String(); {
	case !ended:
	case c.status == ExitLate:
		t.timeOut()
	case failure == api.ErrConnection || failure == api.ErrTimedOut:
		t.disconnect()
	case failure != "" && rpc.Service.Method != 0:
		status := gateway.Status{Code: api.Unknown, Message: failure}
		t.receive(status.Response(t.chunked))
	case failure != "":
		if failure == api.ErrInvalidAuthToken && !t.chunked {
			t.header = "Www-Authenticate: " + failure + "\n"
		}
		t.receive(gateway.StatusOf(failure).Response(t.chunked))
	default:
		t.exit = c.status
	}
	return ended
}

// receive adds to the gateway's response, whose first part decides the status.
func (t *transfer) receive(status int, part string) {
	t.respond(cmp.Or(t.response.Status, status), gateway.ContentType, t.response.Body+part)
}
