package lessons

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// classPlan is a section of plans.txt, which static/class/plans.js reads for the page.
type classPlan struct {
	id, title, needs string
	steps            []planStep
}

type planStep struct {
	from, to           int // minutes
	who, lesson, point string
}

var stepLine = regexp.MustCompile(`^([1-9]\d?) (together|students|pairs) (\w+) (.+)$`)

func readPlans(t *testing.T, language string) (plans []classPlan) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, language, "plans.txt"))
	if err != nil {
		t.Fatal(err)
	}
	for _, section := range strings.Split("\n"+string(text), "\n-- ")[1:] {
		lines := strings.Split(strings.TrimSpace(section), "\n")
		if len(lines) < 4 {
			t.Fatalf("%s: the plan %q has no steps", language, section)
		}
		plan, minute := classPlan{id: strings.TrimSuffix(lines[0], " --"), title: lines[1], needs: lines[2]}, 0
		for _, line := range lines[3:] {
			m := stepLine.FindStringSubmatch(line)
			if m == nil {
				t.Fatalf("%s: the step %q does not match %s", language, line, stepLine)
			}
			minutes, _ := strconv.Atoi(m[1])
			plan.steps = append(plan.steps, planStep{minute, minute + minutes, m[2], m[3], m[4]})
			minute += minutes
		}
		if !strings.Contains(plan.title, strconv.Itoa(minute)) {
			t.Errorf("%s: %q takes %d minutes", language, plan.title, minute)
		}
		plans = append(plans, plan)
	}
	return plans
}

// TestLessonsInPlans checks that the class plans name lessons that exist, and that docs/teaching.md has the same plans.
func TestLessonsInPlans(t *testing.T) {
	const page = "../../../docs/teaching.md"
	const begin, end = "<!-- `make lessons` copies lessons/en/plans.txt here. -->\n", "\n## "
	var b strings.Builder
	for _, plan := range readPlans(t, "en") {
		fmt.Fprintf(&b, "\n### %s\n\n%s\n\n| Minute | Who | Lesson | Point to make |\n|---|---|---|---|\n",
			plan.title, plan.needs)
		for _, step := range plan.steps {
			name := "Quiz `#lessons`"
			if step.lesson != "quiz" {
				prose := Read(filepath.Join(dir, step.lesson+".txt")).proseIn("en")
				if prose == nil {
					t.Fatalf("%q names %s, which is not a lesson", plan.title, step.lesson)
				}
				name = fmt.Sprintf("%s `#lesson/%s`", prose.Title, step.lesson)
			}
			fmt.Fprintf(&b, "| %d–%d | %s | %s | %s |\n", step.from, step.to, step.who, name, step.point)
		}
	}
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	before, rest, _ := strings.Cut(string(text), begin)
	_, after, found := strings.Cut(rest, end)
	if !found {
		t.Fatalf("%s needs the line %q, and a section after it", page, begin)
	}
	checkGenerated(t, page, before+begin+b.String()+end+after)
}

func TestPlansAreTranslated(t *testing.T) {
	schedule := func(language string) (steps []string) {
		for _, plan := range readPlans(t, language) {
			for _, step := range plan.steps {
				steps = append(steps, fmt.Sprintf("%s %d %s %s", plan.id, step.to, step.who, step.lesson))
			}
		}
		return steps
	}
	catalogs, _ := filepath.Glob(dir + "/*/catalog.txt")
	for _, catalog := range catalogs {
		language := filepath.Base(filepath.Dir(catalog))
		if got, want := schedule(language), schedule("en"); !slices.Equal(got, want) {
			t.Errorf("%s has the steps %q, want %q", language, got, want)
		}
	}
}
