package runnable

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// reader uses a page.
type reader struct {
	t    *testing.T
	page *Page
	last Frame
}

var room = Room{Width: 400, Open: true, Home: "https://example.com/"}

func open(t *testing.T, blocks ...string) *reader {
	t.Helper()
	var page plan.Page
	for _, text := range blocks {
		page.Sources = append(page.Sources, plan.Source{Text: text})
	}
	opened, err := Open(page, "")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(opened.Close)
	return &reader{t: t, page: opened}
}

func (r *reader) pass(elapsed time.Duration) {
	r.page.Pass(elapsed, true)
	r.last = r.page.Frame(room)
}

func (r *reader) act(name string, block int, values ...string) {
	r.t.Helper()
	a := Action{Name: name, Block: block, Values: values}
	for earlier := range block {
		a.Earlier = append(a.Earlier, earlier)
	}
	if err := r.page.Act(a); err != nil {
		r.t.Fatal(err)
	}
	for r.pass(0); r.last.Busy; {
		r.pass(0)
	}
}

func (r *reader) wait(seconds int) {
	for range seconds {
		r.pass(time.Second)
	}
}

func (r *reader) html(block int) string {
	if block == tutorial.Terminal {
		return h.HTML(r.page.panel(room))
	}
	return h.HTML(r.page.blockNodes(block))
}

// sees checks that a block has each text. One that starts with ! must not be there.
func (r *reader) sees(block int, texts ...string) {
	r.t.Helper()
	golden.Record(r.t, golden.Markup(r.html(block)))
	for _, text := range texts {
		text, absent := strings.CutPrefix(text, "!")
		if strings.Contains(r.html(block), text) == absent {
			r.t.Errorf("block %d has %q: %v\n%s", block, text, absent, r.html(block))
		}
	}
}

func TestALaterBlockOffersToRunTheEarlierOnes(t *testing.T) {
	r := open(t, "etcdctl put tea green", "etcdctl put milk white", "etcdctl get tea")
	r.act("run", 2)
	r.sees(2, "2 earlier blocks", "!green")
	r.act("run-earlier", 2)
	r.sees(0, "OK")
	r.sees(2, "tea\ngreen")
	if r.last.Announcement != "tea\ngreen" {
		t.Errorf("a screen reader says %q", r.last.Announcement)
	}

	r.act("reset", tutorial.Terminal)
	r.sees(0, "!OK")
	r.act("run", 2)
	r.act("run-alone", 2)
	r.sees(2, "It printed nothing")
	r.act("run", 1)
	r.sees(1, "OK") // The reader has declined once, and is not asked again.
}

func TestALockSaysThatItIsWaitingUntilItHasItsTurn(t *testing.T) {
	r := open(t, "etcdctl lock deploy", "etcdctl lock deploy")
	r.act("run", 0)
	r.act("run", 1)
	r.sees(0, "Still running")
	r.sees(1, "Waiting for the lock")

	r.act("stop", 0, resultID(r.page.session.Background()[0]))
	r.wait(1)
	r.sees(1, "Still running", "deploy/")
}

func TestAnErrorInAPipelineIsShownOnce(t *testing.T) {
	r := open(t, "etcdctl compact 99 2>&1 | tee log", "etcdctl compact 99 2>/dev/null | wc -l")
	r.act("run", 0)
	r.act("run", 1)
	r.sees(0, "future revision", "It printed an error.")
	r.sees(1, "future revision", "!It printed an error.")
}

func TestAWatchPrintsUntilItIsStopped(t *testing.T) {
	r := open(t, "etcdctl watch tea")
	r.act("run", 0)
	r.sees(0, "Still running", `data-action="stop"`)
	r.act("type", tutorial.Terminal, "etcdctl put tea green")
	r.sees(0, "PUT\ntea\ngreen")

	r.act("stop", 0, resultID(r.page.session.Background()[0]))
	r.wait(1)
	r.act("type", tutorial.Terminal, "etcdctl put tea black")
	r.sees(0, "Stopped.", "!black")
}

func TestAWatchsEventAppearsWhereTheReaderIs(t *testing.T) {
	r := open(t, "etcdctl watch --prefix /jobs/", "etcdctl get a", "etcdctl put /jobs/1 queued",
		"$ etcdctl lease grant 5\nlease 694d77aa9e38260f granted with TTL(5s)\n"+
			"$ etcdctl put /jobs/2 held --lease=694d77aa9e38260f")
	for block := range 3 {
		r.act("run", block)
	}
	r.sees(1, "!Meanwhile")
	r.sees(2, "Meanwhile", "etcdctl watch --prefix /jobs/", "PUT\n/jobs/1\nqueued")
	if !strings.Contains(r.last.Announcement, "PUT\n/jobs/1") {
		t.Errorf("a screen reader says %q", r.last.Announcement)
	}

	r.act("run", 3)
	r.wait(7)
	r.sees(3, "DELETE\n/jobs/2", "!queued")
	r.sees(2, "!DELETE")
	r.act("type", tutorial.Terminal, "etcdctl put /jobs/3 typed")
	_, afterCommand, _ := strings.Cut(r.html(tutorial.Terminal), "etcdctl put /jobs/3 typed")
	if !strings.Contains(afterCommand, "PUT\n/jobs/3") {
		t.Errorf("the terminal ends with %s", afterCommand)
	}
}

