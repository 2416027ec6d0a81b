package gateway

import "github.com/etcdscope/etcdscope/internal/lockservice"

// serviceRoute is a route of the Lock or Election service.
type serviceRoute struct {
	path, message string
	method        lockservice.Method
}

var serviceRoutes = [...]serviceRoute{
	{"lock/lock", "LockRequest", lockservice.Lock},
	{"lock/unlock", "UnlockRequest", lockservice.Unlock},
	{"election/campaign", "CampaignRequest", lockservice.Campaign},
	{"election/proclaim", "ProclaimRequest", lockservice.Proclaim},
	{"election/resign", "ResignRequest", lockservice.Resign},
	{"election/leader", "LeaderRequest", lockservice.Leader},
	{"election/observe", "LeaderRequest", lockservice.Observe},
}

func parseService(route serviceRoute, body string) (Request, error) {
	d := decoder{rest: body}
	m := d.next(route.message)
	if d.err != nil {
		return Request{}, d.err
	}

	r := lockservice.Request{Method: route.method, Value: m.bytes("value")}
	if route.method == lockservice.Proclaim || route.method == lockservice.Resign {
		leader := m.get("leader")
		r.LacksLeaderKey = leader.name == ""
		m = leader.fields
	}
	r.Name, r.Key = m.bytes("name"), m.bytes("key")
	r.Lease, r.Rev = m.number("lease"), m.number("rev")
	return Request{Service: r, Stream: route.method == lockservice.Observe}, nil
}

// ServiceReply returns the JSON of a response of the Lock or Election service.
func ServiceReply(r *lockservice.Response) string {
	var o object
	o.set("header", header(r.Header))
	switch r.Method {
	case lockservice.Lock:
		o.text("key", encode(r.Key))
	case lockservice.Campaign:
		var leader object
		leader.text("name", encode(r.Name))
		leader.text("key", encode(r.Key))
		leader.signed("rev", r.Rev)
		leader.signed("lease", r.Lease)
		o.set("leader", leader.value())
	case lockservice.Leader:
		o.set("kv", keyValue(r.KV))
	case lockservice.Observe:
		o.set("kv", keyValue(r.KV))
		return Line(o.value().Compact())
	}
	return o.value().Compact()
}
