package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// A request passes the size limits of the API server, the client library, etcd's gRPC server and etcd itself, and its
// response passes two more. Raising the wrong one changes nothing.

const (
	overGRPCLimit = "message larger than max"
	overJavaLimit = "message exceeds maximum size" // etcd is not written in Java, so this is about a response.
)

var limitRules = []Rule{
	{ID: "client-limit", Points: Points{RequestTooLarge: 8}, When: isSendLimit, Messages: []string{overGRPCLimit},
		Source: "client/v3/options.go, defaultMaxCallSendMsgSize",
		Says:   msg.Mark("The client's library refused to send a request this large.")},
	{ID: "too-large", Points: Points{RequestTooLarge: 7}, When: isServerLimit,
		Source:   "etcdserver/v3_server.go, processInternalRaftRequestOnce",
		Says:     msg.Mark("A request was over the size limit."),
		Messages: []string{"etcdserver: request is too large", overGRPCLimit}},
	{ID: "kubernetes-limit", Points: Points{RequestTooLarge: 7}, Source: "Kubernetes, server/config.go",
		Says: msg.Mark("Kubernetes rejected an object for its size."),
		Messages: []string{"Request entity too large", "RequestEntityTooLarge", "Too long: must have at most 1048576",
			"Too long: may not be more than 1048576"}},
	{ID: "txn-ops", Points: Points{RequestTooLarge: 9}, Source: "etcdserver/api/v3rpc/key.go, checkTxnRequest",
		Says: msg.Mark("A transaction had too many operations."), Messages: []string{"too many operations in txn request"}},
}

var limitForms = []form{
	{cause: RequestTooLarge, applies: citing("txn-ops"), checks: []string{"log"}, notSimulated: notReproduced,
		sentence: msg.Mark("A transaction has more operations than etcd allows."),
		explanation: msg.Mark("`--max-txn-ops` limits a transaction's comparisons and each of its branches to 128 " +
			"by default. Their size in bytes does not matter."),
		look: msg.Mark("Look for `max-txn-ops` in the flags that etcd logs at startup, and in its config " +
			"file. Without it, the limit is 128."),
		fix:   msg.Mark("Have the client send smaller batches, or raise `--max-txn-ops` on every member."),
		risks: msg.Mark("Separate transactions are not atomic together. A large one delays all other writes.")},
	{cause: RequestTooLarge, applies: citing("client-limit"), notSimulated: notReproduced,
		sentence:    msg.Mark("A request is over the client's own size limit, so it never reached etcd."),
		explanation: msg.Mark("etcd's Go client sends at most 2 MiB by default, whatever the server accepts."),
		look:        limitInError,
		fix: msg.Mark("Split the value, or raise the client's send limit, which in Go is " +
			"`MaxCallSendMsgSize`. Not every program has a setting for it. The server must accept the size too, " +
			"but raising only its limit does not help.")},
	{cause: RequestTooLarge, applies: citing("too-large"),
		sentence: msg.Mark("A request is over the etcd server's size limit."),
		explanation: msg.Mark("etcd rejects a request above `--max-request-bytes`, which is 1.5 MiB by default. If " +
			"it is over by more than 512 KiB, the error comes from etcd's gRPC layer and says `received message " +
			"larger than max`."),
		fix: msg.Mark("Split the value, or keep large data outside etcd. As a last resort, raise " +
			"`--max-request-bytes` on every member. Above 2 MiB, a Go client needs a higher send limit too.")},
	{cause: RequestTooLarge, applies: citing("kubernetes-limit"), notSimulated: notReproduced,
		sentence: msg.Mark("An object is over one of Kubernetes' own size limits."),
		explanation: msg.Mark("The API server accepts requests of up to 3 MiB, and up to 1 MiB of data in a " +
			"ConfigMap or a Secret. A proxy in front of it can have a lower limit."),
		look: limitInError,
		fix: msg.Mark("Split the object, or keep its data elsewhere. No setting of etcd changes these " +
			"limits.")},
	{cause: ExpensiveReads, applies: quoting("eceived "+overGRPCLimit, overJavaLimit), notSimulated: notReproduced,
		sentence: msg.Mark("A response is over the client's own size limit."),
		explanation: msg.Mark("etcd answered, but the client refused the response. Most gRPC libraries accept 4 MiB " +
			"by default."),
		fix: msg.Mark("Read fewer keys at a time, or raise the client's receive limit, such as " +
			"`MaxCallRecvMsgSize` in Go, `maxInboundMessageSize` in Java " +
			"or `grpc.max_receive_message_length` in Python. No setting of etcd " +
			"changes it."),
		risks: msg.Mark("Large responses take memory on both the member and the client.")},
}

var (
	notReproduced = msg.Mark("There is no script for this case.")
	limitInError  = msg.Mark("Compare the size with the limit, which is the last number in the error.")
)

// isResponseLimit reports whether gRPC's error is about a response. It reads the same as for a request, so this goes by
// the method if the line has one, and otherwise by the limit.
func isResponseLimit(e *input.Entry) bool {
	const serverSends, clientReceives, serverReceivesAtLeast = 1<<31 - 1, 4 << 20, 512 << 10
	s, method := problem(e), e.Field("method")
	limit := input.NumberAfter(s, " vs. ")
	switch {
	case limit == serverSends, strings.Contains(s, overJavaLimit):
		return true
	case !strings.Contains(s, "eceived message"), strings.HasSuffix(method, "/Put"):
		return false
	}
	return strings.HasSuffix(method, "/Range") || limit == clientReceives || limit > 0 && limit < serverReceivesAtLeast
}

func isSendLimit(e *input.Entry) bool {
	return containsAny(problem(e), "send message", "Sent message") && !isResponseLimit(e)
}

func isServerLimit(e *input.Entry) bool { return !isSendLimit(e) && !isResponseLimit(e) }
