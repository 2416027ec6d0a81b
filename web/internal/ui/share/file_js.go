package share

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/base/textfile"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/link"
)

// ListenForFiles reads the files that are dropped on the page or chosen in a file field, and passes their names and
// links to open. It also gives the page's scripts host.openFile and host.decode.
func ListenForFiles(env *ui.Env, open func(name, fragment string)) {
	env.On(env.Root, "dragover", func(e dom.Event) { e.PreventDefault() })
	env.On(env.Root, "drop", func(e dom.Event) {
		if files := e.Get("dataTransfer").Get("files"); files.Length() > 0 {
			e.PreventDefault()
			read(env, files.Index(0), open)
		}
	})
	env.On(env.El("run-file"), "change", func(e dom.Event) {
		if files := e.Target().Get("files"); files.Length() > 0 {
			read(env, files.Index(0), open)
			e.Target().Field().SetValue("") // so that the same file can be chosen again
		}
	})
	env.Host.Set("openFile", env.Func(func(args []js.Value) any {
		read(env, args[0], open)
		return nil
	}))
	env.Host.Set("decode", env.Func(func(args []js.Value) any {
		contents, err := textfile.Decode(string(dom.Bytes(args[0])))
		if err != nil {
			return map[string]any{"error": tr.Error(err)}
		}
		return map[string]any{"text": contents}
	}))
}

func read(env *ui.Env, file js.Value, open func(name, fragment string)) {
	if dialog := env.Root.Find("dialog[open]"); dialog.Exists() {
		dialog.Close() // It would hide an error.
	}
	sniff := env.Once(func(result js.Value) {
		var head []byte
		if !result.Get("byteLength").IsUndefined() {
			head = dom.Bytes(result)
		}
		switch {
		case recording.Is(string(head)):
			readRecording(env, file)
		case filetype.IsForInspector(file.Get("name").String(), head):
			env.Host.Call("extra", "snapshot", file)
		default:
			readRun(env, file, open)
		}
	})
	file.Call("slice", 0, filetype.HeadBytes).Call("arrayBuffer").Call("then", sniff, sniff)
}

func readRecording(env *ui.Env, file js.Value) {
	if file.Get("size").Float() > recording.FileBytesMax {
		env.Warn(tr.T("Couldn't read %s: %s.", file.Get("name").String(), tr.Error(recording.ErrTooLarge)))
		return
	}
	env.Host.Call("extra", "recording", file)
}

func readRun(env *ui.Env, file js.Value, open func(name, fragment string)) {
	name := file.Get("name").String()
	if file.Get("size").Float() > 2*link.BytesMax {
		env.Warn(tr.T("%s is too large for a run. Files from Share are at most 1 MB.", name))
		return
	}
	settled := env.Once(func(result js.Value) {
		if result.Get("byteLength").IsUndefined() {
			env.Warn(tr.T("Couldn't read %s. It may be a folder, or it may have been moved.", name))
			return
		}
		contents, err := textfile.Decode(string(dom.Bytes(result)))
		switch fragment := linkIn(contents); {
		case err != nil:
			env.Warn(tr.T("Couldn't read %s: %s.", name, tr.Error(err)))
		case fragment == "" && env.TakeConfiguration(contents):
		case fragment == "":
			env.Warn(tr.T("%s doesn't contain a run. Files from Share contain a link with #v= in it.", name))
		default:
			open(name, fragment)
		}
	})
	file.Call("arrayBuffer").Call("then", settled, settled)
}
