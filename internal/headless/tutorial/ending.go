package tutorial

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Ending says what is wrong with the cluster that a page leaves behind, or nothing. A page may mean to stop its
// members, so this is no failure.
func (s *Session) Ending() msg.Text {
	var down []string
	for _, m := range s.members() {
		if !m.up {
			down = append(down, cmp.Or(m.name, m.peerURL))
		}
	}
	hasRun := false
	for _, m := range s.world().Members() {
		hasRun = hasRun || m.Incarnation() > 0
	}

	switch {
	case s.authority() == nil && (hasRun || s.isKubeadm() || !s.hasHosts()):
		return msg.New("At the end of the page, etcd is not running")
	case down != nil:
		return msg.New("At the end of the page, these members are not running: %s", strings.Join(down, ", "))
	}
	return msg.Text{}
}
