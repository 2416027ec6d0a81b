package script

import (
	"encoding/base64"
	"math"
	"strconv"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// RPC is something that a real program has done on its connection to a member. Recordings of `etcdscope cluster`
// consist of these. The request is kept as the program sent it, because no etcdctl line can express every request.
//
// A put that is canceled, and a watch whose program falls behind and then hangs up:
//
//	grpc c1 n2 7 Put CgFhEgEx --timeout 5s
//	grpc c1 n2 7 cancel
//	grpc c1 n3 8 Watch --require-leader
//	grpc c1 n3 8 send CgMKAWE=
//	grpc c1 n3 8 stall
//	grpc c1 n3 8 cancel
type RPC struct {
	Client, Member Name
	ID             uint64 // of the call or the watch stream
	Method         string // one of etcd's gRPC methods, or one of the constants below
	Message        string // a protobuf message

	Timeout       sim.Time // 0: none
	Token         string
	RequireLeader bool
	Continued     bool // a keep-alive that is not the first on its stream
	Local         bool // the member's Lock or Election service makes it for the program, so no partition affects it
}

// The Methods that are not etcd's.
const (
	RPCRenew = "renew" // the program has opened a keep-alive stream
	RPCHeld  = "held"  // a partition or a pause is holding up something on its connection

	// These act on a call or a stream that has begun.
	RPCCancel = "cancel" // the program no longer waits for it
	RPCSend   = "send"   // a WatchRequest
	RPCStall  = "stall"  // the program has stopped reading the stream
	RPCRead   = "read"   // it reads again
)

// RPCBytesMax limits the text of an RPC. It has room for a request of 10 MiB, the most that etcd recommends.
const RPCBytesMax = 16 << 20

func (RPC) command() {}

func (c RPC) String() string {
	text := "grpc " + string(c.Client) + " " + string(c.Member) + " " + strconv.FormatUint(c.ID, 10) + " " +
		quote(c.Method)
	if c.Message != "" {
		text += " " + base64.StdEncoding.EncodeToString([]byte(c.Message))
	}
	if c.Timeout != 0 {
		text += " --timeout " + c.Timeout.String()
	}
	if c.Token != "" {
		text += " --token " + quote(c.Token)
	}
	if c.RequireLeader {
		text += " --require-leader"
	}
	if c.Continued {
		text += " --continued"
	}
	if c.Local {
		text += " --local"
	}
	return text
}

func (r *reader) rpc(o options) Command {
	c := RPC{
		Timeout:       sim.Time(o.number("--timeout")),
		Token:         o.text("--token"),
		RequireLeader: o.has("--require-leader"),
		Continued:     o.has("--continued"),
		Local:         o.has("--local"),
	}
	c.Client = r.place()
	c.Member = r.member()
	c.ID = uint64(r.number(msg.Mark("the number of a request"), math.MaxInt64))
	c.Method = r.text(msg.Mark("a gRPC method such as Put"))
	if r.err != nil || len(r.words) == 0 {
		return c
	}

	col := r.column()
	message, err := base64.StdEncoding.DecodeString(r.text(""))
	if err != nil {
		r.fail(col, "The message is not Base64.")
	}
	c.Message = string(message)
	return c
}
