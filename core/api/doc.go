// Package api is etcd's client API as values: what clients ask for (Call), what members answer (Reply), the error texts
// with their gRPC codes, the table of the methods (Row), and how a call is written into the log.
//
// Names, numbers and rules are those of etcd's api/v3 (etcdserverpb/rpc.proto, raft_internal.proto,
// v3rpc/rpctypes/error.go). A call is immutable once sent. Nothing here carries one out: core/etcd does, core/script
// reads and prints them as etcdctl's commands, core/ctl prints the answers as etcdctl does.
//
// To add a method:
//
//  1. Add the request to call.go, the response to reply.go and a row to method.go. If it goes through Raft, encode it
//     in wire.go.
//  2. Handle it in core/etcd/serve.go, or in core/etcd/apply.go if it goes through Raft.
//  3. Add its command to core/script and its output to core/ctl.
//  4. Call it in core/world/method_test.go, and add it to test/oracle/server/convert.go and
//     test/oracle/server/generate.go.
//
// `go test ./core/api` and `go test ./core/world -run EveryMethod` report anything you missed.
//
// Reading order: call.go, method.go, reply.go, error.go, wire.go, words.go.
package api
