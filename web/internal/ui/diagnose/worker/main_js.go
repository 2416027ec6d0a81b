// Command worker is diagnose.wasm. It answers the messages of static/diagnose/diagnose.js, which describes them.
package main

import (
	"strconv"
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	report "github.com/etcdscope/etcdscope/web/internal/ui/diagnose"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
)

// The limits of a picture's width, in CSS pixels. The style sheet scales it further.
const (
	narrowest = 320
	widest    = 760
)

type worker struct {
	page    *remote.Page
	edition int // of the newest input; the analysis of an older one stops
	view    report.View
	problem *unreadable // why there is no report
}

func main() {
	w := worker{page: remote.NewPage()}
	remote.Serve(w.handle)
}

func (w *worker) handle(request js.Value) {
	w.view.Width = min(max(request.Get("width").Float(), narrowest), widest)
	w.view.Guide = request.Get("guide").String()

	reply := remote.Message{}
	verb, argument, _ := strings.Cut(request.Get("line").String(), " ")
	number, _ := strconv.Atoi(argument)
	switch {
	case verb == "analyze":
		w.analyze(number, request.Get("files"))
		return
	case verb == "show" && w.finding(number) != nil:
		w.view.Chosen = number
	case verb == "named":
		w.view.Named = argument == "true"
	case verb == "reproduce":
		reply["reproduction"] = w.reproduction()
	}
	w.paint()
	w.page.Send(reply)
}

// analyze starts over with an edition of the input.
func (w *worker) analyze(edition int, files js.Value) {
	w.edition = edition
	if index := findSnapshot(files); index >= 0 {
		remote.Post(remote.Message{"edition": edition, "snapshot": index})
		return
	}

	found, problem := read(files, func(percent int64) bool {
		remote.Post(remote.Message{"edition": edition, "percent": percent})
		return edition == w.edition
	})
	if edition != w.edition {
		return
	}

	w.view = report.View{Report: found, Width: w.view.Width, Guide: w.view.Guide}
	w.problem = problem
	w.paint()
	w.page.Send(remote.Message{"edition": edition})
}

// finding returns nil for a command that was given for an older report.
func (w *worker) finding(index int) *diagnose.Finding {
	if w.view.Report == nil || index < 0 || index >= len(w.view.Report.Findings) {
		return nil
	}
	return &w.view.Report.Findings[index]
}

// reproduction returns the run that illustrates the chosen finding, or nil.
func (w *worker) reproduction() any {
	finding := w.finding(w.view.Chosen)
	if finding == nil {
		return nil
	}
	r := w.view.Report.Cluster.Reproduce(finding, w.view.Named)
	if r == nil {
		return nil
	}
	return remote.Message{"view": r.View, "script": r.Script, "shows": r.Shows, "fix": r.Fix, "fixed": r.Fixed,
		"typical": true}
}

func (w *worker) paint() {
	var verdict, result []h.Node
	if w.problem != nil {
		verdict = h.List(h.El("p", h.Class("wrong"), w.problem.sentence()))
	} else if w.view.Report != nil {
		verdict = w.view.Verdict()
		result = w.view.Result()
	}
	w.page.Paint("diagnose-verdict", verdict)
	w.page.Paint("diagnose-result", result)
}
