package starters

import (
	"fmt"
	"io/fs"
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/publish/course"
)

// Lecture returns the parts of the Raft lecture in a language, as its class plan lists them.
func Lecture(module fs.FS, lessons course.Course, language string) (parts []Starter, err error) {
	plans, err := fs.ReadFile(module, "lessons/"+language+"/plans.txt")
	if err != nil {
		return nil, err
	}
	_, plan, _ := strings.Cut(string(plans), "-- raft --")
	plan, _, _ = strings.Cut(plan, "\n-- ")

	for line := range strings.Lines(plan) {
		_, part, isPart := strings.Cut(line, " together ")
		if !isPart {
			continue
		}
		id, point := walkthrough.FirstWord(part)
		l := lessons.Find(id)
		if l == nil {
			return nil, fmt.Errorf("the Raft lecture has an unknown lesson %s", id)
		}
		text, err := fromLesson(l.File, l.Prose(language), point)
		if err != nil {
			return nil, fmt.Errorf("lesson %s: %w", id, err)
		}
		parts = append(parts, Starter{ID: id, Script: text, Lesson: l})
	}
	return parts, nil
}

func fromLesson(f *lesson.File, prose *lesson.Prose, point string) (string, error) {
	played, err := play(f)
	if err != nil {
		return "", err
	}

	var w writer
	w.line(walkthrough.Title, prose.Title)
	w.line(walkthrough.View, f.Panel)
	w.statements(f.Start[:1])
	if !played.worlds[0].Config().HasStart() {
		w.WriteString("start cold\n")
	}
	w.statements(f.Start[1:])
	w.line(walkthrough.Say, prose.Observe)
	w.line(walkthrough.Note, point)

	for i, step := range f.Steps {
		w.WriteString("\n")
		w.line(walkthrough.Step, strings.TrimSuffix(prose.Steps[i], "."))
		w.line(walkthrough.View, step.View)
		if i == 0 {
			w.question(prose, played.answer)
		}
		w.statements(step.Script)
		if i > 0 && i == played.provingStep {
			w.line(walkthrough.Reveal, "answer")
		}
		w.line(walkthrough.Say, prose.Results[i])
	}
	w.line(walkthrough.Note, prose.Explain)
	w.line(walkthrough.Note, prose.Real)
	return w.String(), nil
}

// performance is what playing a lesson shows. Lessons do not store their answers.
type performance struct {
	worlds      []*world.World // after the start, and after each step
	answer      int
	provingStep int
}

func play(f *lesson.File) (performance, error) {
	const turns = 1024
	p := performance{answer: -1, provingStep: -1}
	cfg, errs := executor.Config(f.Start)
	if errs != nil {
		return p, errs
	}
	w, err := world.New(cfg, nil)
	if err != nil {
		return p, err
	}

	run := executor.OnWorld(w)
	e := executor.New(run)
	for _, statement := range f.Start {
		e.Begin(statement)
		for !e.Continue(turns) {
		}
	}
	p.worlds = append(p.worlds, w.Clone())

	taking := lesson.Take(f)
	for i := range f.Steps {
		step := taking.Perform(run, i)
		for !step.Continue(turns) {
		}
		p.worlds = append(p.worlds, w.Clone())
		for option := range f.Options {
			if p.provingStep < 0 && taking.Held(option) {
				p.provingStep = i
				p.answer = option
			}
		}
	}
	return p, nil
}

type writer struct{ strings.Builder }

func (w *writer) line(kind walkthrough.Kind, text string) {
	if text != "" {
		words := strings.Fields(strings.ReplaceAll(text, "`", ""))
		w.WriteString(string(kind) + " " + strings.Join(words, " ") + "\n")
	}
}

func (w *writer) question(prose *lesson.Prose, answer int) {
	w.line(walkthrough.Ask, prose.Question)
	for i, option := range prose.Options {
		if i == answer {
			w.line(walkthrough.Answer, option)
		} else {
			w.line(walkthrough.Option, option)
		}
	}
}

// statements leaves out the lesson's tests. A lesson's commands take no time, so one that no wait follows gets an "&".
func (w *writer) statements(list []script.Statement) {
	for i, statement := range list {
		text := statement.String()
		switch s := statement.(type) {
		case script.Expect:
			if s.For == 0 {
				continue
			}
		case script.Do:
			if line, isShell := s.Command.(script.Shell); isShell {
				text = strings.TrimSpace(line.Text)
			} else if i+1 == len(list) || !isWait(list[i+1]) {
				text += " &"
			}
		}
		w.WriteString(text + "\n")
	}
}

func isWait(s script.Statement) bool {
	switch s.(type) {
	case script.Run, script.RunUntil:
		return true
	}
	return false
}
