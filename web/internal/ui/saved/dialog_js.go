package saved

import (
	"slices"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// OpenList opens the list of saved runs.
func (k *Keeper) OpenList() {
	k.write()
	k.db.read(js.Undefined(), func(runs []run) {
		k.env.El("dlg-fresh").Close()
		for i := range runs {
			if runs[i].ID == k.current.ID {
				runs[i].ID = "" // The current run's ID keeps changing while the list is open.
			}
		}
		k.list.runs = runs
		if len(runs) > 0 {
			k.askToPersist()
		}
		k.paintList()
		k.env.El("dlg-runs").ShowModal()
	})
}

func (k *Keeper) paintList() {
	k.env.PaintUnnamed("runs-body", k.list.nodes(func(ms int64) string {
		return js.Global().Get("Date").New(float64(ms)).Call("toLocaleString", js.Undefined(),
			map[string]any{"dateStyle": "medium", "timeStyle": "short"}).String()
	}))
}

// askToPersist asks the browser, once for each page load, not to evict saved runs. Any browser may do that when the
// disk is full, and Safari does after seven days without a visit. A plain-HTTP origin cannot ask.
func (k *Keeper) askToPersist() {
	manager := dom.Navigator().Get("storage")
	if k.askedToPersist || !manager.Truthy() || !manager.Get("persist").Truthy() {
		return
	}
	k.askedToPersist = true
	settled := k.env.Once(func(answer js.Value) {
		k.list.persistent = answer.Equal(js.ValueOf(true)) // A rejection passes an error instead.
		k.paintList()
	})
	manager.Call("persist").Call("then", settled, settled)
}

func (k *Keeper) index(id string) int {
	return slices.IndexFunc(k.list.runs, func(r run) bool { return r.ID == id })
}

// OpenSaved opens a run from the list. Back returns to the current one.
func (k *Keeper) OpenSaved(id string) {
	if i := k.index(id); i >= 0 {
		k.write()
		k.next, k.push = k.list.runs[i], true
		k.env.El("dlg-runs").Close()
		k.open(k.next.Link, true)
	}
}

// Delete deletes a run from the list.
func (k *Keeper) Delete(id string) {
	i := k.index(id)
	if i < 0 {
		return
	}
	deleted := k.list.runs[i]
	k.list.deleted, k.list.runs = &deleted, slices.Delete(k.list.runs, i, i+1)
	k.db.replace(id, nil)
	k.paintList()
	k.env.El("runs-body").Find("[role=status] button").FocusInPlace() // The button that had the focus is gone.
}

// Restore undoes the last deletion.
func (k *Keeper) Restore() {
	if r := k.list.deleted; r != nil {
		k.db.replace("", r)
		k.list.runs, k.list.deleted = append(k.list.runs, *r), nil
		k.paintList()
	}
}

func (k *Keeper) rename(id, name string) {
	i := k.index(id)
	if i < 0 {
		return
	}
	r := &k.list.runs[i]
	r.Name = name
	if id != "" {
		k.db.replace("", r)
		return
	}
	k.current.Name, k.changed = name, true
	k.write()
}
