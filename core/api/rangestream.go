package api

import (
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/pb"
)

// SplitRange returns the messages in which RangeStream sends a reply. The first has 10 keys, and the count then doubles
// or halves to approach the target size (etcdserver/v3_server.go, rangeStream). Only the last one has the count.
func SplitRange(whole RangeReply, target int) (chunks []RangeReply) {
	for rest, limit := whole.KVs, 10; ; {
		n := min(limit, len(rest))
		if n == len(rest) {
			whole.KVs = rest
			return append(chunks, whole)
		}

		chunk := RangeReply{RangeResult: mvcc.RangeResult{KVs: rest[:n]}}
		chunks = append(chunks, chunk)
		rest = rest[n:]
		switch size := keysSize(chunk); {
		case size < target/2:
			limit *= 2
		case size > target*2:
			limit = max(limit/2, 1)
		}
	}
}

// StreamChunks returns the size of each message of SplitRange. The last one also has the header.
func StreamChunks(r Range, reply Reply, target int) (sizes []int) {
	whole, _ := reply.Body.(RangeReply)
	chunks := SplitRange(whole, target)
	last := len(chunks) - 1
	for _, chunk := range chunks[:last] {
		sizes = append(sizes, pb.NestedSize(keysSize(chunk)))
	}
	return append(sizes, pb.NestedSize(ReplySize(r, Reply{Header: reply.Header, Body: chunks[last]})))
}
