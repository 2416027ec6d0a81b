package tutorial

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The values that this run has for a page's blanks.

// values is what a session has learned from the commands so far.
type values struct {
	ids        map[string]string // this run's, by the author's
	leases     []string          // that have been granted, oldest first
	revoked    []string
	chosen     map[string]string // what the reader has entered for each placeholder
	passwords  map[string]string // by user
	snapshot   string            // the file that was saved last
	connection []string          // the flags that etcdctl last connected with

	founders         []liveMember    // the members after the setup
	hosts            map[string]bool // the names and addresses that members have had
	addresses, names []string        // of the author's hosts, in order of appearance
}

func newValues() values {
	return values{ids: map[string]string{}, chosen: map[string]string{}, passwords: map[string]string{},
		hosts: map[string]bool{}}
}

var (
	grantedLease = lazy.Regexp(`lease ([0-9a-f]+) granted with TTL\(\d+s\)\n`)
	revokedLease = lazy.Regexp(`lease ([0-9a-f]+) revoked`)
	createsID    = lazy.Regexp(`lease[ /]+grant|member[ /]+add|authenticate`)
)

// learn pairs the IDs in a command's output with those in the output that the page shows for it.
func (v *values) learn(r *Result, members []liveMember) {
	for _, m := range members {
		v.hosts[m.name], v.hosts[hostOf(m.peerURL)], v.hosts[hostOf(m.clientURL)] = true, true, true
	}

	printed := r.Printed()
	for _, m := range grantedLease().FindAllStringSubmatch(printed, -1) {
		v.leases = append(v.leases, m[1])
	}

	v.revoked = append(v.revoked, captures(revokedLease().FindAllStringSubmatch(printed, -1))...)
	if words := firstWords(r.Text); words.Program() == "etcdctl" && words.Has("save") && r.Status() != Failed {
		v.snapshot = snapshotFile(words)
	}

	if connection, _ := splitClientFlags(r.Text, codeblock.Etcdctl(r.Text)); connection != nil {
		v.connection = connection
	}

	shown := slices.Concat(r.Command.Output, r.Command.Comments)
	if createsID().MatchString(r.Text) && r.Exit == 0 {
		own := identifier().FindAllString(printed, -1)
		for i, written := range identifier().FindAllString(strings.Join(shown, "\n"), len(own)) {
			v.ids[written] = own[i]
		}
		return
	}
	for _, line := range shown {
		written := identifier().FindString(line)
		fields := strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(" ,|=", r) })
		for _, m := range members {
			if written != "" && (slices.Contains(fields, m.name) || slices.Contains(fields, m.peerURL)) {
				v.ids[written] = m.id
			}
		}
	}
}

// liveMember is a member of the run.
type liveMember struct {
	member
	id                  string
	up, leader, learner bool
	host                sim.Host
}

// authority returns the member that knows the cluster best, or nil if none is running.
func (s *Session) authority() *etcd.Member {
	if leader := s.world().Leader(); leader != nil {
		return leader
	}
	all := s.world().Members()
	if i := slices.IndexFunc(all, (*etcd.Member).Up); i >= 0 {
		return all[i]
	}
	return nil
}

func (s *Session) members() (list []liveMember) {
	authority := s.authority()
	if authority == nil {
		return nil
	}
	all := s.world().Members()
	for _, info := range authority.Roster() {
		clientURL, _, _ := strings.Cut(info.ClientURL, ",")
		number := info.Member.Machine()
		m := liveMember{member: member{info.Name, info.PeerURL, clientURL}, id: fmt.Sprintf("%x", info.ID),
			learner: info.Learner, host: sim.Member(number)}
		if number >= 1 && number <= len(all) {
			m.up, m.leader = all[number-1].Up(), all[number-1].Leads()
		}
		list = append(list, m)
	}
	order.Sort(list, func(a, b liveMember) int { return cmp.Compare(a.host, b.host) })
	return list
}

func (s *Session) isOwnID(id string) bool {
	return slices.Contains(s.values.leases, id) ||
		slices.ContainsFunc(s.members(), func(m liveMember) bool { return m.id == id })
}

// slot is a blank, and the text of its command on either side.
type slot struct{ written, before, after string }

// slotKind tells what a blank is, by the words before it or else by its name.
type slotKind struct {
	kind         string
	before, name func() *regexp.Regexp
}

func newKind(kind, before, name string) slotKind {
	return slotKind{kind, lazy.Regexp(`(?:` + before + `)$`), lazy.Regexp(name)}
}

// kinds are in order of precedence.
var kinds = []slotKind{
	newKind("lease", `--lease|lease (?:revoke|timetolive|keep-alive)(?: --\w+)?|lease_?id`, `lease`),
	newKind("member", `member (?:remove|update|promote)|move-leader|member_?id`, `member.?id`),
	newKind("ca", `--cacert`, `ca.?(?:file|cert|crt)`),
	newKind("cert", `--cert`, `cert`),
	newKind("key file", `--key`, `key.?file`),
	newKind("directory", `--data-dir`, `data.?dir`),
	newKind("snapshot", `snapshot (?:save|status|restore)`, `snapshot|backup`),
	newKind("host", `://`, `\b(?:ip|host)\b|_ip|ip_|_host`),
	newKind("endpoint", `--endpoints`, `endpoint|client.?url`),
	newKind("node", `etcd-`, `node.?name`),
	newKind("pod", `exec(?: -\w+)*`, `pod`),
	newKind("revision", `--rev|compact(?:ion)?`, `^\W*rev`),
	newKind("password", `--password|--user[= ]\S+:|user add \S+:`, `passw`),
	newKind("user", `user (?:add|get|delete|passwd|grant-role)`, `user`),
	newKind("role", `role (?:add|get|delete|grant-permission)`, `role`),
	newKind("ttl", `lease grant`, `ttl`),
	newKind("key", `\b(?:put|get|del|watch)`, `key|prefix`),
	newKind("value", `$^`, `value`),
}

