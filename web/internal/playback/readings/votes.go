package readings

import "github.com/etcdscope/etcdscope/core/etcd"

// Votes returns how many members have voted for a candidate or a pre-candidate. Its own vote is included from the
// start, although Raft counts that one only once it is on disk.
func Votes(candidate *etcd.Member) int {
	votes, _, _ := candidate.Node().VoteCount()
	if _, counted := candidate.Node().VoteFrom(candidate.ID()); !counted {
		votes++
	}
	return votes
}
