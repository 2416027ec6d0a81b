package browser

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/internal/headless/exercise"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// homework has one question on each subject. Its first asks who could win, and the answer is S1, S2 and S4.
var homework = exercise.Set{Seed: 4821, Subjects: exercise.Subjects, Count: 5}

func option(number int) string { return fmt.Sprintf(".hw-options button:nth-child(%d)", number+1) }

func (s scope) answers(options ...int) {
	s.t.Helper()
	for _, number := range options {
		s.Click(option(number))
		s.See(option(number)+"[aria-pressed=true]", "")
	}
	s.ClickText(".hw-actions button", "Check answer")
	s.See(".hw-reason", "")
}

func TestHomeworkIsSolvedOnAPhone(t *testing.T) {
	t.Parallel()
	s := openTool(t, "exercises/"+homework.Fragment(), drive.Setting{Phone: true})
	questions := homework.Questions()
	s.answers(questions[0].Key().List()[0])
	s.See(".hw-reason", "Not quite. S2 can win.")
	s.See(".hw-options .hw-bad", "missed")

	s.ClickText("#hw-watch", "Watch S2 win")
	s.Wait("the run to play", `document.querySelector('#hw-figure div')?.shadowRoot
		.querySelector('.ef-page:not(.ef-room) .ef-caption')?.textContent.includes('appends an empty entry')`)
	drive.Eval[bool](s.Page, "history.back() || true")
	s.See(".hw-reason", "S2 can win")

	for i, q := range questions[1:] {
		s.ClickText(".hw-actions button", "Next question")
		s.See("#hw-place", fmt.Sprintf("%d of 5", i+2))
		s.answers(q.Key().List()...)
		s.See(".hw-reason", "Correct.")
		s.Wait("nothing to stick out", "document.documentElement.scrollWidth <= innerWidth")
		if i == 1 {
			s.Reload()
			s.See(".hw-reason", "Correct.")
		}
	}
	s.ClickText(".hw-actions button", "See the summary")
	s.See(".hw-summary", "You got 4 of 5 right")
	s.ClickText(".hw-summary button", "Retry the ones you missed")
	s.answers(questions[0].Key().List()...)
	s.ClickText(".hw-actions button", "See the summary")
	s.See(".hw-summary", "You got 5 of 5 right")
	s.ClickText(".hw-summary button", "Practice with a new set")
	s.See("#hw-place", "Elections · 1 of 5")
	s.Gone("#hw-place", "4821")
}

func TestATeacherChoosesSharesAndPrintsASet(t *testing.T) {
	t.Parallel()
	s := openTool(t, "exercises/"+homework.Fragment()+"&answers=1", drive.Setting{Before: `window.print = () => {
		window.printed = document.getElementById('content').dataset.prints }`})
	s.ClickText("#hw-tools button", "Choose subjects")
	s.ClickText("dialog[open] label", "Elections")
	s.ClickText("dialog[open] button", "Make the set")
	s.See("#hw-place", "Commitment · 1 of 5 · set 4821")
	s.answers(0)

	s.ClickText("#hw-tools button", "Link or embed")
	s.See("dialog[open]", "can find the answers")
	const set = "#v=1&set=4821&subjects=commitment,append,quorums,revisions&count=5"
	field := func(name string) string {
		return drive.Eval[string](s.Page, "document.querySelector('dialog [name="+name+"]').value")
	}
	frame := `src="` + site.URL + "exercises/frame.html" + strings.ReplaceAll(set, "&", "&amp;") + `"`
	if field("link") != site.URL+"exercises/"+set || !strings.Contains(field("snippet"), frame) {
		t.Errorf("the link is %s, and the snippet %s", field("link"), field("snippet"))
	}
	s.ClickText("dialog[open] button", "Close")

	s.ClickText("#hw-tools button", "Print, with a key")
	s.See(".hw-paper-questions", "5. ")
	s.ClickText("#hw-printing button", "Print the key")
	s.Wait("the key to be printed", "window.printed === 'key'")
	s.ClickText("#hw-printing button", "Back to the question")
	s.See(".hw-reason", "")
}

func TestABrokenLinkToExercisesSaysSo(t *testing.T) {
	t.Parallel()
	s := openTool(t, "exercises/#v=1&set=4821&subjects=<b>&count=5", drive.Setting{})
	s.See("#tool-error", "unknown subject")
	s.ClickText("#tool-retry", "Start a new set")
	s.See("#hw-place", "1 of 10")
	s.Gone("#tool-error", "")
}

// pollHomework opens a class with the homework's questions, and returns its teacher and one student.
func pollHomework(t *testing.T, studentHas drive.Setting) (teacher, student scope) {
	t.Helper()
	teacher = openTool(t, "exercises/"+homework.Fragment(), drive.Setting{Before: catchDownloads})
	teacher.Expect("/api/classes")
	teacher.ClickText("#hw-tools button", "Poll a class")
	teacher.ClickText(".agenda button", "Open a class")
	teacher.See("dialog[open] .code", "")
	address := drive.Eval[string](teacher.Page, `document.querySelector('dialog[open] .linkbox input').value`)
	teacher.ClickText("dialog[open] button", "Done")
	return teacher, teacher.joins(address, studentHas)
}

func TestAPollWithSixOptionsFitsAPhone(t *testing.T) {
	t.Parallel()
	teacher, student := pollHomework(t, drive.Setting{Phone: true, Size: drive.Size{W: 390, H: 700}})
	teacher.ClickText(".agenda button", "Next exercise")
	teacher.See(".agenda", "Exercise 2 of 5")
	teacher.ClickText(".agenda button", "Ask this question")
	student.See(".class .options", "Index 5 (term 4)")

	hidden := drive.Eval[int](student.Page,
		`(bar => bar.scrollHeight - bar.clientHeight)(document.querySelector('.class'))`)
	if hidden > 0 {
		t.Errorf("the student has to scroll by %d px to send the answer", hidden)
	}
}

func TestExercisesBecomePolls(t *testing.T) {
	t.Parallel()
	teacher, student := pollHomework(t, drive.Setting{})
	teacher.ClickText(".agenda button", "Ask this question")
	student.See(".class .situation", "All five servers are in term 3")
	for _, server := range []string{"S1", "S2", "S3", "S4", "S3"} {
		student.ClickText(".class .options button", server)
	}
	teacher.See(".class", "0 of 1 have answered")
	student.ClickText(".class button", "Send my answer")
	teacher.See(".class", "1 of 1 have answered")
	student.Gone(".class .options", "correct")

	teacher.Press(kb.PageDown)
	for _, page := range []scope{teacher, student} {
		page.See(".class", "1 of 1 got it exactly right")
		page.See("#drawer", "The answer is: S1, S2 and S4")
	}
	student.See(".class", "✓ Correct. Set 4821, question 1")
	teacher.Press(kb.PageDown)
	teacher.See(".agenda", "Exercise 2 of 5")
	student.See("#drawer", "Exercise 2: Commitment")

	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText(".class button", "Download results")
	var got []string
	for _, row := range teacher.savedRows() {
		got = append(got, row[0]+" "+strings.Join(row[3:6], " "))
	}
	want := []string{"question S1 1 yes", "question S2 1 yes", "question S3 0 no", "question S4 1 yes",
		"question S5 0 no", "total answered 1 ", "total exactly right 1 "}
	if !slices.Equal(got, want) {
		t.Errorf("the results are %q", got)
	}
}
