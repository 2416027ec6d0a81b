// Package runnable wraps a player for somebody else's page, whose code blocks have been given Run buttons.
//
// A tutorial.Session runs the commands. They are computed at once, and their output appears under their block. The
// panel's picture then replays them, and after that time passes as it does on a real cluster, so leases expire and
// watches print while the reader goes on. static/runnable is the other half: it finds the blocks, and passes on what
// the reader does.
//
// Reading order: page.go, actions.go, screen.go, block.go, result.go, question.go, panel.go, stage.go.
package runnable

import (
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
)

// longestIdle is how long time goes on after the reader's last action, so that a forgotten tab costs nothing.
const longestIdle = 10 * sim.Minute

// Page is one page and its cluster. It is used by one goroutine, and has to be closed.
type Page struct {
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
func Open(source plan.Page, view string) (*Page, error) {
	t, err := plan.Read(source)
	if err != nil {
		return nil, err
	}
	p := &Page{play: player.New(), blocks: map[int]*block{}}
	p.play.TellStory()
	if cfg := t.Start.Config; view == "" && cfg.Hosts == config.HostsKubeadm && cfg.Members > 1 {
		view = "quorum" // The panel is too narrow for the network with three API servers.
	}
	if err := p.show(view); err != nil {
		return nil, err
	}
	return p, p.start(t)
}

// Update replaces the page with one that has more blocks at its end. The cluster stays as it is.
func (p *Page) Update(source plan.Page) error {
	t, err := plan.Read(source)
	if err != nil {
		return err
	}
	p.session.Plan = t
	p.edits++
	return nil
}

// Close ends the session.
func (p *Page) Close() { p.session.Close() }

func (p *Page) start(t *plan.Plan) error {
	if err := p.play.Begin(t.Start.Config, nil); err != nil {
		return err
	}
	if p.session != nil {
		p.session.Close()
	}
	p.session = tutorial.NewSession(t, p.play.Run)
	p.play.Speed = player.RealTime

	for _, b := range p.blocks {
		*b = block{edited: b.edited}
	}
	p.exhausted = false
	p.first = noBlock
	p.awaited = noBlock
	p.stage = stage{view: p.stage.view}
	p.screen.forgetResults()
	return nil
}

func (p *Page) block(number int) *block {
	if p.blocks[number] == nil {
		p.blocks[number] = &block{}
	}
	return p.blocks[number]
}

// Pass lets wall time pass. If the picture is still, commands are not replayed in it.
func (p *Page) Pass(elapsed time.Duration, still bool) {
	if !p.exhausted && p.OutOfMemory != nil && p.OutOfMemory() {
		p.exhausted = true
		p.session.Cancel()
		p.edits++
	}
	if p.play.Job == nil && p.session.Busy() {
		p.perform()
	}

	switch {
	case p.play.Job != nil || p.play.Replaying():
		p.play.Pass(elapsed)
	case p.ticking():
		for elapsed = min(elapsed, time.Second); elapsed > 0; elapsed -= player.Longest {
			p.play.PlayAt(player.RealTime, elapsed, p.actedAt+longestIdle)
		}
		p.session.Collect()
	}
	if still {
		p.play.Skip()
	}
}

// perform begins to compute the next block in the session's queue. Only the last of several is replayed.
func (p *Page) perform() {
	s := p.session
	finished := s.Finished
	work := func() (done bool) {
		s.Work()
		return !s.Busy() || s.Finished > finished
	}
	then := func() {
		p.actedAt = p.play.Run.Head().Now()
		if finished > 0 && !s.Busy() && s.Question == nil {
			p.play.ReplayBriefly()
		}
	}
	p.stage.summary = summary{}
	p.play.Perform(player.Step{Work: work, Then: then})
}

// ready reports whether the setup has run.
func (p *Page) ready() bool { return p.session.Finished > 0 }

// ticking reports whether time passes by itself. It waits for an answer, so that a lease does not expire meanwhile.
func (p *Page) ticking() bool {
	w := p.play.Run.Head()
	return p.ready() && !p.exhausted && p.session.Question == nil && w.Broken() == nil && !p.idle()
}

func (p *Page) idle() bool {
	return p.play.Job == nil && p.play.Run.Head().Now() >= p.actedAt+longestIdle
}

// link returns the URL fragment that opens the run in the simulator, or "" if the run is too long for one.
func (p *Page) link() string {
	w := p.play.Run.Head()
	l := player.LinkOf(w.Config(), w.Commanded())
	l.At = w.Now()
	l.UI.Panel = p.play.View.ID
	fragment, _ := link.Encode(l) // The error means that it is too long.
	return fragment
}
