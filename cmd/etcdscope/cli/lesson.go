package cli

import (
	"fmt"

	"github.com/etcdscope/etcdscope/internal/headless/lessons"
	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/panels"
)

// lessonCheck takes lessons as a person would, and prints what the run said of their options, and what is wrong.
func lessonCheck(args []string, s Streams) int {
	if len(args) < 2 || args[0] != "check" || asksForHelp(args) {
		flags("lesson check", s).Usage()
		return usage
	}
	var list []*lessons.Lesson
	var results []lessons.Result
	code := ok
	for _, path := range args[1:] {
		l := lessons.Read(path)
		var r lessons.Result
		if err := withinMaxBudget(func() error { r = l.Check(); return nil }); err != nil {
			fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", path, err)
			return bad
		}
		if err := engine.CheckLessonViews(l.File, panels.Views()); err != nil {
			l.Faults = append(l.Faults, fmt.Sprintf("%s:1:1: %v", path, err))
		}
		list, results = append(list, l), append(results, r)
		if l.Golf != nil {
			fmt.Fprintf(s.Out, "%s: faults used by the solution: %d\n", path, l.Best())
		} else {
			fmt.Fprintf(s.Out, "%s: the run proves %s\n", path, r.Right)
		}
		for _, fault := range l.Faults {
			fmt.Fprintln(s.Err, fault)
			code = bad
		}
	}
	if len(list) > 1 {
		fmt.Fprintln(s.Out, lessons.Verdict(list, results))
	}
	return code
}
