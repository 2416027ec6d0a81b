package engine

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/web/wire"
)

// recorded returns a recording of the real etcdctl, in which n1 crashes after 373 ms.
func recorded(t *testing.T) (text string, end recording.End) {
	t.Helper()
	data, err := os.ReadFile("../../internal/headless/recording/testdata/v1.rec")
	var r recording.Reader
	if err == nil {
		err = r.Read(string(data))
	}
	if err != nil {
		t.Fatal(err)
	}
	return string(data), *r.End
}

func (p *tester) feed(f wire.Feed) wire.Fed {
	p.t.Helper()
	r, _ := p.engine.Tick(wire.Tick{Version: wire.Version, Feed: &f})
	if r.Fed == nil {
		p.t.Fatalf("no answer to the feed: %q", r.Fatal)
	}
	return *r.Fed
}

// second lets a second of wall time pass.
func (p *tester) second(acts ...wire.Action) (r wire.Reply) {
	p.t.Helper()
	p.tick(0, acts...)
	for range 20 {
		r = p.tick(50 * time.Millisecond)
	}
	return r
}

// joined returns a page that has followed the recording for 350 ms, and the rest of the recording.
func joined(t *testing.T) (p *tester, rest string) {
	text, _ := recorded(t)
	crash := strings.Index(text, "373344 crash")
	p = newPlayer(t)
	p.tick(0)
	if fed := p.feed(wire.Feed{First: true, Text: text[:crash] + "now 350000\n"}); !fed.More {
		t.Fatalf("%+v", fed)
	}
	if r := p.second(); p.now() != 350*sim.Millisecond || !r.Frame.Playback.Present {
		t.Fatalf("the page is at %v: %+v", p.now(), r.Frame.Playback)
	}
	return p, text[crash:]
}

func TestARecordingOpensAtItsEndAndIsNotSaved(t *testing.T) {
	text, end := recorded(t)
	p := newPlayer(t)
	p.tick(0)
	p.feed(wire.Feed{First: true, Name: "run.rec", Text: text[:200]})
	fed := p.feed(wire.Feed{Name: "run.rec", Text: text[200:], Closed: true})
	p.arrives()
	if fed.IsError || !end.Matches(p.engine.run.World()) {
		t.Errorf("%+v at %v", fed, p.now())
	}
	if r := p.second(wire.Action{Kind: wire.Do, Text: "heal"}); r.Kept != nil && strings.Contains(r.Kept.Link, "grpc") {
		t.Errorf("the programs' data is saved: %+v", r.Kept)
	}
}

func TestADamagedRecordingLeavesTheRunAlone(t *testing.T) {
	text, _ := recorded(t)
	p := newPlayer(t)
	before := p.tick(0).Frame.Playback.Hash
	fed := p.feed(wire.Feed{First: true, Closed: true, Name: "run.rec", Text: strings.Replace(text, "crash", "crsh", 1)})
	after := p.tick(0).Frame.Playback.Hash
	if !fed.IsError || !strings.Contains(fed.Notice, "run.rec") || after != before {
		t.Errorf("%+v, and the hash went from %s to %s", fed, before, after)
	}
}

func TestALivePageEndsWithTheClustersHash(t *testing.T) {
	_, end := recorded(t)
	p, rest := joined(t)
	fed := p.feed(wire.Feed{Text: rest})
	p.arrives()
	if got := export.Hash(p.engine.run.World().Hash()); got != end.State || !strings.Contains(fed.Notice, "has stopped") {
		t.Errorf("the hash is %s, want %s: %+v", got, end.State, fed)
	}
}

func TestTheClusterGoesOnDuringAReplay(t *testing.T) {
	p, _ := joined(t)
	p.second(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Seek, N: int64(100 * sim.Millisecond)})
	p.feed(wire.Feed{Text: "373344 crash n1\nnow 5000000\n"})
	shown := p.second().Frame.Playback
	if p.now() != 100*sim.Millisecond || shown.Present || shown.End != int64(5*sim.Second) || !shown.Lags {
		t.Errorf("the page is at %v: %+v", p.now(), shown)
	}

	shown = p.second(wire.Action{Kind: wire.Live}).Frame.Playback
	if p.now() != 5*sim.Second || !shown.Present || p.engine.run.World().Members()[0].Up() {
		t.Errorf("after Go live, the page is at %v: %+v", p.now(), shown)
	}
}

