package input

import "strings"

// spellings lists the messages that have their values in the text: Raft's, and those of etcd 3.4's default logger.
// Each {name} becomes a field. The second column is the message of etcd 3.6, or "" to keep the text.
var spellings = [...][2]string{
	{"raft.node: {local-member-id} elected leader {leader} at term {term}", "elected leader"},
	{"raft.node: {local-member-id} changed leader from {from} to {leader} at term {term}", "elected leader"},
	{"raft.node: {local-member-id} lost leader {leader} at term {term}", "lost leader"},
	{"{local-member-id} is starting a new election at term {term}", "is starting a new election"},
	{"{local-member-id} [logterm: {log}] sent {vote} request to {remote-peer-id} at term {term}", "sent vote request"},
	{"{local-member-id} switched to configuration voters=({voters}){learners}", "switched to configuration"},
	{"{local-member-id} became {role} at term {term}", "became"},
	{"{local-member-id} stepped down to follower since quorum is not active", ""},

	{`{prefix}request "{request}" with result "{response}" took too long ({took}) to execute`,
		"apply request took too long"},
	{`{prefix}request "{request}" with result "{response}" took too long ({took}`, "apply request took too long"},
	{`failed to apply request "{request}" with response "{response}" took ({took}) to execute, err is {error}`,
		"failed to apply request"},
	{"sync duration of {took}, expected less than {expected-duration}", "slow fdatasync"},
	{"failed to send out heartbeat on time (exceeded the {heartbeat-interval} timeout for {exceeded-duration}, to {to})",
		"leader failed to send out heartbeat on time"},
	{"failed to send out heartbeat on time (exceeded the {heartbeat-interval} timeout for {exceeded-duration})",
		"leader failed to send out heartbeat on time"},
	{"failed to send out heartbeat on time (deadline exceeded for {exceeded-duration})",
		"leader failed to send out heartbeat on time"},
	{"apply entries took too long [{took} for {entries}", "apply request took too long"},
	{"health check for peer {remote-peer-id} could not connect: {error}", "prober detected unhealthy status"},
	{"the clock difference against peer {remote-peer-id} is too high [{clock-drift} > {limit}",
		"prober found high clock drift"},
	{"lost the TCP streaming connection with peer {remote-peer-id} ({stream})",
		"lost TCP streaming connection with remote peer"},
	{"established a TCP streaming connection with peer {remote-peer-id} ({stream})",
		"established TCP streaming connection with remote peer"},
	{"peer {peer-id} became inactive{reason}", "peer became inactive (message send to peer failed)"},
	{"failed to {action} {peer-id} on {stream} ({error})", "peer became inactive (message send to peer failed)"},
	{"peer {peer-id} became active", "peer became active"},
	{"failed to reach the peerURL({address}) of member {remote-member-id} ({error})", "failed to reach the peer URL"},
	{"cannot get the version of member {remote-member-id} ({error})", "failed to get version"},
	{"rejected the stream from peer {remote-peer-id-from} since it was removed",
		"rejected stream from remote peer because it was removed"},
	{`rejected connection from "{remote-addr}" (error "{error}", ServerName {server-name}`, "rejected connection"},
	{"publish error: {error}", "failed to publish local member to cluster through raft"},
	{"published {local-member-attributes} to cluster {cluster-id}", "published local member to cluster through raft"},
	{"added member {added-peer-id} [{added-peer-peer-urls}] to cluster {cluster-id}", "added member"},
	{"removed member {removed-remote-peer-id} from cluster {cluster-id}", "removed member"},
	{"starting member {local-member-id} in cluster {cluster-id}", "starting local member"},
	{"restarting member {local-member-id} in cluster {cluster-id} at commit index {index}", "restarting local member"},
	{"received {signal} signal, shutting down...", "received signal; shutting down"},
	{"finished scheduled compaction at {compact-revision} (took {took})", "finished scheduled compaction"},
	{"heartbeat = {heartbeat-interval}", "starting an etcd server"},
	{"election = {election-timeout}", "starting an etcd server"},
	{"snapshot count = {snapshot-count}", "starting an etcd server"},
	{"initial cluster = {initial-cluster}", "starting an etcd server"},
}

// translate gives the entry the message and fields of the first spelling that it has, and reports whether it has one.
func (e *Entry) translate() bool {
	for i := range spellings {
		if fields, ok := fill(e.fields, spellings[i][0], e.Message); ok {
			e.fields = fields
			if spellings[i][1] != "" {
				e.Message = spellings[i][1]
			}
			return true
		}
	}
	return false
}

// fill appends the values that s has in place of each {name} of a pattern.
func fill(fields object, pattern, s string) (_ object, ok bool) {
	if s == "" || pattern[0] != '{' && pattern[0] != s[0] {
		return nil, false
	}
	literal, pattern, more := strings.Cut(pattern, "{")
	s, ok = strings.CutPrefix(s, literal)
	for ok && more {
		var name, value string
		name, pattern, _ = strings.Cut(pattern, "}")
		if name == "local-member-id" && !isID(s[:max(0, strings.IndexByte(s, ' '))]) {
			return nil, false
		}
		literal, pattern, more = strings.Cut(pattern, "{")
		switch {
		case more:
			value, s, ok = strings.Cut(s, literal)
		default:
			value, ok = strings.CutSuffix(s, literal)
		}
		ok = ok && (name != "peer-id" || isID(value)) && (name != "took" || strings.HasSuffix(value, "s"))
		fields = append(fields, field{name, value})
	}
	return fields, ok
}

// isID reports whether s is a member ID in hex.
func isID(s string) bool {
	const maxDigits = 16
	return s != "" && len(s) <= maxDigits && strings.Trim(s, "0123456789abcdef") == ""
}
