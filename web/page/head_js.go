package page

import (
	"github.com/etcdscope/etcdscope/web/wire"
)

// head is what stands above all else, and the texts for screen readers.
type head struct {
	*instance
	announcer Announcer
	summed    float64 // when the summary was last written, ms
	broken    string  // the violation that the banner shows
	warning   string  // that the run differs, as it is shown
}

func (p *head) paint(f *wire.Frame) {
	p.setText("run-title", f.Run.Title)
	p.regions["run-pills"].paint(runPills(&f.Run))
	if at := now(); !f.Playback.Playing || at-p.summed > spokenEvery {
		p.summed = at
		p.regions["summary"].paint([]Node{{Text: f.Summary}})
	}
	p.warn(f.Run.Warning)
	if f.Playback.Stopped != p.broken {
		p.broken = f.Playback.Stopped
		p.banner(p.broken, true)
	}
}

// spokenEvery is how often texts for screen readers alone are written while the run plays, ms: nobody listens faster.
const spokenEvery = 1000

func (p *head) announce(f *wire.Frame, stepped bool) {
	if text := p.announcer.Alert(f); text != "" {
		p.setText("alert", text)
	}
	if text := p.announcer.Sentence(int64(now()), f, stepped); text != "" {
		p.setText("live", text)
	}
}

// banner says something that a person must know; "" takes it away.
func (p *head) banner(text string, bad bool) {
	p.show("banner", text != "")
	if text == "" {
		return
	}
	p.raw("banner").Get("classList").Call("toggle", "bad", bad)
	nodes := []Node{h("p", text)}
	if p.broken != "" {
		nodes = append(nodes, button("step -1", "One event back"), button("share", "Share this run"))
	}
	p.regions["banner"].paint(append(nodes,
		button("dismiss", class("quiet square"), attr("aria-label", "Dismiss"), icon("close"))))
}

// warn shows that the run differs from its recording; "" takes the warning away. It has a bar of its own, so that other
// messages do not replace it and every layout shows it, including an embed without controls.
func (p *head) warn(text string) {
	if text == p.warning {
		return
	}
	p.warning = text
	if bar := p.find("differs"); bar.Truthy() {
		bar.Call("remove")
	}
	if text != "" {
		bar := document().Call("createElement", "p")
		bar.Set("id", p.options.id("differs"))
		bar.Set("className", "differs")
		bar.Call("setAttribute", "role", "alert")
		bar.Set("textContent", text)
		p.raw("banner").Call("before", bar)
	}
}
