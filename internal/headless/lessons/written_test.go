package lessons

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

var rewrite = flag.Bool("rewrite", false, "write the files that are made of the lessons")

const dir = "../../../lessons"

// written holds the files that are made of the lessons to the lessons, unless only some were taken.
func written(t *testing.T, list []*Lesson) {
	if slices.ContainsFunc(list, func(l *Lesson) bool { return len(l.AtWork) == 0 }) {
		if *rewrite {
			t.Error("the index can only be rewritten when all lessons run; use `make lessons`")
		}
		return
	}
	for i, ids := range Covered(list) {
		if len(ids) == 0 {
			t.Errorf("no lesson is about A%d: %s", i+1, Claims[i])
		}
	}
	for _, id := range rule.All() {
		if atWork(list, id) == "" {
			t.Errorf("no lesson has the rule %s", id)
		}
	}
	files := map[string]string{}
	if tier.Full() { // The table counts what happens in every variation of a drill.
		files["testdata/coverage.md"] = Table(list)
	}
	first, _ := filepath.Glob(dir + "/*/S1.txt")
	for _, file := range first {
		language := filepath.Dir(file)
		files[filepath.Join(language, "index.txt")] = Index(list, filepath.Base(language))
		files[filepath.Join(language, "catalog.txt")] = Catalog(list, filepath.Base(language))
	}
	for name, want := range files {
		checkGenerated(t, name, want)
	}
}

// checkGenerated compares a generated file with what it should hold, or writes it under -rewrite.
func checkGenerated(t *testing.T, name, want string) {
	t.Helper()
	if *rewrite {
		if err := os.WriteFile(name, []byte(want), 0o644); err != nil {
			t.Error(err)
		}
	} else if got, err := os.ReadFile(name); err != nil || string(got) != want {
		t.Errorf("%s is not what the lessons make it: run `make lessons`, and read the diff", name)
	}
}

// TestQuiz: each question has one right answer; it has a reason, and each other one a lesson.
func TestQuiz(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	key := slices.DeleteFunc(slices.Collect(strings.Lines(read("quiz/key.txt"))),
		func(line string) bool { return line[0] == '#' })
	for _, language := range []string{"en", "vi"} {
		texts := read(language + "/quiz.txt")
		for i, line := range key {
			_, question, _ := strings.Cut(texts, fmt.Sprintf("-- question %d --\n", i+1))
			question, _, _ = strings.Cut(question, "\n-- ")
			if strings.Count(question, "\n") != len(strings.Fields(line)) || strings.Count(line, "right") != 1 {
				t.Errorf("%s: %q does not fit the key %q", language, question, line)
			}
			if !strings.Contains(texts, fmt.Sprintf("-- why %d --", i+1)) {
				t.Errorf("%s does not explain the answer to question %d", language, i+1)
			}
			for option := range strings.FieldsSeq(strings.Replace(line, "right", "", 1)) {
				_, id, _ := strings.Cut(option, ":")
				read(id + ".txt")
			}
		}
	}
}
