package input

import (
	"slices"
	"strconv"
	"strings"
)

// Status is a row of etcdctl endpoint status. Sizes that the version does not print are 0.
type Status struct {
	Line               Line
	Endpoint           string
	Failed             bool // the endpoint did not answer, so the other fields are empty
	ID, Cluster        string
	Version            string
	Size, InUse, Quota int64
	Leader, NoLeader   bool // it is the leader; it knows of none
	Index, Applied     int64
	Revision, Term     int64
	ListsErrors        bool // the row would show an alarm, unlike one that is cut off or from before etcd 3.4
}

// Health is a row of etcdctl endpoint health.
type Health struct {
	Line     Line
	Endpoint string
	Healthy  bool
	Took     int64
	Error    string
}

// Member is a row of etcdctl member list.
type Member struct {
	Line                 Line
	ID, Name             string
	PeerURLs, ClientURLs string // separated by commas
	Learner              bool
}

// Hash is a row of etcdctl endpoint hashkv. Revisions that the version or the format does not print are 0.
type Hash struct {
	Line                Line
	Endpoint            string
	Value               int64
	Revision, Compacted int64
}

const noLeader = "etcdserver: no leader"

// etcdctlText reads a line of etcdctl's table or simple format. A row is recognized by its cells rather than by the
// header, which the simple format lacks and which differs between versions.
func (r *Reader) etcdctlText(l Line, s string) bool {
	if rest, ok := strings.CutPrefix(s, "Failed to get the status of endpoint "); ok {
		endpoint, problem, _ := strings.Cut(rest, " ")
		r.addStatus(Status{Line: l, Endpoint: endpoint, Failed: true}, problem)
		return true
	}
	switch endpoint, rest, _ := strings.Cut(s, " "); {
	case strings.HasPrefix(rest, "is healthy: "):
		_, took, _ := strings.Cut(rest, "took = ")
		return r.addHealth(Health{Line: l, Endpoint: endpoint, Healthy: true, Took: Duration(took)})
	case strings.HasPrefix(rest, "is unhealthy: "):
		return r.addHealth(Health{Line: l, Endpoint: endpoint, Error: strings.TrimPrefix(rest, "is unhealthy: ")})
	case strings.HasPrefix(endpoint, "etcd-") && hasPrefix(strings.TrimSpace(rest), "Healthy ", "Unhealthy "):
		state, problem, _ := strings.Cut(strings.TrimSpace(rest), " ") // kubectl get componentstatuses
		if state == "Healthy" {
			problem = ""
		}
		return r.addHealth(Health{Line: l, Endpoint: endpoint, Healthy: problem == "", Error: strings.TrimSpace(problem)})
	case isCommand(s):
		r.command = l.Quote().Text
		if len(r.Commands) < recordMax {
			r.Commands = append(r.Commands, r.command)
		}
		return true
	case s == "Error: unhealthy cluster", hasPrefix(s, "+--", "┌─", "├─", "└─", "|--"):
		return true
	case hasPrefix(s, "|", "│"):
		cells := strings.Split(strings.ReplaceAll(s, "│", "|"), "|")[1:]
		return r.row(l, cells) || r.tableText(l, cells)
	}
	return strings.Contains(s, ", ") && r.row(l, strings.Split(s+" ", ", "))
}

// isCommand reports whether a line is the prompt and command that came before some output.
func isCommand(s string) bool {
	for _, prompt := range [...]string{"$ ", "# "} {
		before, command, found := strings.Cut(s, prompt)
		isPrompt := found && strings.Count(before, " ") <= 1 && !strings.Contains(before, "{")
		if !isPrompt || strings.Contains(command, "curl: ") || strings.Contains(command, "/v2/") {
			continue
		}
		if strings.Contains(command, "etcdctl ") ||
			hasPrefix(command, "etcdutl ", "talosctl ", "oc ", "curl ", "kubectl ", "journalctl ", "cat ") {
			return true
		}
	}
	return false
}

// tableText reads a table's header, or the line on which a status row's errors continue.
func (r *Reader) tableText(l Line, cells []string) bool {
	if cells[0] != "" || len(r.Statuses) == 0 {
		return cells[0] == "ENDPOINT" || cells[0] == "ID"
	}
	errors := strings.TrimSpace(strings.Join(cells, " "))
	last := &r.Statuses[len(r.Statuses)-1]
	last.NoLeader = last.NoLeader || strings.Contains(errors, "leader")
	r.report(l, errors)
	return true
}

func (r *Reader) row(l Line, cells []string) bool {
	const minCells, minMemberCells = 3, 4
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
	switch {
	case isHashRow(cells):
		return r.addHash(Hash{Line: l, Endpoint: cells[0], Value: integer(cells[1]),
			Revision: integer(strings.Join(cells[2:], ""))})
	case len(cells) < minCells:
		return false
	case len(cells) >= minMemberCells && isID(cells[0]) && (cells[1] == "started" || cells[1] == "unstarted"):
		cells = append(cells, "", "")
		r.addMember(Member{l, cells[0], cells[2], cells[3], cells[4], cells[5] == "true"})
		return true
	case !strings.Contains(cells[0], ":") || strings.Contains(cells[0], " "): // The other rows start with an endpoint.
		return false
	case cells[1] == "true" || cells[1] == "false":
		return r.addHealth(Health{l, cells[0], cells[1] == "true", Duration(cells[2]), strings.Join(cells[3:], "")})
	case !isID(cells[1]) || digits(cells[2]) == 0: // A status row goes on with an ID and a version.
		return false
	}
	// Every version prints sizes, then roles, then the term and indexes, and then errors. Later ones have more of each.
	var sizes, numbers []int64
	var errors []string
	for _, cell := range cells[3:] {
		if n, ok := size(cell); ok {
			sizes = append(sizes, n)
		} else if cell != "" && digits(cell) == len(cell) {
			numbers = append(numbers, integer(cell))
		} else if strings.Contains(cell, ":") {
			errors = append(errors, cell)
		}
	}
	sizes, numbers = append(sizes, 0, 0, 0), append(numbers, 0, 0, 0)
	role := slices.IndexFunc(cells, func(cell string) bool { return cell == "true" || cell == "false" })
	errorsEnd := role + 5 // after the learner flag, the term and two indexes
	if strings.ContainsAny(l.Text, "|│") {
		errorsEnd++ // the closing border
	}
	r.addStatus(Status{Line: l, Endpoint: cells[0], ID: cells[1], Version: cells[2], Size: sizes[0], InUse: sizes[1],
		Quota: sizes[2], Leader: role > 0 && cells[role] == "true", Index: numbers[1], Applied: numbers[2],
		Term: numbers[0], ListsErrors: numbers[2] > 0 && errorsEnd < len(cells)},
		strings.Join(errors, ", "))
	return true
}

