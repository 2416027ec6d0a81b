package lessons

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// toolbox is the same in every drill, so that it gives nothing away.
var toolbox = [...]string{
	tr.Mark("Look: `etcdctl endpoint status --cluster -w table`, `etcdctl endpoint health --cluster`, " +
		"`etcdctl alarm list`, `etcdctl member list`, `kubectl logs etcd-n1 --tail 5`. " +
		"`etcdctl endpoint status -w fields` includes the current revision. " +
		"etcdctl talks to n1, unless you add `--endpoints n2:2379`."),
	tr.Mark("Repair etcd with etcdctl: `compaction REVISION`, `defrag`, `alarm disarm`, `member remove ID`, " +
		"`member add n1`, `member update`, `snapshot save FILE`, `snapshot restore FILE`. For details, type `help defrag`."),
	tr.Mark("Stop or start a member: `crash n1`, `restart n1`. Erase its data: `wipe n1`. " +
		"Start one that was added again: `restart n1 --initial-cluster-state existing`."),
	tr.Mark("Replace a disk: `disk n1 ok`. Unblock one direction of a link: `mend n1 > n2`. Stop the workload that " +
		"client c3 sends to Kubernetes: `requests remove --client c3`."),
}

// drillCard returns the alert and the answer form of a drill, or its debrief.
func (x *Index) drillCard(l *wire.LessonCard) []h.Node {
	content, where := body(l.ID), tr.T("On call")
	more := h.El("div", h.Key("more"), h.Class("row lesson-more"),
		h.If(l.Step == wire.Act, quiet(action.InLesson(wire.LessonLeave), tr.T("All lessons"))),
		quiet(action.InLesson(wire.LessonRestart), tr.T("Start over")))
	foot := h.El("div", h.Key("foot"), h.Class("row lesson-foot"))
	if l.Step == wire.Act {
		tools := h.El("details", h.Key("tools"), h.Class("goal"), h.El("summary", tr.T("Commands you can use")))
		for _, prose := range toolbox {
			tools.Add(h.El("p", widget.Inline(tr.Lookup(prose))))
		}
		content.With(paragraph("alert", l.Observe), paragraph("task", l.Act), h.El("div", h.Key("views"), h.Class("row"),
			h.Button(action.InLesson(wire.LessonLogs), tr.T("Logs")),
			h.Button(action.InLesson(wire.LessonMetrics), tr.T("Metrics"))),
			paragraph("question", l.Question), answers(l), tools, hints(l), checks(l.Goal))
		more.Add(quiet(action.InLesson(wire.LessonSolution), tr.T("Give up")))
		label := tr.T("Check my repair")
		if l.Drill.Checking {
			label = tr.T("Checking…")
		} else if !answered(l) {
			label = tr.T("Choose a cause first")
		}
		foot.With(h.If(len(l.Hints) < l.HintsAll, h.Button(action.InLesson(wire.LessonHint), h.Key("hint"), tr.T("Hint"))),
			primary(action.InLesson(wire.LessonNext), label, answered(l) && !l.Drill.Checking))
	} else {
		where = tr.T("Debrief")
		content.With(verdict(l, tr.T("You named the cause:")), checks(l.Goal), paragraph("explanation", l.Explain),
			moves(l.Drill.Moves),
			h.El("details", h.Key("repair"), h.Class("goal"), h.El("summary", tr.T("One way to repair it")),
				h.El("pre", h.Class("step-output"), strings.Join(l.Drill.Repair, "\n"))), realCluster(l.Real))
		more.With(x.guideLink(l.ID))
		foot.Add(h.Button(action.InLesson(wire.LessonLeave), h.Key("leave"), tr.T("All lessons")))
		if next := x.next(l.ID); next != nil {
			foot.Add(primary(action.Lesson{Address: next.id}, tr.T("Next"), true))
		}
	}
	content.Add(more)
	return h.List(head(l.Title, h.List(h.El("small", h.Class("where"), where))), content, foot)
}

func answered(l *wire.LessonCard) bool {
	return slices.ContainsFunc(l.Options, func(o wire.LessonOption) bool { return o.Chosen })
}

func checks(results []wire.Condition) h.Node {
	list := h.El("div", h.Key("checks"), h.Class("checks"), h.Role("status"))
	for _, c := range results {
		mark := h.El("b", h.Class("wrong"), "✕ "+tr.T("Failed:"))
		if c.Met {
			mark = h.El("b", h.Class("right"), "✓")
		}
		list.Add(h.El("p", mark, " ", widget.Inline(c.Text)))
	}
	return list
}

// moves lists the fault and the person's commands. Each one takes the views to its moment.
func moves(all []wire.DrillMove) h.Node {
	list := h.El("div", h.Key("moves"), h.Class("moves"),
		widget.Note(tr.T("Choose a moment, then press Play to see it in any view.")))
	for _, m := range all {
		who := tr.T("Fault")
		if m.Yours {
			who = tr.T("You")
		}
		list.Add(h.Button(action.Seek(m.At), h.Class("quiet"),
			h.El("small", strconv.FormatInt(m.At/1e6, 10)+" s · "+who), h.El("code", m.Command)))
	}
	return list
}
