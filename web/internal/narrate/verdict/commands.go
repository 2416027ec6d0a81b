package verdict

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// programs says how the commands have ended whose result is not the answer to a request of their own.
func (j *judge) programs() (findings []Finding) {
	const reach = 16   // A watch can print without end.
	const maxExits = 3 // Commands that hang can all end after one repair.
	printed := j.w.Console().Printed()
	for i := printed.Len() - 1; i >= max(printed.First(), printed.Len()-reach); i-- {
		p := printed.Ref(i)
		if p.At < max(j.experiment.Acted, j.since) {
			break
		}
		line := exitLine(p)
		if line.Tone == wire.Bad {
			line.Detail = j.readNeedsQuorum(p).And(line.Detail) // The error comes last, as it has no period.
		}
		if !line.IsZero() && len(findings) < maxExits {
			findings = append(findings, Finding{Line: line, isRequest: true, isLatest: true})
		}
	}
	return findings
}

func exitLine(p *console.Printed) say.Line {
	kubectl, isKubectl := p.Command.(script.Kubectl)
	_, isRestore := p.Command.(script.SnapshotRestore)
	contest := contestOf(p.Command)
	if !p.Done || !isKubectl && !isRestore && contest == "" {
		return say.Line{}
	}

	stdout, stderr, exit := p.Text()
	exited := claim.Exited{Command: p.ID, Client: p.Client, Code: exit}
	// One line says what has happened. More are a table, which only the console has room for.
	quote := func(text string) say.Sentence {
		text = strings.TrimSpace(text)
		if strings.Contains(text, "\n") {
			return say.Sentence{}
		}
		exited.Text = text
		return say.Quote(exited, topic.Printed(text))
	}

	switch {
	case contest != "" && stderr == "":
		return say.Line{}
	case contest != "":
		return say.That(exited, "%v's command “%s” has exited", p.Client, contest).Warn().With(quote(stderr))
	case isKubectl && exit == 0:
		return say.That(exited, "%s succeeded", kubectlName(kubectl)).Good().With(quote(stdout))
	case isKubectl:
		return say.That(exited, "%s failed", kubectlName(kubectl)).Bad().With(quote(stderr))
	case exit != 0:
		return say.That(exited, "The restore failed").Bad().With(quote(stderr))
	}
	return say.That(exited, "The backup is restored").Good().
		With(say.That(exited, "Members that start from it form a new cluster."))
}

// waitedInVain matches kubectl's errors for a request that an API server has accepted and could not answer in time.
var waitedInVain = regexp.MustCompile(`INTERNAL_ERROR|Timeout|timed out|deadline exceeded`)

// readNeedsQuorum is for kubectl get during an outage, of which the headline only says that it stops writes. It is
// silent if the command has failed for another reason, such as a typo or an API server that is down.
func (j *judge) readNeedsQuorum(p *console.Printed) say.Sentence {
	kubectl, isKubectl := p.Command.(script.Kubectl)
	if !isKubectl || kubectlName(kubectl) != "kubectl get" || j.now.Condition != status.NoQuorum {
		return say.Sentence{}
	}
	if _, stderr, _ := p.Text(); !waitedInVain.MatchString(stderr) {
		return say.Sentence{}
	}
	return say.That(claim.Not{Claim: claim.Writable{}},
		"Its reads need a quorum too, because the API server asks etcd for the latest revision.")
}

// contestOf names a command that competes for a lock or an election, and is empty for any other. A lock that runs a
// program is left out, because it exits with that program's errors.
func contestOf(c script.Command) string {
	switch c := c.(type) {
	case script.Lock:
		if c.Exec == nil {
			return "lock " + story.Key(c.Name)
		}
	case script.Elect:
		return "elect " + story.Key(c.Name)
	}
	return ""
}

// kubectlName includes the verb, because a command that hangs can end after the user has typed others.
func kubectlName(c script.Kubectl) string {
	if len(c.Argv) < 2 || strings.HasPrefix(c.Argv[1], "-") {
		return "kubectl"
	}
	return "kubectl " + tr.Clip(c.Argv[1], 16)
}

// load accounts for a load's writes that hang although the cluster can write, as those to a paused member do.
func (j *judge) load(isRepaired bool) []Finding {
	isLoaded := slices.ContainsFunc(j.w.Clients(), func(c *client.Client) bool {
		return !workload.LoadOf(j.w.Console().Workloads(c.Host)).Off()
	})
	if !isLoaded || isRepaired || j.now.CannotWrite() || j.now.HasMinority() {
		return nil
	}
	backlog := topic.BacklogOf(j.w)
	// After an election, a healthy member is left with writes that are lost and will time out. No repair helps those.
	isAtFault := func(h sim.Host) bool {
		m, leader := j.w.Members()[h.Number()-1], j.now.Leader
		isCutOff := leader != 0 && leader != h && (readings.Blocked(j.w, h, leader) || readings.Blocked(j.w, leader, h))
		return m.Up() && (m.Paused() || m.Disk().Delays() || isCutOff)
	}
	if !slices.ContainsFunc(cmp.Or(backlog.Members, backlog.TimedOut).All(), isAtFault) {
		return nil
	}
	return []Finding{{Line: backlog.Sentence().Warn()}}
}
