package api

import (
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/pb"
)

// StreamChunks returns the size of each message in which RangeStream sends a reply. The first has 10 keys, and the
// count then doubles or halves to approach the target size (etcdserver/v3_server.go, rangeStream).
func StreamChunks(r Range, reply Reply, target int) (sizes []int) {
	whole, _ := reply.Body.(RangeReply)
	for rest, limit := whole.KVs, 10; ; {
		n := min(limit, len(rest))
		chunk := RangeReply{RangeResult: mvcc.RangeResult{KVs: rest[:n]}}
		if rest = rest[n:]; len(rest) == 0 { // only the last message has the header and the count
			last := whole
			last.KVs = chunk.KVs
			return append(sizes, pb.NestedSize(ReplySize(r, Reply{Header: reply.Header, Body: last})))
		}
		size := keysSize(chunk)
		switch sizes = append(sizes, pb.NestedSize(size)); {
		case size < target/2:
			limit *= 2
		case size > target*2:
			limit = max(limit/2, 1)
		}
	}
}
