package input

import (
	"cmp"
	"slices"
	"strings"
)

// etcdctlV2 reads `member list` and `cluster-health` as etcdctl prints them with the v2 API, which it has up to 3.5.
func (r *Reader) etcdctlV2(l Line, s string) bool {
	first, rest, _ := strings.Cut(s, " ")
	if id := strings.TrimSuffix(strings.TrimSuffix(first, ":"), "[unstarted]"); isID(id) {
		m := Member{Line: l, ID: id, Name: wordAfter(rest, "name="), PeerURLs: wordAfter(rest, "peerURLs="),
			ClientURLs: wordAfter(rest, "clientURLs=")}
		if m.PeerURLs != "" {
			r.addMember(m)
		}
		return m.PeerURLs != ""
	}

	id, state, _ := strings.Cut(rest, " is ")
	if first != "member" || !isID(id) || !hasPrefix(state, "healthy", "unhealthy", "unreachable") {
		return slices.Contains([]string{"cluster is healthy", "cluster is degraded"}, s)
	}
	endpoint := cmp.Or(wordAfter(state, " from "), strings.TrimSuffix(wordAfter(state, "["), "]"), id)
	return r.addHealth(Health{Line: l, Endpoint: endpoint, Healthy: strings.HasPrefix(state, "healthy")})
}

func wordAfter(s, label string) string {
	_, after, _ := strings.Cut(s, label)
	word, _, _ := strings.Cut(after, " ")
	return word
}
