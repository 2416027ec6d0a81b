package live

import (
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/internal/live/control"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

func replay(t *testing.T, text string) *recording.Reader {
	t.Helper()
	var r recording.Reader
	check(t, r.Read(text))
	check(t, r.Close())
	w := must(world.New(*r.Config, r.Tape))
	w.Advance(r.Known, 1<<30)
	if r.End == nil || !r.End.Matches(w) {
		t.Errorf("the recording ends with %+v, and its replay with %+v", r.End, recording.EndOf(w))
	}
	return &r
}

func TestARecordingReplaysToTheSameHashes(t *testing.T) {
	var file strings.Builder
	log := realtime.NewLog(&file, false, recording.BytesMax)
	c := start(t, func(o *Options) { o.Log = log })

	stream, _ := watch(t.Context(), c.dial(2, 2), "a")
	var writing sync.WaitGroup
	for member := 1; member <= 3; member++ {
		conn := c.dial(1, member)
		writing.Go(func() {
			for i := range 50 {
				_ = c.put(conn, "a", strconv.Itoa(i)) // Some fail with the crash.
			}
		})
	}
	must(stream.Recv())
	c.do("crash n3\nput 'typed here' 1")
	request(t, "GET", c.url(1, 1)+"/health", "")
	writing.Wait()
	c.do("pause leader")
	check(t, c.stop())

	must(log.Close())
	replay(t, file.String())
	if !strings.Contains(file.String(), " pause n1\n") {
		t.Errorf("the leader has no name in:\n%s", file.String())
	}
}

func TestAFullRecordingEndsAndTheClusterGoesOn(t *testing.T) {
	const limit = 4000
	var file strings.Builder
	log, notices := realtime.NewLog(&file, false, limit), make(chan string, 100)
	c := start(t, func(o *Options) { o.Log, o.Notify = log, func(text string) { notices <- text } })
	conn := c.dial(1, 1)
	for range 20 {
		check(t, c.put(conn, "a", strings.Repeat("v", 300)))
	}
	check(t, c.stop())

	must(log.Close())
	if r := replay(t, file.String()); !r.End.Full || file.Len() > limit || file.Len() < limit/2 {
		t.Errorf("the recording has %d bytes, and ends with %+v", file.Len(), r.End)
	}
	if notice := <-notices; !strings.Contains(notice, "The cluster goes on") {
		t.Errorf("the user was told: %s", notice)
	}
}

// A follower that has advanced to a "now" line must never get a command for that time or an earlier one.
func TestTheFeedCanBeFollowedWhileItGrows(t *testing.T) {
	c := start(t, func(o *Options) {
		o.Log, o.Pages = realtime.NewLog(nil, true, recording.BytesMax), http.NotFoundHandler()
	})
	conn := c.dial(1, 1)
	go func() {
		for range 30 {
			_ = c.put(conn, "a", strings.Repeat("value", 20_000))
		}
		_ = c.stop()
	}()

	var r recording.Reader
	var w *world.World
	for offset := 0; r.End == nil; {
		text, next, err := c.Cluster.Feed(offset)
		check(t, err)
		known, commands := r.Known, len(r.Tape)
		check(t, r.Read(string(text)))
		if w == nil {
			w = must(world.New(*r.Config, nil))
		} else if commands < len(r.Tape) && r.Tape[commands].At <= known {
			t.Fatalf("a command for %v came after %v was complete", r.Tape[commands].At, known)
		}
		w.Follow(r.Tape)
		w.Advance(r.Known, 1<<30)
		offset = next
	}
	if !r.End.Matches(w) {
		t.Errorf("the feed ends with %+v, and its follower with %+v", r.End, recording.EndOf(w))
	}
}

func TestTheFeedNeedsTheToken(t *testing.T) {
	c := start(t, func(o *Options) {
		o.Log, o.Pages = realtime.NewLog(nil, true, recording.BytesMax), http.NotFoundHandler()
	})
	if code, body := request(t, "GET", c.home()+control.FeedPath, ""); code != http.StatusUnauthorized {
		t.Errorf("without the token: %d %s", code, body)
	}
	feed := strings.Replace(c.ControlURL(), control.CommandsPath, control.FeedPath, 1)
	if code, body := request(t, "GET", feed+"&from=-1", ""); code != http.StatusBadRequest {
		t.Errorf("at a wrong offset: %d %s", code, body)
	}
}
