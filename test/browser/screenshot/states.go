package main

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// The runs of the pictures, which end with the instant that is shown, in µs.
const (
	written = "&clients=2&preset=article&seed=7&a=250000+put+/pods/pod1+nginx"
	three   = "#v=1&members=3" + written
	faults  = "#v=1&members=5&clients=2&preset=article&seed=7&a=250000+put+a+1;600000+crash+n1;900000+restart+n1;" +
		"1200000+split+n1,n2+%7C+n3,n4,n5;1800000+heal;2000000+put+b+2&t=2400000"
	served = "#v=1&members=3&clients=2&preset=article&seed=11&a=1000000+apiserver+add;" +
		"3000000+informer+add+configmaps+--count+1000+--client+c2;" +
		"4000000+kubectl+create+configmap+conf+--from-literal%3Da%3Db&t=4043500"
	// An API server, controllers, and somebody who types at kubectl.
	typed = "#v=1&members=3&clients=3&preset=article&seed=8&a=1000000+apiserver+add;2000000+apiserver+add;" +
		"3000000+controller+add+controller-manager+--client+c2;3100000+controller+add+scheduler+--client+c2;" +
		"3200000+controller+add+kubelet+--nodes+node1,node2+--client+c3;" +
		"6000000+kubectl+create+deployment+web+--image%3Dnginx;9000000+kubectl+get+pods&t=9020000&panel=kubernetes"
	replaced = "#v=1&members=3&clients=2&preset=article&seed=7&a=415000+put+/a+1;2420000+crash+n2;3600000+put+/a+2" +
		"&t=3622000&panel=diagram"
	full = "#v=1&members=3&clients=2&preset=article&seed=9&quota=1MiB&a=300000+load+--clients+1+--key-space-size+10+" +
		"--val-size+20000+--client+c2&t=3000000"
)

// planned is the link to a plan, whose results showPlan waits for.
const planned = "planner/"

func showPlan(p *drive.Page) { p.See("#plan-result table", "") }

var embedded = drive.Setting{Size: drive.Size{W: 800, H: 560}}

func choose(p *drive.Page, menu, item string) {
	p.Click("[data-a='menu " + menu + "']")
	p.Click("#menu [data-a='" + item + "']")
}

func compare(p *drive.Page) {
	choose(p, "run", "compare")
	p.Type("#compare-typed", "without 2\r")
	p.See(".three", "")
}

func openClassDialog(p *drive.Page) {
	p.ClickText(".site-links summary", "Teach and embed")
	p.ClickText(".site-links a", "Teach or join a class")
}

func present(p *drive.Page) {
	openClassDialog(p)
	p.ClickText("dialog[open] button", "Present on a projector")
}

// ask puts a question to a class, on the projector.
func ask(p *drive.Page) {
	p.Expect("/api/classes") // this server knows none
	openClassDialog(p)
	p.ClickText("dialog[open] button", "Open a class")
	p.ClickText("dialog[open] button", "Done")
	p.ClickText(".class button", "Ask a question")
	p.Type("dialog[open] [name=text]", "Is the write safe now?\tYes")
	p.Type("dialog[open] .row:nth-of-type(2) [name=option]", "Not yet\r")
	p.See(".class .options", "")
	present(p)
}

// state is one picture: a link, and what a person does then.
type state struct {
	link    string
	setting drive.Setting
	do      func(p *drive.Page)
}

func tab(id string) func(*drive.Page) {
	return func(p *drive.Page) {
		p.Click("#tab-" + id)
		p.See("#tab-"+id+"[aria-selected=true]", "")
	}
}

func states() map[string]state {
	desk := map[string]state{
		"first":    {},
		"write":    {link: three + "&t=277000&panel=log"},
		"member":   {link: three + "&t=277000&panel=log&select=n2"},
		"log":      {link: three + "&t=320000&panel=log&select=l2.9"},
		"timeline": {link: faults + "&panel=tape"},
		"kube":     {link: served + "&panel=kubernetes"},
		"alarm":    {link: full, do: tab("disk")},
		"console": {link: three + "&t=320000&panel=log", do: func(p *drive.Page) {
			p.Type("#input", "help\r")
			p.See("#reply", "")
		}},
		"plan":      {link: planned, do: showPlan},
		"lesson":    {link: "lessons/S1/", do: takeFirstStep},
		"lessons":   {link: "lessons/"},
		"embed":     {link: "embed.html?controls=basic" + three + "&t=277000", setting: embedded},
		"message":   {link: three + "&t=277000&panel=log", do: func(p *drive.Page) { p.Click("#scene .msg") }},
		"present":   {link: three + "&t=277000", do: present},
		"question":  {link: three + "&t=277000", do: ask},
		"compare":   {link: replaced, do: compare},
		"members-5": {link: "#v=1&members=5" + written + "&t=277000&panel=log"},
		"members-9": {link: "#v=1&members=9" + written + "&t=277000&panel=log"},
	}
	phone := map[string]state{
		"phone-first": {},
		"phone":       {link: three + "&t=277000"},
		"phone-plan":  {link: planned, do: showPlan},
		"phone-keys":  {link: three + "&t=320000", do: tab("keys")},
		"phone-more": {link: three + "&t=320000", do: func(p *drive.Page) {
			p.Tap("#tools button", "More")
			p.See("#menu [role=menuitem]", "")
		}},
	}
	all := map[string]state{}
	for name, s := range desk {
		all[name] = s
	}
	for name, s := range phone {
		s.setting.Phone = true
		all[name] = s
	}
	for name, s := range maps.Clone(all) {
		s.setting.Dark = true
		all[name+"-dark"] = s
	}
	for name, size := range map[string]drive.Size{"write-1280x720": {W: 1280, H: 720}, "write-960x600": {W: 960, H: 600},
		"write-1920x1080": {W: 1920, H: 1080}} {
		s := desk["write"]
		s.setting.Size = size
		all[name] = s
	}
	for name, link := range map[string]string{"kubectl": typed, "diagram": replaced} {
		all[name] = state{link: link}
		all[name+"-dark"] = state{link: link, setting: drive.Setting{Dark: true}}
		all[name+"-phone"] = state{link: link, setting: drive.Setting{Phone: true}}
		all[name+"-1280x720-150%"] = state{link: link, setting: drive.Setting{Size: drive.Size{W: 853, H: 480, Zoom: 1.5}}}
	}
	all["screenshot"] = state{link: moment}
	all["screenshot-keys"] = state{link: compacted, do: tab("keys")}
	all["diagram-causes"] = state{link: replaced + "&select=o1", do: func(p *drive.Page) {
		p.ClickText("#why summary", "Chain of causes")
		p.ClickText("#why button", "Show as a sequence diagram")
		p.See("#tools button", "Show all messages")
	}}
	return all
}

// takeFirstStep answers a lesson's question, and waits for the result of its first step.
func takeFirstStep(p *drive.Page) {
	p.ClickText(".options button", "two members")
	p.ClickText(".lesson button:not([aria-disabled])", "Find out")
	p.ClickText(".lesson-foot button", "Crash n3")
	p.See(".lesson .result", "")
}

// takeAll takes a picture of each state.
func takeAll(browser *drive.Browser, site, dir, only string) error {
	all := states()
	for _, name := range slices.Sorted(maps.Keys(all)) {
		if !strings.Contains(name, only) {
			continue
		}
		if err := take(browser, site, filepath.Join(dir, name+".png"), all[name]); err != nil {
			return err
		}
	}
	return nil
}
