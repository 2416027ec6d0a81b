package lessons

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/textfile"
)

// Lesson is a lesson with its texts.
type Lesson struct {
	*lesson.File
	lesson.About
	Path   string
	Prose  map[string]*lesson.Prose // by their files, such as lessons/en/S4.txt
	AtWork map[rule.ID]bool         // that something in its runs follows from; Check finds them
	text   string
	Faults []string // file:line:column: what is wrong
}

// Read reads a lesson, and its texts from the directories beside it. What cannot be read is a fault.
func Read(path string) *Lesson {
	l := &Lesson{File: &lesson.File{}, Path: path, Prose: map[string]*lesson.Prose{}, AtWork: map[rule.ID]bool{}}
	dir, name := filepath.Split(path)
	id := strings.TrimSuffix(name, ".txt")
	if text, fine := l.read(path); fine {
		var err error
		l.text = text
		l.About, err = lesson.ParseAbout(text)
		l.mistakes(path, err)
		f, err := lesson.Parse(id, text)
		if l.mistakes(path, err); err == nil {
			l.File = f
		}
	}
	files, _ := filepath.Glob(filepath.Join(dir, "*", name))
	if english := filepath.Join(dir, "en", name); !slices.Contains(files, english) {
		l.fault(path, script.Pos{Line: 1, Col: 1}, "the lesson has no text. Add it in %s", english)
	}
	for _, file := range files {
		if text, fine := l.read(file); fine {
			p, err := lesson.ParseProse(text)
			if l.mistakes(file, err); err == nil {
				l.Prose[file] = p
			}
		}
	}
	return l
}

func (l *Lesson) read(path string) (string, bool) {
	file, err := os.Open(path)
	if err != nil {
		l.Faults = append(l.Faults, err.Error())
		return "", false
	}
	defer file.Close()
	text, err := textfile.Read(file, script.ScriptBytesMax)
	if err != nil {
		l.Faults = append(l.Faults, path+": "+err.Error())
	}
	return text, err == nil
}

func (l *Lesson) mistakes(path string, err error) {
	var errs script.Errors
	errors.As(err, &errs)
	for _, e := range errs {
		l.fault(path, script.Pos{Line: e.Line, Col: e.Col}, "%s", e.Sentence())
	}
}

func (l *Lesson) fault(path string, at script.Pos, format string, args ...any) {
	l.Faults = append(l.Faults, fmt.Sprintf("%s:%d:%d: %s", path, at.Line, at.Col, fmt.Sprintf(format, args...)))
}