func TestCommandsGoToTheClusterUntilItIsLost(t *testing.T) {
	p, _ := joined(t)
	crash := wire.Action{Kind: wire.Do, Text: "crash n2"}
	isUp := func() bool { return p.engine.run.World().Members()[1].Up() }
	p.second(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Seek, N: int64(100 * sim.Millisecond)})
	sent := p.tick(0, crash).Send
	if r := p.second(); sent != "crash n2\n" || !isUp() || !r.Frame.Playback.Present {
		t.Errorf("it sent %q, and shows %+v", sent, r.Frame.Playback)
	}

	if fed := p.feed(wire.Feed{Closed: true}); !fed.IsError || !strings.Contains(fed.Notice, "was lost") {
		t.Errorf("%+v", fed)
	}
	p.arrives()
	sent = p.tick(0, crash).Send
	p.second()
	if sent != "" || isUp() {
		t.Errorf("a replay sent %q, and n2 is up: %v", sent, isUp())
	}
}

// outgrown returns a page that follows a cluster with more requests than a link can hold.
func outgrown(t *testing.T) *tester {
	p, _ := joined(t)
	var reads strings.Builder
	for i := range 10_001 {
		fmt.Fprintf(&reads, "%d grpc c1 n1 %d Status\n", 400_000+100*i, 100+i)
	}
	p.feed(wire.Feed{Text: reads.String() + "now 2000000\n"})
	for p.now() < 2*sim.Second {
		p.second()
	}
	return p
}

func TestSharingALongLiveRunSavesARecording(t *testing.T) {
	p := outgrown(t)
	shared := p.tick(0, wire.Action{Kind: wire.Share})
	var r recording.Reader
	if err := errors.Join(r.Read(shared.File.Text), r.Close()); err != nil || r.End == nil {
		t.Fatalf("%v: %+v", err, shared.Lines)
	}
	w, _ := world.New(*r.Config, r.Tape)
	w.Advance(r.Known, 1<<30)
	if len(r.Tape) < 10_001 || !r.End.Matches(w) {
		t.Errorf("%d commands replay to %+v, want %+v", len(r.Tape), recording.EndOf(w), r.End)
	}
}

func TestATeacherIsToldOnceThatTheClassCannotFollow(t *testing.T) {
	p := outgrown(t)
	first, second := p.tick(0, wire.Action{Kind: wire.Lead, On: true}), p.tick(time.Second)
	if !strings.Contains(fmt.Sprint(first.Lines), "students' pages") || len(second.Lines) > 0 || first.Moment != nil {
		t.Errorf("it said %v, and then %v", first.Lines, second.Lines)
	}
}

func TestThePageIsNotLiveWhileThereIsMoreToRead(t *testing.T) {
	p, _ := joined(t)
	for _, behind := range []bool{true, false} {
		p.feed(wire.Feed{Text: "now 360000\n", Behind: behind})
		if shown := p.second().Frame.Playback; shown.Lags != behind {
			t.Errorf("with more to read: %v, the page shows %+v", behind, shown)
		}
	}
}

// after returns a page some seconds after a program's request, which it has sent at 6 s.
func after(t *testing.T, seconds int, faults, method string, message []byte) *tester {
	p, _ := joined(t)
	request := script.RPC{Client: "c1", Member: "n3", ID: 100, Method: method, Message: string(message)}
	p.feed(wire.Feed{Text: fmt.Sprintf("%s6000000 %v\nnow %d000000\n", faults, request, 6+seconds)})
	for p.now() < sim.Time(6+seconds)*sim.Second {
		p.second()
	}
	return p
}

func TestAProgramsRequestStaysTheNewsForAWhile(t *testing.T) {
	for seconds, stale := range map[int]bool{3: false, 25: true} {
		story := after(t, seconds, "", "DeleteRange", pb.AppendBytes(nil, 1, "/menu")).second().Frame.Story
		if story.Stale != stale || story.Title != "A program on c1 deletes /menu" {
			t.Errorf("after %d s, the story is %+v", seconds, story)
		}
	}
}

func TestPresentingLiveNamesTheKeyOfARequest(t *testing.T) {
	p := after(t, 2, "", "Put", pb.AppendBytes(nil, 1, "/menu"))
	beats := p.second(wire.Action{Kind: wire.Present, On: true}, wire.Action{Kind: wire.Live}).Frame.Story.Beats
	if last := beats[len(beats)-1]; !strings.Contains(last.Detail, "writes /menu") {
		t.Errorf("the slide shows %+v", last)
	}
}

func TestAnAPIServersOwnRequestIsNotCalledTheUsers(t *testing.T) {
	const noQuorum = "400000 crash n1\n400000 crash n2\n"
	for key, isUsers := range map[string]bool{"/registry/configmaps/default/menu": true, "/registry/leases/a": false} {
		story := after(t, 2, noQuorum, "Put", pb.AppendBytes(nil, 1, key)).second().Frame.Story
		if strings.Contains(fmt.Sprint(story.Verdict), "is still undecided") != isUsers {
			t.Errorf("while %s waits, the story is %+v", key, story)
		}
	}
}
