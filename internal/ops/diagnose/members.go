package diagnose

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

const (
	membersMax = 64 // that are followed, counting the members that have been replaced over time
	clusterMax = 9  // as in the simulator
	usualSize  = 3  // of a cluster whose size the input does not state

	maxIDDigits = 16 // A member ID is 64 bits in hex.
)

// member is what is known about one member ID.
type member struct {
	id, name        string
	peerURL         string
	advertised      input.Line // where it says at startup that its peer URLs are those in advertisedURLs
	advertisedURLs  string
	clientURLs      string
	learner, listed bool                   // listed: it is in the output of member list
	lines           [eventKinds]input.Line // the latest of each kind of event
	state           memberState
	logged          memberState // where the logs end, whatever the tables say
	published       moment
}

func (m *member) label() string { return cmp.Or(m.name, m.id) }

// source is a file, or the lines in it that a wrapper attributes to one host or pod. Many warnings don't name the
// member that wrote them, so they are attributed to the source's member, if it has only one.
type source struct {
	origin string
	member *member
	author author
	mixed  bool  // it holds several members' logs
	latest int64 // the time of its last line
}

// roster is the members that the input mentions.
type roster struct {
	members  []*member
	sources  []*source // of the current file
	voters   int       // as the input states it, or 0
	statedAt int64
}

func (r *roster) nextFile() { r.sources = nil }

// nameOf returns the name of the member that wrote a source, or else the source's host or pod.
func (r *roster) nameOf(s *source) string {
	if s.member != nil && !s.mixed {
		return cmp.Or(s.member.name, s.origin, s.member.id)
	}
	for _, m := range r.members {
		if s.origin == "etcd-"+m.name { // a static pod
			return m.name
		}
	}
	return s.origin
}

// get returns the member with an ID. It returns nil for no ID, or if there are too many members.
func (r *roster) get(id string) *member {
	for _, m := range r.members {
		if m.id == id {
			return m
		}
	}
	if id == "" || id == "0" || len(id) > maxIDDigits || len(r.members) == membersMax {
		return nil
	}
	r.members = append(r.members, &member{id: strings.Clone(id)})
	return r.members[len(r.members)-1]
}

// observe learns about members from a line, and returns the line's source.
func (r *roster) observe(e *input.Entry) *source {
	i := slices.IndexFunc(r.sources, func(s *source) bool { return s.origin == e.Origin })
	if i < 0 && len(r.sources) == membersMax || !e.Server {
		return &source{}
	} else if i < 0 {
		i, r.sources = len(r.sources), append(r.sources, &source{origin: strings.Clone(e.Origin)})
	}
	s := r.sources[i]
	goesBack := e.At < s.latest-second // Time goes back where another log begins.
	if goesBack {
		s.author = author{}
	}
	s.author.observe(e)
	s.mixed, s.latest = s.mixed || goesBack, e.At
	if m := r.get(e.Field("local-member-id")); m != nil {
		s.mixed, s.member = s.mixed || s.member != nil && s.member != m, m
		if _, name, ok := strings.Cut(e.Field("local-member-attributes"), "{Name:"); ok {
			name, _, _ = strings.Cut(name, " ")
			m.name = strings.Clone(name)
		}
	}
	switch e.Message {
	case "switched to configuration":
		if e.At >= r.statedAt {
			r.voters, r.statedAt = len(strings.Fields(e.Field("voters"))), e.At
		}
	case "now serving peer/client/metrics":
		if m := r.get(e.Field("local-member-id")); m != nil {
			m.advertised, m.advertisedURLs = e.Line.Quote(), strings.Clone(e.Field("initial-advertise-peer-urls"))
		}
	case "added member":
		r.locate(e.Field("added-peer-id"), e.Field("added-peer-peer-urls"))
	case "added remote peer":
		r.locate(e.Field("remote-peer-id"), e.Field("remote-peer-urls"))
	case "failed to reach the peer URL":
		r.locate(e.Field("remote-member-id"), strings.TrimSuffix(e.Field("address"), "/version"))
	}
	return s
}

func (r *roster) locate(id, urls string) {
	if m := r.get(id); m != nil && m.peerURL == "" {
		m.peerURL, _, _ = strings.Cut(strings.Clone(urls), ",")
	}
}

// complete adds what etcdctl's output and the --initial-cluster flag say.
func (r *roster) complete(in *input.Reader, initialCluster string) {
	if len(in.Members) > 0 {
		r.voters = 0
	}
	for _, row := range in.Members {
		if m := r.get(row.ID); m != nil {
			m.name, m.clientURLs, m.learner, m.listed = row.Name, row.ClientURLs, row.Learner, true
			m.peerURL, _, _ = strings.Cut(row.PeerURLs, ",")
			if !row.Learner {
				r.voters++
			}
		}
	}
	for _, row := range in.Statuses {
		if m := r.get(row.ID); m != nil {
			m.clientURLs += "," + row.Endpoint
		}
	}
	for _, peer := range peers(initialCluster) {
		for _, m := range r.members {
			if m.name == "" && m.peerURL == peer.URL {
				m.name = peer.Name
			}
		}
	}
	// kubeadm gives each member only the members that existed when it joined, so the log can know of more.
	if n := len(peers(initialCluster)); n >= r.size() {
		r.voters = cmp.Or(r.voters, n)
	}
}

// serving returns the member that has a client endpoint, or nil.
func (r *roster) serving(endpoint string) *member {
	for _, m := range r.members {
		for url := range strings.SplitSeq(m.clientURLs, ",") {
			if url != "" && (url == endpoint || strings.HasSuffix(url, "//"+endpoint)) {
				return m
			}
		}
	}
	return nil
}

// at returns the label of the member that has a client endpoint, or else the endpoint.
func (r *roster) at(endpoint string) string {
	if m := r.serving(endpoint); m != nil && m.name != "" {
		return m.name
	}
	return endpoint
}

// size returns the number of voting members: as stated, or else those that the input mentions.
func (r *roster) size() (n int) {
	for _, m := range r.members {
		if !m.state.removed {
			n++
		}
	}
	return cmp.Or(r.voters, n)
}
