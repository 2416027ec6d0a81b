package api

import "github.com/etcdscope/etcdscope/core/mvcc"

// StreamChunks returns the size of each message in which RangeStream sends a reply. The first has 10 keys, and the
// count then doubles or halves to approach the target size (etcdserver/v3_server.go, rangeStream).
func StreamChunks(r Range, reply Reply, target int) (sizes []int) {
	whole, _ := reply.Body.(RangeReply)
	for rest, limit := whole.KVs, 10; ; {
		n := min(limit, len(rest))
		chunk := Reply{Body: RangeReply{RangeResult: mvcc.RangeResult{KVs: rest[:n]}}}
		if rest = rest[n:]; len(rest) == 0 { // only the last message has the header and the count
			last := whole
			last.KVs = chunk.Body.(RangeReply).KVs
			return append(sizes, ReplySize(r, Reply{Header: reply.Header, Body: last}))
		}
		size := ReplySize(r, chunk)
		switch sizes = append(sizes, size); {
		case size < target/2:
			limit *= 2
		case size > target*2:
			limit = max(limit/2, 1)
		}
	}
}
