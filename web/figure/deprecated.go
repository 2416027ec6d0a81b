package figure

import (
	"strconv"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Request is a message for Handle. It returns the field with a name, or "".
type Request func(name string) string

// Handle is Tick with every field as text. Its reply has the figure's whole HTML, if that has changed.
//
// Deprecated: Use Tick.
func (s *Sessions) Handle(id int, r Request) Reply {
	number := func(name string) float64 {
		n, _ := strconv.ParseFloat(r(name), 64) // What is missing is 0.
		return n
	}
	t := Tick{Key: r("key"), Value: r("value"), Seed: r("seed"), Size: r("members"), Language: r("lang"),
		Elapsed: time.Duration(number("elapsed") * float64(time.Millisecond)), Width: number("width"), Home: r("home"),
		Still: r("still") != "", Quiet: r("quiet") != ""}
	a := &t.Action
	a.Kind, a.Text, a.N = wire.KindNamed(r("type")), r("text"), int64(number("n"))
	switch r("type") {
	case "catalog":
		s.AddCatalog(r("lang"), r("text"))
		return Reply{}
	case "close":
		s.Close(id)
		return Reply{}
	case "start":
		t.Start = &Spec{View: r("view"), Controls: r("controls"), Script: r("script"), Title: r("title")}
	case "do", "type":
		a.Kind = wire.Do
		if r("wait") != "no" {
			a.Then = wire.UntilSettled
		}
	case "view":
		a.Kind = wire.Panel
	case "seek":
		a.N = int64(number("n") * 1e3)
	case "speed":
		a.Kind, a.N = wire.Speed, int64(number("n")*1e6)
		if a.N <= 0 {
			a.N = wire.Adaptive
		}
	case "state", "trace":
		a.Kind, a.Format = wire.Export, wire.Format(r("type"))
	case "image":
		a.Kind, a.Format = wire.Export, wire.AsSVG
	}
	reply, f, nodes := s.tick(id, t)
	if html := h.HTML(nodes); nodes != nil && html != f.html {
		f.html, reply["html"] = html, html
	}
	return reply
}
