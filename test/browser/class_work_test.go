package browser

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// sendsLesson sends the lesson with an ID to the class.
func (s scope) sendsLesson(id string) {
	s.t.Helper()
	s.ClickText(".class button", "Send a lesson")
	s.See("dialog[open] select", "")
	drive.Eval[string](s.Page, fmt.Sprintf(`document.querySelector('dialog[open] select').value = %q`, id))
	s.ClickText("dialog[open] button", "Send to the class")
}

func (s scope) startsLesson(title, name string) {
	s.t.Helper()
	s.See(".assignment", title)
	s.ClickText(".assignment button", "Start")
	s.Type("dialog[open] [name=name]", name+"\r")
	s.See(".lesson h2", title)
}

// TestServeKeepsTheClassesWork reloads the teacher's devices, none of which may replace the class's run, and has a
// student finish a lesson after the teacher has moved on.
func TestServeKeepsTheClassesWork(t *testing.T) {
	t.Parallel()
	server := newSchool(t)
	teacher := server.open(server.teacherLink, drive.Setting{})
	teacher.See(".class p", "0 students")
	student := server.open(server.studentLink(), drive.Setting{})
	teacher.command("crash n3")
	teacher.pause()
	student.becomes("n3", "down")

	second := server.open(server.teacherLink, drive.Setting{})
	second.becomes("n3", "down")
	second.Reload()
	second.See(".class p", "1 student")
	second.becomes("n3", "down")
	second.Go("about:blank")

	// The tab that leads comes back without its run.
	teacher.Go("about:blank")
	teacher.Go(server.home)
	teacher.See(".class p", "1 student")
	teacher.becomes("n3", "down")
	student.same(teacher)

	teacher.sendsLesson("F2")
	student.startsLesson(leaderCrash, "Ann")
	idle := server.open(server.studentLink(), drive.Setting{})
	teacher.See(".assignment", "0 of 2 have finished")
	idle.Go("about:blank")
	teacher.sendsLesson("S1")
	teacher.asks("Which side can write?", "left", "right")
	student.See(".class h2", "Which side can write?")
	student.everyPage(listedLesson{title: leaderCrash}, func(string) {})
	teacher.Wait("the student to finish", `(() => {
		[...document.querySelectorAll('.class button')].find(b => b.textContent === 'Sent lessons (2)').click();
		return document.querySelector('dialog[open] li').textContent.includes('1 of 2 have finished: Ann');
	})()`)
	teacher.ClickText("dialog[open] button", "Download results")
	var got []string
	for _, row := range teacher.savedRows() {
		got = append(got, row[0]+" "+row[1]+" "+row[3]+" "+row[4]+" "+row[8])
	}
	if want := []string{"question  finished 1 ", "question  not finished 1 ", "question  finished 0 ",
		"question  not finished 1 ", "question  left 0 ", "question  right 0 ", "quiz Ann   F2"}; !slices.Equal(got, want) {
		t.Errorf("the results are %q, want %q", got, want)
	}
}

// TestClassLeavesAPhoneToItsDrill checks that the class takes one line of a drill, even when a question arrives.
func TestClassLeavesAPhoneToItsDrill(t *testing.T) {
	t.Parallel()
	teacher, address := openClass(t)
	student := teacher.joins(address, drive.Setting{Phone: true})
	teacher.sendsLesson("O2")
	student.startsLesson("database space exceeded", "Ann")
	showsDrill := func(when string, most float64) {
		t.Helper()
		height := drive.Eval[float64](student.Page, `document.querySelector('.class').getBoundingClientRect().height`)
		if height > most || !student.Sees(".lesson .alert", "") {
			t.Errorf("%s, the class takes %v px; the drill is visible: %v", when, height, student.Sees(".lesson .alert", ""))
		}
	}
	showsDrill("at the start", 50)
	teacher.asks("Which side can write?", "left", "right")
	student.See(".class", "Which side can write?")
	showsDrill("with a question", 50)
	student.ClickText(".class button", "Answer")
	showsDrill("with the question unfolded", 250)
	student.ClickText(".class .options button", "right")
	teacher.See(".class", "1 of 1 have answered")
	student.See(".class .brief", "Your answer is counted")
	showsDrill("after the answer", 50)
}

func TestARunSentDuringALessonIsConfirmed(t *testing.T) {
	t.Parallel()
	teacher, address := openClass(t)
	student := teacher.joins(address, drive.Setting{})
	teacher.sendsLesson("F2")
	student.startsLesson(leaderCrash, "Ann")
	student.ClickText(".class button", "Send my run")
	student.ClickText("dialog[open] button", "Send my run")
	teacher.ClickText(".class button", "Students’ runs (1)")
	teacher.See("dialog[open] li", "Ann")
	student.See(".class .delivery", "The teacher has your run")
}

func TestAnsweredQuestionMakesRoomToExplore(t *testing.T) {
	t.Parallel()
	teacher, address := openClass(t)
	student := teacher.joins(address, drive.Setting{Phone: true})
	student.ClickText(".class button", "Explore on my own")
	teacher.asks("Can we lose a rack?", "yes", "no")
	student.ClickText(".class .options button", "yes")
	student.See("#tools", "Write a key")
	student.Gone(".class .options", "")

	student.ClickText(".brief button", "Details")
	student.See(".class [aria-pressed=true]", "yes")
	student.ClickText(".class button", "Back to the class")
	student.See(".class p", "Following the teacher")
}