// isHashRow reports whether a row has an endpoint, a 32-bit hash and perhaps a revision.
func isHashRow(cells []string) bool {
	const minCells, maxCells = 2, 4
	const minPortDigits, minHashDigits = 4, 5
	if len(cells) < minCells || len(cells) > maxCells || strings.Contains(cells[0], " ") {
		return false
	}
	colon, numbers := strings.LastIndexByte(cells[0], ':'), strings.Join(cells[1:], "")
	return colon > 0 && digits(cells[0][colon+1:]) >= minPortDigits && len(cells[1]) >= minHashDigits &&
		digits(numbers) == len(numbers)
}

func (r *Reader) addHash(h Hash) bool {
	if len(r.Hashes) < recordMax {
		h.Line = h.Line.Quote()
		r.Hashes = append(r.Hashes, h)
	}
	return true
}

// size reads a size such as "8.3 MB".
func size(s string) (bytes int64, ok bool) {
	number, unit, _ := strings.Cut(s, " ")
	power := slices.Index([]string{"B", "kB", "MB", "GB", "TB"}, unit)
	n, err := strconv.ParseFloat(number, 64)
	for range power {
		n *= 1000
	}
	return int64(n + 0.5), power >= 0 && err == nil
}

// etcdctlJSON reads what etcdctl prints with -w json, and the body of /health.
func (r *Reader) etcdctlJSON(l Line, s string) (ok bool) {
	o := members(s)
	if s[0] == '[' {
		for _, element := range o {
			l.Text = element.value
			ok = strings.HasPrefix(l.Text, "{") && r.etcdctlJSON(l, l.Text) || ok
		}
		return ok
	}
	switch {
	case o.raw("Status") != "":
		status := members(o.raw("Status"))
		header := members(status.raw("header"))
		id, leader := header.id("member_id"), status.id("leader")
		r.addStatus(Status{Line: l, Endpoint: o.text("Endpoint"), ID: id, Cluster: header.id("cluster_id"),
			Version: status.text("version"), Size: status.number("dbSize"), InUse: status.number("dbSizeInUse"),
			Quota: status.number("dbSizeQuota"), Leader: leader == id, NoLeader: leader == "" || leader == "0",
			Index: status.number("raftIndex"), Applied: status.number("raftAppliedIndex"),
			Term: status.number("raftTerm"), ListsErrors: status.number("raftAppliedIndex") > 0,
			Revision: header.number("revision")}, status.text("errors"))
	case o.raw("HashKV") != "":
		hash := members(o.raw("HashKV"))
		r.addHash(Hash{l, o.text("Endpoint"), hash.number("hash"), hash.number("hash_revision"),
			hash.number("compact_revision")})
	case o.raw("health") != "":
		r.addHealth(Health{l, o.text("endpoint"), o.text("health") == "true", Duration(o.text("took")),
			o.text("error") + o.text("reason")})
	case o.raw("header") != "" || o.raw("alarms") != "":
		for _, element := range members(o.raw("members")) {
			m := members(element.value)
			l.Text = element.value
			r.addMember(Member{l, m.id("ID"), m.text("name"), m.text("peerURLs"), m.text("clientURLs"),
				m.raw("isLearner") == "true"})
		}
		for _, element := range members(o.raw("alarms")) {
			alarm := members(element.value).text("alarm")
			r.report(l, "alarm:"+strings.NewReplacer("1", "NOSPACE", "2", "CORRUPT").Replace(alarm))
		}
	default:
		return s == "{}" // alarm list, without alarms
	}
	return true
}

func (r *Reader) addStatus(s Status, errors string) {
	r.report(s.Line, errors)
	if len(r.Statuses) < recordMax {
		s.Line, s.NoLeader = s.Line.Quote(), s.NoLeader || strings.Contains(errors, noLeader)
		r.Statuses = append(r.Statuses, s)
	}
}

func (r *Reader) addHealth(h Health) bool {
	r.report(h.Line, h.Error)
	if len(r.Healths) < recordMax {
		h.Line = h.Line.Quote()
		r.Healths = append(r.Healths, h)
	}
	return true
}

// addMember adds a member, or replaces its row from an earlier list.
func (r *Reader) addMember(m Member) {
	m.Line = m.Line.Quote()
	if i := slices.IndexFunc(r.Members, func(old Member) bool { return old.ID == m.ID }); i >= 0 {
		r.Members[i] = m
	} else if len(r.Members) < recordMax {
		r.Members = append(r.Members, m)
	}
}
