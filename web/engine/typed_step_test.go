package engine

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/wire"
)

// The first step of F12 crashes n2 and n3.
func TestTheSecondCommandOfAStepIsNoMistake(t *testing.T) {
	p := newPlayer(t)
	p.arrives(wire.Action{Kind: wire.Learn, Lesson: lessonIn(t, builtIn, "F12")})
	p.arrives(wire.Action{Kind: wire.InLesson, Verb: wire.LessonAnswer, N: 1})
	p.arrives(wire.Action{Kind: wire.InLesson, Verb: wire.LessonNext})
	p.arrives(wire.Action{Kind: wire.Do, Text: "crash n3"})

	for command, want := range map[string]string{"crash n2": "has run that for you", "crash n1": "choose Explore"} {
		if said, _ := p.arrives(wire.Action{Kind: wire.Do, Text: command}); !strings.Contains(said, want) {
			t.Errorf("%s: the console says %q", command, said)
		}
	}
}
