// Package runnable hosts the player on somebody else's page, whose code blocks have been given Run buttons.
//
// A tutorial.Session runs the commands. They are computed at once, and their output appears under their block. The
// panel's picture then replays them, and after that time passes as it does on a real cluster, so leases expire and
// watches print while the reader goes on. static/runnable is the other half: it finds the blocks, and passes on what
// the reader does.
//
// Reading order: host.go, actions.go, screen.go, block.go, result.go, question.go, panel.go, stage.go.
package runnable

import (
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/web/internal/player"
	"github.com/etcdscope/etcdscope/web/link"
)

// longestIdle is how long time goes on after the reader's last action, so that a forgotten tab costs nothing.
const longestIdle = 10 * sim.Minute

// Host is one page and its cluster. It is used by one goroutine, and has to be closed.
type Host struct {
	// OutOfMemory is asked now and then. It may be nil.
	OutOfMemory func() bool

	play    *player.Player
	session *tutorial.Session
	blocks  map[int]*block

	exhausted bool     // the run has stopped for lack of memory
	actedAt   sim.Time // when the reader's last command ended
	first     int      // the block that was run first, which tells the reader what has been assumed; or noBlock
	awaited   int      // the block whose outcome has not been announced yet, or noBlock
	edits     int      // grows whenever anything changes that is not in the session

	stage  stage
	screen screen
}

const noBlock = -4

// block is what the reader has done to a block, beside running it.
type block struct {
	edited   string // its commands, or "" if they are the page's
	editing  bool
	offered  []int // earlier blocks that have not been run, while the reader decides about them
	declined bool  // the reader has chosen to go on without it
}

// Open reads a page and starts its cluster. View is the one to begin with, as a figure names it, or "".
func Open(page plan.Page, view string) (*Host, error) {
	t, err := plan.Read(page)
	if err != nil {
		return nil, err
	}
	host := &Host{play: player.New(), blocks: map[int]*block{}}
	host.play.TellStory()
	if cfg := t.Start.Config; view == "" && cfg.Hosts == config.HostsKubeadm && cfg.Members > 1 {
		view = "quorum" // The panel is too narrow for the network with three API servers.
	}
	if err := host.show(view); err != nil {
		return nil, err
	}
	return host, host.start(t)
}

// Update replaces the page with one that has more blocks at its end. The cluster stays as it is.
func (host *Host) Update(page plan.Page) error {
	t, err := plan.Read(page)
	if err != nil {
		return err
	}
	host.session.Plan = t
	host.edits++
	return nil
}

// Close ends the session.
func (host *Host) Close() { host.session.Close() }

func (host *Host) start(t *plan.Plan) error {
	if err := host.play.Begin(t.Start.Config, nil); err != nil {
		return err
	}
	if host.session != nil {
		host.session.Close()
	}
	host.session = tutorial.NewSession(t, host.play.Run)
	host.play.Speed = player.RealTime

	for _, b := range host.blocks {
		*b = block{edited: b.edited}
	}
	host.exhausted = false
	host.first = noBlock
	host.awaited = noBlock
	host.stage = stage{view: host.stage.view}
	host.screen.forgetResults()
	return nil
}

func (host *Host) block(number int) *block {
	if host.blocks[number] == nil {
		host.blocks[number] = &block{}
	}
	return host.blocks[number]
}

// Pass lets wall time pass. If the picture is still, commands are not replayed in it.
func (host *Host) Pass(elapsed time.Duration, still bool) {
	if !host.exhausted && host.OutOfMemory != nil && host.OutOfMemory() {
		host.exhausted = true
		host.session.Cancel()
		host.edits++
	}
	if host.play.Job == nil && host.session.Busy() {
		host.perform()
	}

	switch {
	case host.play.Job != nil || host.play.Replaying():
		host.play.Pass(elapsed)
	case host.ticking():
		for elapsed = min(elapsed, time.Second); elapsed > 0; elapsed -= player.Longest {
			host.play.PlayAt(player.RealTime, elapsed, host.actedAt+longestIdle)
		}
		host.session.Collect()
	}
	if still {
		host.play.Skip()
	}
}

// perform begins to compute the next block in the session's queue. Only the last of several is replayed.
func (host *Host) perform() {
	s := host.session
	finished := s.Finished
	work := func() (done bool) {
		s.Work()
		return !s.Busy() || s.Finished > finished
	}
	then := func() {
		host.actedAt = host.play.Run.Head().Now()
		if finished > 0 && !s.Busy() && s.Question == nil {
			host.play.ReplayBriefly()
		}
	}
	host.stage.summary = summary{}
	host.play.Perform(player.Step{Work: work, Then: then})
}

// ready reports whether the setup has run.
func (host *Host) ready() bool { return host.session.Finished > 0 }

// ticking reports whether time passes by itself. It waits for an answer, so that a lease does not expire meanwhile.
func (host *Host) ticking() bool {
	w := host.play.Run.Head()
	return host.ready() && !host.exhausted && host.session.Question == nil && w.Broken() == nil && !host.idle()
}

func (host *Host) idle() bool {
	return host.play.Job == nil && host.play.Run.Head().Now() >= host.actedAt+longestIdle
}

// link returns the URL fragment that opens the run in the simulator, or "" if the run is too long for one.
func (host *Host) link() string {
	w := host.play.Run.Head()
	l := player.LinkOf(w.Config(), w.Commanded())
	l.At = w.Now()
	l.UI.Panel = host.play.View.ID
	fragment, _ := link.Encode(l) // The error means that it is too long.
	return fragment
}
