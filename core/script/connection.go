package script

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Connection holds etcdctl's flags for its etcd client. A field is zero if its flag is not given, or if the value makes
// no difference to the command.
type Connection struct {
	MaxSend, MaxRecv int      // --max-request-bytes and --max-recv-bytes
	DialTimeout      sim.Time // negative: none
	KeepaliveTime    sim.Time // negative: no keepalive pings
	KeepaliveTimeout sim.Time
	RequireLeader    bool   // --require-leader, which stands for the Go client's WithRequireLeader
	User, Password   string // both or neither
}

// The defaults of etcdctl, and what gRPC makes of keepalive settings.
const (
	defaultDialTimeout      = 2 * sim.Second
	defaultKeepaliveTimeout = 6 * sim.Second
	grpcKeepaliveTimeout    = 20 * sim.Second // in place of zero
	grpcMinKeepaliveTime    = 10 * sim.Second
)

// DefaultDialTimeout is the default of --dial-timeout, which limits a login.
const DefaultDialTimeout = defaultDialTimeout

// minMemberSendLimit is far above the size of any request that contains a member ID.
const minMemberSendLimit = 1024

// connection reads the flags of a Connection.
func (v *invocation) connection(user, password string) (c Connection) {
	c.User = user
	c.Password = password
	c.RequireLeader = v.Bool("require-leader")
	send, recv := v.Number("max-request-bytes"), v.Number("max-recv-bytes")
	c.MaxSend, c.MaxRecv = int(max(send, 0)), int(max(recv, 0))
	if recv > 0 && send > recv {
		exit := v.unless(exitBadConnection)
		if v.Name == "snapshot save" { // It creates its client as part of the download.
			exit = exitInterrupted
		}
		v.refuse(exit, "gRPC message recv limit ("+strconv.FormatInt(recv, 10)+
			" bytes) must be greater than send limit ("+strconv.FormatInt(send, 10)+" bytes)")
	}
	switch v.Name {
	case "member remove", "member update", "member promote", "move-leader", "alarm disarm":
		if send > 0 && send < minMemberSendLimit {
			v.notSimulated(v.Name+" with --max-request-bytes below "+strconv.Itoa(minMemberSendLimit),
				"Leave the flag out, or try it with put or txn.")
		}
	}
	// etcdctl does not wait for its connection, so only logins and sessions use the timeout.
	if user != "" || v.Name == "lock" || v.Name == "elect" || v.Name == "lease keep-alive" {
		if d := v.duration("dial-timeout"); d == 0 {
			c.DialTimeout = -1
		} else if d != defaultDialTimeout {
			c.DialTimeout = d
		}
	}
	if d := v.duration("keepalive-time"); d <= 0 {
		c.KeepaliveTime = -1
		return c
	} else if d > grpcMinKeepaliveTime {
		c.KeepaliveTime = d
	}
	switch d := v.duration("keepalive-timeout"); {
	case d == 0:
		c.KeepaliveTimeout = grpcKeepaliveTimeout
	case d < 0:
		v.notSimulated("a negative --keepalive-timeout", "Use a positive duration, such as --keepalive-timeout=1s.")
	case d != defaultKeepaliveTimeout:
		c.KeepaliveTimeout = d
	}
	return c
}

// duration returns a flag's duration in simulated time. A negative one is -1, and a positive one is at least 1.
func (v *invocation) duration(flag string) sim.Time {
	nanos := v.Number(flag)
	if nanos <= 0 {
		return sim.Time(max(nanos, -1))
	}
	return sim.Time(max(nanos/nanosPerMicro, 1))
}

// flags returns the flags that give the connection, each with a space before it.
func (c Connection) flags() string {
	var b strings.Builder
	size := func(flag string, n int) {
		if n > 0 {
			b.WriteString(" --" + flag + " " + strconv.Itoa(n))
		}
	}
	duration := func(flag string, d sim.Time) {
		if d < 0 {
			b.WriteString(" --" + flag + " 0s")
		} else if d > 0 {
			b.WriteString(" --" + flag + " " + d.String())
		}
	}
	size("max-request-bytes", c.MaxSend)
	size("max-recv-bytes", c.MaxRecv)
	duration("dial-timeout", c.DialTimeout)
	duration("keepalive-time", c.KeepaliveTime)
	duration("keepalive-timeout", c.KeepaliveTimeout)
	return b.String() + flagIf("require-leader", c.RequireLeader) + loginFlags(c.User, c.Password)
}
