package console

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// warnOfRejection prints the log line of etcdctl's client for a call whose TLS handshakes failed. etcdctl's own error
// is only "context deadline exceeded", so the end of this line is the one place that has the reason.
func (t turn) warnOfRejection(op *client.Operation) {
	endpoint, text := op.Rejection()
	if text == "" {
		return
	}
	endpoint = strings.TrimPrefix(strings.TrimPrefix(endpoint, "https://"), "http://")
	method := api.RowOf(op.Request.Call)
	stamp, release := etcdlog.Timestamp(t.Now), t.Version.Traits().Release
	reason := etcdlog.Quote("rpc error: code = DeadlineExceeded desc = latest balancer error: " + text)

	line := fmt.Sprintf(`{"level":"warn","ts":%q,"logger":"etcd-client","caller":"v3@v%s/retry_interceptor.go:68",`+
		`"msg":"retrying of unary invoker failed","target":%s,"method":"/etcdserverpb.%s/%s","attempt":0,"error":%s}`,
		stamp, release, etcdlog.Quote("etcd-endpoints://0xc000412000/"+endpoint), method.Service, method.RPC, reason)
	if method.Stream != api.Unary {
		line = fmt.Sprintf(`{"level":"error","ts":%q,"logger":"client","caller":"v3@v%s/retry_interceptor.go:134",`+
			`"msg":"streamer failed to create ClientStream","error":%s}`, stamp, release, reason)
	}
	t.print(op.Purpose.Task, Printed{text: &script.Refusal{Stderr: line + "\n"}})
}
