package lessons

import (
	"cmp"
	"html"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/lesson"
	checked "github.com/etcdscope/etcdscope/internal/headless/lessons"
	"github.com/etcdscope/etcdscope/web/internal/draw/stepview"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

func builtInLessons(t *testing.T) (files []*lesson.File) {
	t.Helper()
	paths, _ := filepath.Glob("../../../../lessons/*.txt") // The pattern is valid.
	if len(paths) == 0 {
		t.Fatal("there are no lessons")
	}
	for _, path := range paths {
		files = append(files, checked.Read(path).File)
	}
	return files
}

func TestEveryStepNamesItsAction(t *testing.T) {
	// A sentence, or a real program. A bare word of the script language, as in "Run hold", means nothing to a learner.
	unclear := regexp.MustCompile(`^($|[a-z]{2}|Run )`)
	program := regexp.MustCompile(`^Run (etcdctl|etcdutl|kubectl) [a-z]|^Run (curl|journalctl)`)

	for _, f := range builtInLessons(t) {
		for i, step := range f.Steps {
			offer := wire.Offer{Shape: cmp.Or(step.Target, wire.Terminal)}
			if len(step.Commands) > 0 {
				offer.Transcript = cmdtext.Describe(step.Commands[0])
			}
			name := cmdtext.Action(offer.Transcript)
			if unclear.MatchString(name) && !program.MatchString(name) {
				t.Errorf("%s, step %d: %q is called %q", f.ID, i+1, offer.Command, name)
			}

			page := new(Index).stepPage(&wire.LessonCard{Directed: &wire.Directed{Ahead: true, Offers: []wire.Offer{offer}}})
			for _, part := range []string{h.HTML(h.List(page.content...)), h.HTML(page.buttons)} {
				if !strings.Contains(html.UnescapeString(part), name) {
					t.Errorf("%s, step %d: %q is not in %s", f.ID, i+1, name, part)
				}
			}
		}
	}
}

func TestEveryMenuOfAChallengeHasAWrongChoice(t *testing.T) {
	for _, f := range builtInLessons(t) {
		if f.Challenge == nil {
			continue
		}
		menus := map[string][]string{}
		for _, offer := range f.Challenge.Offers {
			menus[offer.Shape] = append(menus[offer.Shape], offer.Command)
		}
		delete(menus, stepview.Handle) // It is dragged to any revision.

		wrong := func(command string) bool { return !slices.Contains(f.Challenge.Solution, command) }
		for shape, commands := range menus {
			if len(commands) < 2 || !slices.ContainsFunc(commands, wrong) {
				t.Errorf("%s: %s offers only %q", f.ID, shape, commands)
			}
		}
	}
}
