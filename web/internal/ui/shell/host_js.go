package shell

import (
	"cmp"
	"slices"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/forms"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/help"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/internal/ui/sidebar"
	"github.com/etcdscope/etcdscope/web/wire"
)

// expose adds the page's interface for scripts to the host.
func (s *Shell) expose(tables []sidebar.Table) {
	env := s.env
	env.Host.Set("perform", env.Callback(func(line js.Value) { s.perform(intent.Parse(line.String(), env.Frame)) }))
	env.Host.Set("state", env.Func(func([]js.Value) any { return s.state() }))
	env.Host.Set("useCatalog", env.Callback(func(po js.Value) { s.useCatalog(po.String()) }))
	env.Host.Set("solve", env.Callback(func(then js.Value) {
		s.solved = then // It replaces an earlier one, so that a second click doesn't ask the class twice.
		s.ask(wire.Action{Kind: wire.Solve})
	}))
	env.Host.Set("feed", env.Func(s.feed))
	env.Host.Set("printError", env.Callback(func(text js.Value) {
		s.console.Print([]wire.Line{{Kind: wire.LineErr, Text: text.String()}})
	}))
	env.Host.Set("noCluster", env.Callback(func(js.Value) {
		s.awaitsCluster = false
		s.loop.wake()
	}))
	env.Host.Set("restrict", env.Callback(func(js.Value) {
		env.Allows = s.allows
		s.repaint()
	}))
	var names []any
	for _, t := range tables {
		names = append(names, t.ID)
	}
	for _, v := range registry.All {
		if !slices.Contains(names, any(v.ID)) {
			names = append(names, v.ID)
		}
	}
	env.Host.Set("panels", names)
}

// useCatalog switches to the language of a PO file. An empty file is English.
func (s *Shell) useCatalog(po string) {
	catalog, err := tr.Parse(po)
	if err != nil {
		s.env.Warn(tr.T("Couldn't read the translation: %s.", tr.Error(err)))
		return
	}
	if catalog == s.env.Catalog { // Both are English.
		return
	}
	s.env.Catalog = catalog
	tr.Use(catalog)
	s.loop.wantsAll = true // The descriptions of the presets and rules only come with a full frame.
	s.ask(wire.Action{Kind: wire.Language, Text: po})
	s.course.Repaint()
	s.repaint()
	if s.env.El("dlg-help").IsOpen() {
		s.env.Paint("help-body", help.Page(s.input.letters))
	}
}

// forbids reports whether an embed has turned off a command in some console input.
func (s *Shell) forbids(input string) bool {
	return s.env.Host.Get("forbids").Truthy() && s.env.Host.Call("forbids", input).Bool()
}

// formCommands are commands that stand for what the forms other than requests do.
var formCommands = map[action.Form]string{action.Partition: "split", action.Load: "load", action.Members: "member",
	action.Messages: "drop"}

// allows reports whether an embed lets its reader use an action.
func (s *Shell) allows(a action.Action) bool {
	switch a := a.(type) {
	case action.Run:
		return !s.forbids(a.Script)
	case action.Type:
		return !s.forbids(a.Line)
	case action.Open:
		return !s.forbids(cmp.Or(forms.Verbs[a.Form], formCommands[a.Form]))
	case action.Request:
		return s.allows(action.Open{Form: a.Form})
	case action.Pick:
		return !s.forbids(string(a.Kind))
	case action.Fault:
		return !s.forbids(string(a.Kind))
	case action.Menu:
		return slices.ContainsFunc(a.Items, func(c action.Control) bool { return s.allows(c.Action) })
	case action.All:
		return !slices.ContainsFunc(a, func(each action.Action) bool { return !s.allows(each) })
	}
	return true
}

// offer limits the page to some views and tables, and shows the first.
func (s *Shell) offer(ids []string) {
	s.tabs.Views = slices.DeleteFunc(header.NewTabs().Views, func(v *viewdef.View) bool {
		return !slices.ContainsFunc(ids, func(id string) bool { return registry.Find(id) == v })
	})
	s.story.OffersEvents, s.tabs.Details.Offered = slices.Contains(ids, "events"), s.sidebar.Offer(ids)
	s.sidebar.CloseAll()
	s.sidebar.Unmute()
	if len(s.tabs.Views) == 0 {
		s.tabs.Views = []*viewdef.View{&registry.All[0]}
	}
	s.perform(action.Show{ID: s.tabs.Views[0].ID})
	showable := func(id string) bool { return registry.Find(id) != nil || sidebar.Standalone(id) }
	if i := slices.IndexFunc(ids, showable); i >= 0 {
		s.perform(action.Show{ID: ids[i]})
	}
}

// state is what an embed's getState returns. Times are in ms of the run.
func (s *Shell) state() any {
	f := s.env.Frame
	if f == nil {
		return nil
	}
	return f.EmbedState(s.keeper.Link())
}
