package intent

import (
	"reflect"
	"testing"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A button in static markup, or in the console's output, has only the description of its action.
func TestARequestSurvivesItsDescription(t *testing.T) {
	texts := map[wire.ActionKind]string{wire.Do: "crash n1", wire.Panel: "keys", wire.KeysFrom: "/a", wire.Listed: "all"}
	numbered := map[wire.ActionKind]bool{wire.Speed: true, wire.Seek: true, wire.Step: true, wire.Jump: true,
		wire.Goto: true, wire.ReadAt: true, wire.GuideFrom: true, wire.InLesson: true, wire.Export: true,
		wire.SaveOutput: true, wire.CompareFrom: true}
	for kind := range wire.KindNames {
		if kind == wire.Open || kind >= wire.Back { // The page opens links itself, and the rest have typed controls.
			continue
		}
		sent := action.Send{Kind: kind, Text: texts[kind]}
		if numbered[kind] {
			sent.N = 1
		}
		switch kind {
		case wire.InLesson:
			sent.Verb = wire.LessonAnswer
		case wire.Export:
			sent.Format = wire.AsMermaid
		case wire.Jump:
			sent.Marks = mark.Any
		}
		want, _ := Requests(sent, nil)
		if got, _ := Requests(Parse(action.Describe(sent), nil), nil); !reflect.DeepEqual(got, want) {
			t.Errorf("%q asks for %+v, want %+v", action.Describe(sent), got, want)
		}
	}
}
