package compat_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// These tests resume work that was left halfway in the page of an earlier commit. Its directory has:
//
//	storage.json          a browser's storage, with every lesson and drill, the quiz and a lesson draft unfinished
//	runs.db               the server's database, with a class in the middle of a question
//	teacher.json          the storage of that class's teacher
//	student.json          the storage of its student, who has answered and has sent a run
//	teacher-of-tabs.json  the storage of a teacher whose tab hosts the same class, without a server

type browserStorage struct {
	LocalStorage, SessionStorage map[string]string
}

func readStorage(t *testing.T, path string) (storage browserStorage) {
	t.Helper()
	if err := json.Unmarshal([]byte(read(t, path)), &storage); err != nil {
		t.Fatal(err)
	}
	return storage
}

func decodeLink(t *testing.T, fragment string) link.Run {
	t.Helper()
	run, err := link.Decode(fragment, nil)
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// membership is what a tab remembers of its class.
type membership struct {
	Key   string
	Since int64  // ms since 1970
	Room  []byte // only if the tab hosts the class
}

func readMembership(t *testing.T, path string) (m membership) {
	t.Helper()
	if err := json.Unmarshal([]byte(readStorage(t, path).SessionStorage["etcdscope.class"]), &m); err != nil {
		t.Fatal(err)
	}
	return m
}

func readRoom(t *testing.T, database string) (room []byte) {
	t.Helper()
	db, err := sql.Open("sqlite3", "file:"+database+"?immutable=1")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	if err := db.QueryRow("SELECT room FROM classes").Scan(&room); err != nil {
		t.Fatal(err)
	}
	return room
}

// enterClass restores a room as the server, the Durable Object and a teacher's tab do, and enters it with a key.
func enterClass(t *testing.T, saved []byte, teacher membership, key string) (answer class.Answer) {
	t.Helper()
	now := time.UnixMilli(teacher.Since).Add(5 * time.Minute)
	room, err := class.Restore(now, saved, func(key string) bool { return key == teacher.Key })
	if err != nil {
		t.Fatal(err)
	}
	enter := class.EncodeRequest(class.Request{Kind: class.Enter, Key: key}, class.Delivery{})
	room.Receive(now, 1, enter, func(_ int, message []byte) { answer, _, err = class.DecodeAnswer(message) })
	if err != nil || answer.Moment == nil || answer.Question == nil {
		t.Fatalf("the room answers %+v: %v", answer, err)
	}
	return answer
}

func TestLiveClassesContinue(t *testing.T) {
	for _, dir := range laterBaselines {
		t.Run(dir+"server", func(t *testing.T) {
			room := readRoom(t, dir+"runs.db")
			teacher := readMembership(t, dir+"teacher.json")
			checkTeachersView(t, enterClass(t, room, teacher, teacher.Key))

			student := enterClass(t, room, teacher, readMembership(t, dir+"student.json").Key)
			if student.Chosen == nil || *student.Chosen != 1 || student.Sent != 1 {
				t.Errorf("the student's work is lost: %+v", student)
			}
			checkFollows(t, student.Moment)
		})
		t.Run(dir+"tabs", func(t *testing.T) {
			teacher := readMembership(t, dir+"teacher-of-tabs.json")
			checkTeachersView(t, enterClass(t, teacher.Room, teacher, teacher.Key))
		})
	}
}

func checkTeachersView(t *testing.T, answer class.Answer) {
	t.Helper()
	if !slices.Equal(answer.Counts, []int{0, 1}) || len(answer.Runs) != 1 {
		t.Fatalf("the teacher has lost the student's work: %+v", answer)
	}
	if sent := openLink(t, answer.Runs[0].Link); sent.kept.Commands != 3 {
		t.Errorf("the student's run opens as %s", sent.kept.Link)
	}
	checkFollows(t, answer.Moment)
}

// checkFollows compares a page that follows the class with one that opens the same run as a link without a digest.
func checkFollows(t *testing.T, moment *wire.Moment) {
	t.Helper()
	want := openLink(t, moment.Run+"&a=1000000+put+/config/color+red;1200000+crash+n2&t=2000000")
	got := openWith(t, wire.Action{Kind: wire.Follow, Moment: moment})
	if got.frame.Playback.Hash != want.frame.Playback.Hash || got.frame.Run.Warning != want.frame.Run.Warning {
		t.Errorf("the class is at %d µs with the warning %q, want %d µs and %q\n%s", got.frame.Playback.Now,
			got.frame.Run.Warning, want.frame.Playback.Now, want.frame.Run.Warning, got.console)
	}
}

// currentLesson returns the lesson that an ID opens today, which is another one if it has been merged.
func currentLesson(t *testing.T, id string, storage browserStorage) *wire.Lesson {
	t.Helper()
	if strings.HasPrefix(id, "own-") {
		var files [2]string
		if err := json.Unmarshal([]byte(storage.LocalStorage["etcdscope."+id]), &files); err != nil {
			t.Fatal(err)
		}
		return &wire.Lesson{ID: id, Logic: files[0], Prose: files[1]}
	}

	const dir = "../../lessons/"
	for _, line := range readLines(t, dir+"en/catalog.txt") {
		columns := strings.Split(line, "\t")
		current, replaced := columns[0], strings.Fields(columns[4])
		if current == id || slices.Contains(replaced, id) {
			return &wire.Lesson{ID: id, Logic: read(t, dir+current+".txt"), Prose: read(t, dir+"en/"+current+".txt")}
		}
	}
	t.Fatalf("no lesson replaces %s", id)
	return nil
}

func TestUnfinishedLessonsResume(t *testing.T) {
	checked := map[string]bool{} // Most directed lessons were left at the same place in each commit.
	for _, dir := range laterBaselines {
		storage := readStorage(t, dir+"storage.json")
		for key, progress := range storage.LocalStorage {
			id, isLesson := strings.CutPrefix(key, "etcdscope.lesson.")
			if !isLesson || checked[id+" "+progress] {
				continue
			}
			checked[id+" "+progress] = true
			t.Run(dir+id, func(t *testing.T) {
				if strings.Contains(progress, "#") {
					checkResumesRun(t, currentLesson(t, id, storage), progress)
				} else {
					checkResumesPage(t, currentLesson(t, id, storage), progress)
				}
			})
		}
	}
	if len(checked) == 0 {
		t.Error("the corpus has no unfinished lessons")
	}
}

func checkResumesPage(t *testing.T, lesson *wire.Lesson, progress string) {
	if _, err := fmt.Sscan(progress, &lesson.Page, &lesson.Chosen); err != nil {
		t.Fatal(err)
	}
	o := openWith(t, wire.Action{Kind: wire.Learn, Lesson: lesson})
	if got := o.frame.Lesson; got.Page != lesson.Page || got.Chosen != lesson.Chosen {
		t.Errorf("%q resumes as %+v\n%s", progress, got, o.console)
	}
}

func checkResumesRun(t *testing.T, lesson *wire.Lesson, progress string) {
	if _, err := fmt.Sscan(progress, &lesson.Step, &lesson.Chosen, &lesson.Hints, &lesson.Run); err != nil {
		t.Fatal(err)
	}
	o := openWith(t, wire.Action{Kind: wire.Learn, Lesson: lesson})
	got := o.frame.Lesson
	if got.ID != lesson.ID {
		t.Fatalf("the lesson does not open: %s", o.console)
	}
	if o.frame.Card.Rewritten {
		o = openLink(t, lesson.Run) // as the page then does
	} else if got.Step != lesson.Step || got.Chosen != lesson.Chosen || got.Hints != lesson.Hints {
		t.Errorf("%.10s resumes as %+v", progress, got)
	}

	left, resumed := decodeLink(t, lesson.Run), decodeLink(t, o.kept.Link)
	if !reflect.DeepEqual(resumed.Tape, left.Tape) || resumed.At != left.At {
		t.Errorf("left    %s\nresumed %s\n%s", lesson.Run, o.kept.Link, o.console)
	}
}
