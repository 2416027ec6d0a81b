package newrun

import (
	"errors"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func (d *Dialog) listenForImport() {
	d.env.TakeConfiguration = d.take
	d.env.On(d.env.El("fresh-form"), "input", func(e dom.Event) {
		if d.env.NameOf(e.Target()) == "fresh-import" {
			d.showImport()
		}
	})
}

func (d *Dialog) imported() Imported {
	if d.choseHosts() {
		return Import("")
	}
	return Import(d.env.Find("fresh-import").Get("value").String())
}

// OpenImport opens the dialog with the cursor in the field for a configuration.
func (d *Dialog) OpenImport() {
	d.env.Perform(action.NewRun)
	if d.env.El("dlg-fresh").IsOpen() { // An embed may not offer it.
		d.startingPoint("").Set("checked", true)
		d.env.Find("fresh-own").Toggle("open", true)
		d.env.Find("fresh-import").Focus()
	}
}

// take opens the dialog with the contents of a file, as if they had been pasted.
func (d *Dialog) take(contents string) bool {
	if len(Import(contents).Pairs) == 0 && !strings.Contains(contents, "apiVersion:") {
		return false
	}
	d.OpenImport()
	if !d.env.El("dlg-fresh").IsOpen() {
		return false
	}
	d.env.Find("fresh-import").Set("value", contents)
	d.showImport()
	return true
}

// showImport reports on the pasted text, and chooses the size and the preset that go with it.
func (d *Dialog) showImport() {
	imported := d.imported()
	d.env.PaintUnnamed("fresh-imported", imported.Report())
	if n := imported.Members(); n > 0 {
		form := d.env.El("fresh-form")
		form.Find(`[name=members][value="`+strconv.Itoa(n)+`"]`).Set("checked", true)
		form.Find("[name=preset][value=etcd]").Set("checked", true)
		form.Find(`[name=version][value="`+imported.Version.String()+`"]`).Set("checked", true)
	}
}

// accepts reports whether the form is valid. If it is not, it shows why.
func (d *Dialog) accepts(settings string) bool {
	if d.imported().Problem != nil {
		d.env.Find("fresh-own").Toggle("open", true)
		d.env.Find("fresh-import").Focus()
		return false
	}
	err := d.imported().Check(settings)
	var refusal wire.Refusal
	if wrong := (*config.Error)(nil); errors.As(err, &wrong) {
		refusal = wire.Refusal{Setting: wrong.Key, Want: tr.Of(wrong.Wanted())}
	}
	var problem []h.Node
	if !d.env.Reject("fresh-form", refusal) && err != nil {
		problem = h.List(h.El("p", h.Class("wrong"), tr.Error(err)))
	}
	d.env.PaintUnnamed("fresh-problem", problem)
	return err == nil
}