func TestAReaderIsToldOnceThatTheClusterIsNotThePages(t *testing.T) {
	r := open(t, "docker compose up -d", "etcdctl put tea green\netcdctl get tea")
	r.act("run", 0)
	r.sees(0, "You can go on", "needs Docker Compose")
	r.act("run", 1)
	r.sees(1, "tea\ngreen", "!cannot run here")
	if count := strings.Count(r.html(1), "ran on a default cluster"); count != 1 {
		t.Errorf("it says so %d times", count)
	}
}

func TestAWatchBehindATypedAliasKeepsRunning(t *testing.T) {
	r := open(t, "etcdctl get a")
	r.act("type", tutorial.Terminal, "alias w='etcdctl watch'")
	r.act("type", tutorial.Terminal, "w tea")
	r.sees(tutorial.Terminal, "Still running")
}

func TestTimePassesUntilTheReaderHasLeft(t *testing.T) {
	r := open(t, "$ etcdctl lease grant 5\nlease 694d77aa9e38260f granted with TTL(5s)",
		"etcdctl put tea green --lease=694d77aa9e38260f")
	r.act("run", 0)
	r.act("run", 1)
	r.sees(1, "OK", "<mark>", "In place of 694d77aa9e38260f")
	r.wait(7)
	r.act("run", 1)
	r.sees(1, "requested lease not found", "has expired, along with its keys")

	r.page.actedAt -= longestIdle
	r.wait(1)
	r.sees(tutorial.Terminal, "Time is paused")
	if r.last.Ticking {
		t.Error("a page that has been left goes on computing")
	}
}

func TestTheReaderChoosesAMember(t *testing.T) {
	r := open(t, "etcdctl member remove <member-id>")
	r.act("run", 0)
	r.sees(0, "<select", "the leader", "a follower")
	first := r.page.session.Question.Blanks[0].Choices[0].Value
	r.act("answer", 0, first)
	r.sees(0, first+" removed from cluster")

	r.act("run", 0)
	r.act("cancel", 0)
	r.sees(0, "was not run", "!<select")
}

func TestAnEditLastsUntilItIsRestored(t *testing.T) {
	r := open(t, "$ etcdctl put tea green\nOK\n$ etcdctl get tea")
	r.act("edit", 0)
	r.sees(0, ">etcdctl put tea green\netcdctl get tea</textarea>")
	r.act("save", 0, "etcdctl put tea '<b>black'\nwhat is this\netcdctl get tea")
	r.sees(0, "&lt;b&gt;black", "!<b>", "1 line looked like output", "You have edited")

	r.act("reset", tutorial.Terminal)
	r.act("run", 0)
	r.sees(0, "black")
	r.act("restore", 0)
	r.act("run", 0)
	r.sees(0, "green", "!You have edited")
}

func TestTheLinkReplaysTheRun(t *testing.T) {
	r := open(t, "etcd --name ash", "etcdctl watch tea", "etcdctl put tea green")
	for block := range 3 {
		r.act("run", block)
		r.wait(2)
	}
	r.act("view", tutorial.Terminal, "keys")

	l, err := player.Decode(r.page.screen.link)
	if err != nil {
		t.Fatal(err)
	}
	p := player.New()
	if err := p.BeginLink(l); err != nil {
		t.Fatal(err)
	}
	for !p.Run.Advance(l.At, player.Portion) {
	}
	state := func(r *run.Run) uint64 { return r.World().Hash() }
	if state(p.Run) != state(r.page.play.Run) || l.UI.Panel != "keys" {
		t.Errorf("the link leads to another run, in the view %q", l.UI.Panel)
	}
}

func TestAnEndlessCommandCanBeStopped(t *testing.T) {
	r := open(t, "for i in $(seq 1000); do etcdctl put a $i; sleep 0.5; done")
	r.page.play.Now = func() time.Time { return time.Unix(int64(r.page.play.Run.Head().Turn()), 0) }
	if err := r.page.Act(Action{Name: "run"}); err != nil {
		t.Fatal(err)
	}
	for !strings.Contains(r.html(0), "OK") {
		r.pass(0)
	}
	r.act("cancel", 0)
	r.sees(0, "Stopped.")
	r.act("type", tutorial.Terminal, "etcdctl put b done")
	if r.last.Announcement != "OK" {
		t.Errorf("the next command printed %q", r.last.Announcement)
	}
}

func TestBadActionsChangeNothing(t *testing.T) {
	r := open(t, "etcdctl get a")
	for _, a := range []Action{{Name: "run", Block: 7}, {Name: "view", Values: []string{"nope"}},
		{Name: "type", Block: tutorial.Terminal, Values: []string{strings.Repeat("a", 1<<17)}}} {
		if r.page.Act(a) == nil {
			t.Errorf("%s was accepted", a.Name)
		}
	}
	r.act("run", 0)
	r.sees(0, "It printed nothing")
}

func TestAPasswordOfTheReadersOwnIsConfirmedAndRemembered(t *testing.T) {
	r := open(t, "etcdctl user add root", "etcdctl --user root:<root-password> user list")
	r.act("run", 0)
	r.act("answer", 0, "fern")
	r.sees(0, "again for confirmation", "<input")
	r.act("answer", 0, "fern")
	r.act("run", 1)
	r.sees(1, `value="fern"`)
}

func TestAStoppedGatewayForwardsNothing(t *testing.T) {
	r := open(t, "etcd gateway start", "etcdctl --endpoints localhost:23790 put a 1")
	r.act("run", 0)
	r.act("run", 1)
	r.sees(1, "OK")
	r.act("stop", 0, resultID(r.page.session.Background()[0]))
	r.act("run", 1)
	r.sees(1, "the gateway has been stopped")
}