var examples = map[string]string{"password": "tulip", "user": "mina", "role": "shop", "ttl": "60", "key": "greeting",
	"value": "hello"}

func (at slot) kind() string {
	const nearby = 60
	before := strings.ToLower(strings.Join(strings.Fields(at.before[max(len(at.before)-nearby, 0):]), " "))
	before = strings.TrimRight(strings.NewReplacer("[options]", "", "[flags]", "").Replace(before), `="' `)
	if strings.HasPrefix(at.after, ":23") {
		return "host"
	}
	for _, k := range kinds {
		if k.before().MatchString(before) && before != "" {
			return k.kind
		}
	}
	for _, k := range kinds {
		if k.name().MatchString(strings.ToLower(at.written)) {
			return k.kind
		}
	}
	return ""
}

var passwordOwner = lazy.Regexp(`(?:--user[= ]+|ETCDCTL_USER=|user add )["']?([\w.-]+)`)

// suggest returns a blank with the value that fits it best.
func (s *Session) suggest(at slot) Blank {
	b := Blank{Written: at.written}
	if b.Value, b.certain = s.values.chosen[at.written]; b.certain {
		return b
	}

	switch kind := at.kind(); kind {
	case "lease":
		if n := len(s.values.leases); n > 0 {
			b.Value, b.certain = s.values.leases[n-1], true
		}
	case "password":
		b.Value = examples[kind]
		if m := passwordOwner().FindStringSubmatch(at.before); m != nil {
			b.Value = cmp.Or(s.values.passwords[m[1]], b.Value)
			b.user = m[1]
		}
	case "member":
		b.Value, b.Choices = s.suggestMember(at.before + at.after)
	case "host", "endpoint":
		b.Value = s.address(at, kind == "host")
		b.certain = s.members() != nil
	case "ca", "cert", "key file":
		b.Value = map[string]string{"ca": "ca.crt", "cert": "server.crt", "key file": "server.key"}[kind]
		if s.isKubeadm() {
			b.Value, b.certain = kubeadmCertificates+b.Value, true
		}
	default:
		b.Value = cmp.Or(examples[kind], s.currentValue(kind, at))
	}
	b.Required = b.Value == ""
	return b
}

func (s *Session) currentValue(kind string, at slot) string {
	members, backups := s.members(), s.world().Backups()
	switch {
	case kind == "snapshot" && len(backups) > 0 && !strings.Contains(at.before, "save"):
		return backups[len(backups)-1].Path()
	case kind == "snapshot":
		return "snapshot.db"
	case kind == "directory" && strings.Contains(at.before+at.after, "restore"):
		return "/var/lib/etcd-restored"
	case kind == "directory" && !strings.Contains(at.before, "ctl") && !strings.Contains(at.before, "utl"):
		return "data.etcd"
	case len(members) == 0:
		return ""
	case kind == "directory":
		return s.world().Directory(members[0].host)
	case kind == "node":
		return members[0].name
	case kind == "pod" && strings.Contains(strings.ToLower(at.before+at.written+at.after), "etcd"):
		return "etcd-" + members[0].name
	case kind == "revision":
		return strconv.FormatInt(s.authority().Store().Revision(), 10)
	}
	return ""
}

// address returns the first member's client URL or host, or all client URLs if the blank's name is a plural.
func (s *Session) address(at slot, hostOnly bool) string {
	var urls []string
	for _, m := range s.members() {
		if m.clientURL != "" {
			urls = append(urls, m.clientURL)
		}
	}
	if urls == nil {
		urls = []string{"http://127.0.0.1:2379"}
	}
	_, hostPort, _ := strings.Cut(urls[0], "://")
	needsOne := strings.Contains(at.after, "snapshot") || strings.Contains(at.before, "$(")
	isPlural := strings.Contains(strings.ToLower(at.written), "endpoints") && !needsOne
	switch {
	case hostOnly && strings.HasSuffix(at.before, "://") && !strings.HasPrefix(at.after, ":"):
		return hostPort
	case hostOnly:
		return strings.Replace(hostOf(urls[0]), "localhost", "127.0.0.1", 1) // It may have to be an IP address.
	case isPlural:
		return strings.Join(urls, ",")
	}
	return urls[0]
}

// suggestMember prefers a learner for promote, a member that is down for remove, and otherwise the last follower.
func (s *Session) suggestMember(command string) (id string, choices []Choice) {
	best := -1
	for _, m := range s.members() {
		name := cmp.Or(m.name, m.peerURL)
		label, score := msg.New("%s, a follower", name), 2
		switch {
		case m.learner:
			label, score = msg.New("%s, a learner", name), 4
			if strings.Contains(command, "move-leader") {
				score = 0
			}
		case !m.up:
			label, score = msg.New("%s, which is down", name), 3
			if strings.Contains(command, "move-leader") {
				score = 0
			}
		case m.leader:
			label, score = msg.New("%s, the leader", name), 1
		}
		if strings.Contains(command, m.peerURL) { // No other member could be updated to that.
			score = 5
		}
		choices = append(choices, Choice{m.id, label})
		if score >= best {
			id, best = m.id, score
		}
	}
	return id, choices
}
