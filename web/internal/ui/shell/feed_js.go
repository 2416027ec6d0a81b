package shell

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/ui/banner"
	"github.com/etcdscope/etcdscope/web/internal/ui/console"
	"github.com/etcdscope/etcdscope/web/wire"
)

// static/simulator/recording.js reads a recording, and hands it over with host.feed. It waits until the engine has
// taken each piece, so a hidden tab does not pile them up.

// feed takes a piece, and a function to call with whether the engine wants another.
func (s *Shell) feed(args []js.Value) any {
	piece := args[0]
	s.fed = args[1]
	s.loop.feed = &wire.Feed{
		Text:   piece.Get("text").String(),
		First:  piece.Get("isFirst").Truthy(),
		Name:   piece.Get("name").String(),
		Closed: piece.Get("closed").Truthy(),
		Behind: piece.Get("behind").Truthy(),
	}
	s.awaitsCluster = false
	s.loop.wake()
	return nil
}

// openCluster follows the cluster that has served this page.
func (s *Shell) openCluster(fragment string) {
	s.awaitsCluster = true
	s.keeper.EnterCluster(fragment)
	s.env.Host.Call("extra", "cluster", fragment)
}

// answerFeed passes on what a reply has for the recording's reader.
func (s *Shell) answerFeed(r *wire.Reply) {
	if r.Send != "" {
		s.env.Host.Call("extra", "send", r.Send)
	}
	if r.Fed == nil {
		return
	}

	if r.Fed.Began {
		s.welcome = false
		s.banner.Remove(banner.Error)
		s.console.Attach(console.Session{}, false)
	}
	if r.Fed.Began && r.Fed.More {
		s.keeper.RememberCluster()
	}
	if r.Fed.Began || r.Fed.Notice != "" { // What was said before is out of date.
		s.banner.Withdraw(s.fedNotice)
		s.fedNotice = r.Fed.Notice
		s.paintBanner()
	}
	if r.Fed.IsError {
		s.say(banner.Error, r.Fed.Notice)
	} else if r.Fed.Notice != "" {
		s.say(banner.Notice, r.Fed.Notice)
	}
	if s.loop.feed == nil { // Otherwise another recording has taken this one's place.
		s.fed.Invoke(r.Fed.More)
	}
}
