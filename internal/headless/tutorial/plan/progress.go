package plan

import (
	"path"
	"slices"

	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// progress is what a page has done before a command. A copy is independent of its original, because its slices are
// only extended with push.
type progress struct {
	scope      codeblock.Scope
	connection []string // the flags that etcdctl last connected with
	files      []string // that it has made
	backup     string   // the file that it has saved last
	locks      []string // that it holds

	keepsLease  bool // it has put a lease's ID in a variable
	usedCluster bool // it has sent a request
	installing  bool // the current block has downloaded something
	hasPackage  bool // it has installed etcd with a package manager

	configures bool   // it has shown or changed etcd's configuration files
	unchecked  []Flag // of the unit files that it has shown, until a step has checked them
	standIn    bool   // it has configured its own cluster, and a ready one has taken the place of that
	isolated   bool   // its last container cannot be reached from the host

	disturbed  bool     // it has stopped a member, or changed the membership
	joining    bool     // it has added a member, and not started that yet
	addedHere  bool     // in the current block
	stopped    []string // the members whose containers it has stopped
	containers []string // the names that Docker or goreman has for its servers
	gateways   []*Gateway

	knownHosts       []string // of the members that it has added
	addresses, names []string // of the author's hosts, in order of appearance
}

func push[T any](list []T, more ...T) []T { return append(slices.Clip(list), more...) }

// enter moves on to a block.
func (p *Planner) enter(block int) {
	p.block = block
	p.progress.installing = false
	p.progress.addedHere = false

	b := &p.plan.Blocks[block]
	isShown := !b.Runnable && !b.Skip && !b.isOutput
	if isShown && p.isReady() && isConfiguration().MatchString(b.Text) {
		p.progress.configures = true
		p.beginStandIn()
		p.progress.unchecked = push(p.progress.unchecked, unitFlags(b.Text)...)
	}
}

// advance takes note of what a step does.
func (p *Planner) advance(s *Step) {
	if !s.Runs() {
		return
	}
	g := &p.progress
	g.scope.Follow(s.Syntax)
	if client, _ := splitClientFlags(s.Syntax, s.Syntax.Etcdctl()); client != nil {
		g.connection = client
	}

	for _, c := range s.Calls {
		g.usedCluster = g.usedCluster || s.Origin != Setup && isRequest(c.Words)
		g.disturbed = g.disturbed || disturbs(c.Words)
		for _, file := range madeFiles(c) {
			g.files = push(g.files, path.Clean(file))
		}

		switch operands := c.Operands(); {
		case c.Is("etcdctl", "snapshot", "save"):
			g.backup = operands.At(2)
		case c.Is("etcdctl", "lease") && c.Substituted:
			g.keepsLease = true
		case c.Is("etcdctl", "lock") && s.Endless && !s.Interrupted:
			g.locks = push(g.locks, operands.At(1))
		case c.Is("etcdctl", "member", "add"):
			g.joining, g.addedHere = !s.expectsError(), true
			g.knownHosts = push(g.knownHosts, operands.At(2), hostOf(c.Flag("--peer-urls")))
		case c.Is("etcdctl", "member", "remove"), startsServer(c.Words):
			g.joining = false
		}
	}
}

// hasMade reports whether the page has made a file or a directory of that name.
func (g *progress) hasMade(file string) bool {
	return slices.ContainsFunc(g.files, func(made string) bool {
		matches, _ := path.Match(path.Clean(file), made) // A bad pattern matches nothing.
		return matches || path.Base(made) == path.Base(file)
	})
}
