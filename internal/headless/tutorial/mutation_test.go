package tutorial_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/markdown"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

// These tests check the checker. They take the pages in testdata/passing, change one word, and run them again. Every
// word of a command or its output matters, unless the page marks it:
//
//	⟦…⟧ differs between two correct runs, so the page must still pass with other digits there
//	«…» is something that the checker cannot know, such as the author's host, so it need only report a guess
//	⟨…⟩ makes no difference, or none that the page shows, so it is left alone

var mutationSeed = flag.Uint64("mutation-seed", 1, "chooses the changes")

// outcome is the worst thing that the check of a page reports.
type outcome int

const (
	passes outcome = iota
	passesWithRemarks
	fails
)

func check(source string) (worst outcome, why string) {
	page, err := plan.Read(markdown.Read(source))
	if err != nil {
		return fails, err.Error()
	}
	session, err := tutorial.Follow(page)
	if err != nil {
		return fails, err.Error()
	}
	isGuess := func(remark plan.Remark) bool { return remark.Kind == plan.Guess }
	for i := range page.Blocks {
		if session.Attempts[i] == nil {
			continue
		}
		for _, r := range session.Attempts[i].Results {
			switch v := r.FinalVerdict(); {
			case v.Status == tutorial.Failed, v.Status == tutorial.Differs, v.Corrections() != nil:
				return fails, fmt.Sprintf("%s: %s\n%s", v.Status, r.Text, r.Printed())
			case v.Status != tutorial.Ran, slices.ContainsFunc(v.Remarks, isGuess):
				worst, why = passesWithRemarks, fmt.Sprintf("%s: %s", v.Status, r.Text)
			}
		}
	}
	return worst, why
}

// word is a place in a page that can be changed.
type word struct {
	start, end int
	varies     bool
	unknown    bool
}

var (
	marks      = strings.NewReplacer("⟦", "", "⟧", "", "⟨", "", "⟩", "", "«", "", "»", "")
	wordOrMark = regexp.MustCompile("⟦[^⟧]*⟧|⟨[^⟩]*⟩|```|[A-Za-z0-9]+")
	startsCall = regexp.MustCompile(`^\$ (?:.*(?:\| |\$\())?$`)
)

// wordsOf leaves out the names of programs. One that nobody knows is not simulated, which is no failure.
func wordsOf(page string) (words []word) {
	inBlock, prompted := false, false
	for _, at := range wordOrMark.FindAllStringIndex(page, -1) {
		text, before := page[at[0]:at[1]], page[:at[0]]
		line := before[strings.LastIndex(before, "\n")+1:]
		switch {
		case text == "```":
			inBlock = !inBlock
			prompted = strings.HasPrefix(page[at[1]:], "\n$ ")
		case !inBlock, strings.HasPrefix(text, "⟨"), !prompted && line == "", startsCall.MatchString(line):
		default:
			unknown := strings.LastIndex(line, "«") > strings.LastIndex(line, "»")
			words = append(words, word{at[0], at[1], strings.HasPrefix(text, "⟦"), unknown})
		}
	}
	return words
}

// changed returns a word with one other digit or letter.
func changed(text string, varies bool, random *rand.Rand) string {
	if other, isBool := map[string]string{"true": "false", "false": "true"}[text]; isBool {
		return other
	}
	letters := []rune(text)
	for {
		i := random.IntN(len(letters))
		switch c := letters[i]; {
		case '0' <= c && c <= '9':
			letters[i] = '0' + (c-'0'+1+random.Int32N(9))%10
		case varies:
			continue
		case 'a' <= c && c <= 'z':
			letters[i] = 'a' + (c-'a'+1+random.Int32N(25))%26
		default:
			letters[i] = 'A' + (c-'A'+1+random.Int32N(25))%26
		}
		return string(letters)
	}
}

func TestAChangeThatMattersFailsThePage(t *testing.T) {
	files, _ := filepath.Glob("testdata/passing/*.md")
	if len(files) == 0 {
		t.Fatal("there are no pages")
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			source, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			mutate(t, string(source))
		})
	}
}

func mutate(t *testing.T, page string) {
	if got, why := check(marks.Replace(page)); got != passes {
		t.Fatalf("the page does not pass strictly as it is: %s", why)
	}
	random := rand.New(rand.NewPCG(*mutationSeed, 0))
	words := wordsOf(page)
	random.Shuffle(len(words), func(i, k int) { words[i], words[k] = words[k], words[i] })
	words = words[:tier.Choose(15, len(words))]

	for _, w := range words {
		old := page[w.start:w.end]
		text := changed(old, w.varies, random)
		got, why := check(marks.Replace(page[:w.start] + text + page[w.end:]))
		line := strings.Count(page[:w.start], "\n") + 1
		switch {
		case w.varies && got != passes:
			t.Errorf("line %d: %s varies, but the page does not pass with %s. %s", line, old, text, why)
		case w.unknown && got == passes, !w.varies && !w.unknown && got != fails:
			t.Errorf("line %d: the page still passes with %s for %s. %s", line, text, old, why)
		}
	}
	t.Logf("%d changes", len(words))
}
