package tutorial

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The values that this run has for a page's blanks.

var examples = map[string]string{"password": "tulip", "user": "mina", "role": "shop", "ttl": "60", "key": "greeting",
	"value": "hello"}

var passwordOwner = lazy.Regexp(`(?:--user[= ]+|ETCDCTL_USER=|user add )["']?([\w.-]+)`)

// suggest returns a blank with the value that fits it best.
func (s *Session) suggest(at plan.Blank) Blank {
	b := Blank{Written: at.Written}
	b.Value, b.certain = s.values.chosen[at.Written]
	if b.certain {
		return b
	}

	switch kind := at.Kind; kind {
	case "lease":
		if n := len(s.values.leases); n > 0 {
			b.Value, b.certain = s.values.leases[n-1], true
		}
	case "password":
		b.Value = examples[kind]
		if m := passwordOwner().FindStringSubmatch(at.Before); m != nil {
			b.Value = cmp.Or(s.values.passwords[m[1]], b.Value)
			b.user = m[1]
		}
	case "member":
		b.Value, b.Choices = s.suggestMember(at.Before + at.After)
	case "host", "endpoint":
		b.Value = s.address(at, kind == "host")
		b.certain = s.members() != nil
	case "ca", "cert", "key file":
		b.Value = map[string]string{"ca": "ca.crt", "cert": "server.crt", "key file": "server.key"}[kind]
		if s.isKubeadm() || !s.hasHosts() {
			b.Value, b.certain = plan.KubeadmCertificates+b.Value, true
		}
	default:
		b.Value = cmp.Or(examples[kind], s.currentValue(kind, at))
	}
	b.Required = b.Value == ""
	return b
}

func (s *Session) currentValue(kind string, at plan.Blank) string {
	members, backups := s.members(), s.world().Backups()
	switch {
	case kind == "snapshot" && len(backups) > 0 && !strings.Contains(at.Before, "save"):
		return backups[len(backups)-1].Path()
	case kind == "snapshot":
		return "snapshot.db"
	case kind == "directory" && strings.Contains(at.Before+at.After, "restore"):
		return "/var/lib/etcd-restored"
	// "ctl" and "utl" stand for etcdctl and etcdutl.
	case kind == "directory" && !strings.Contains(at.Before, "ctl") && !strings.Contains(at.Before, "utl"):
		return "data.etcd"
	case len(members) == 0:
		return ""
	case kind == "directory":
		return s.world().Directory(members[0].host)
	case kind == "node":
		return members[0].name
	case kind == "pod" && strings.Contains(strings.ToLower(at.Before+at.Written+at.After), "etcd"):
		return "etcd-" + members[0].name
	case kind == "revision":
		return strconv.FormatInt(s.authority().Store().Revision(), 10)
	}
	return ""
}

// address returns the first member's client URL or host, or all client URLs if the blank's name is a plural.
func (s *Session) address(at plan.Blank, hostOnly bool) string {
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
	host, _, _ := strings.Cut(hostPort, ":")
	needsOne := strings.Contains(at.After, "snapshot") || strings.Contains(at.Before, "$(")
	isPlural := strings.Contains(strings.ToLower(at.Written), "endpoints") && !needsOne
	switch {
	case hostOnly && strings.HasSuffix(at.Before, "://") && !strings.HasPrefix(at.After, ":"):
		return hostPort
	case hostOnly:
		return strings.Replace(host, "localhost", "127.0.0.1", 1) // It may have to be an IP address.
	case isPlural:
		return strings.Join(urls, ",")
	}
	return urls[0]
}

// How well a member fits a blank, from worst to best.
const (
	fitsNever = iota // It cannot take over as the leader.
	fitsAsLeader
	fitsAsFollower
	fitsAsDown
	fitsAsLearner
	fitsByPeerURL
)

// suggestMember prefers a learner for promote, a member that is down for remove, and otherwise the last follower.
func (s *Session) suggestMember(command string) (id string, choices []Choice) {
	best := -1
	for _, m := range s.members() {
		name := cmp.Or(m.name, m.peerURL)
		label, score := msg.New("%s, a follower", name), fitsAsFollower
		switch {
		case m.learner:
			label, score = msg.New("%s, a learner", name), fitsAsLearner
			if strings.Contains(command, "move-leader") {
				score = fitsNever
			}
		case !m.up:
			label, score = msg.New("%s, which is down", name), fitsAsDown
			if strings.Contains(command, "move-leader") {
				score = fitsNever
			}
		case m.leader:
			label, score = msg.New("%s, the leader", name), fitsAsLeader
		}
		if strings.Contains(command, m.peerURL) { // No other member could be updated to that.
			score = fitsByPeerURL
		}
		choices = append(choices, Choice{m.id, label})
		if score >= best {
			id, best = m.id, score
		}
	}
	return id, choices
}
