package wire

import (
	"reflect"
	"testing"
)

func TestUpgradedKeepsWhatEarlierActionsMeant(t *testing.T) {
	for _, c := range [][2]Action{
		{{Kind: Do, N: 1}, {Kind: Do, Typed: true, Then: UntilAnswered}},
		{{Kind: Do, N: ThenPlay}, {Kind: Do, Then: KeepPlaying}},
		{{Kind: Do, N: PlayOut}, {Kind: Do, Typed: true, Then: UntilSettled}},
		{{Kind: Do, N: NoPlayOut}, {Kind: Do, Typed: true, Then: Stay}},
		{{Kind: Do, Then: KeepPlaying}, {Kind: Do, Then: KeepPlaying}},
		{{Kind: Open, N: 1}, {Kind: Open, Still: true}},
		{{Kind: Lead, N: 1}, {Kind: Lead, On: true}},
		{{Kind: Listed, N: 1}, {Kind: FindEvents}},
		{{Kind: Listed, N: 2}, {Kind: EarlierEvents}},
		{{Kind: InLesson, Text: "back"}, {Kind: InLesson, Verb: LessonBack}},
		{{Kind: Share}, {Kind: Share}},
		{{Kind: Share, Text: "output"}, {Kind: SaveOutput}},
		{{Kind: Share, Text: "svg"}, {Kind: Export, Format: "svg"}},
		{{Kind: Compare}, {Kind: CompareFrom}},
		{{Kind: Compare, Text: CompareEnd}, {Kind: EndCompare}},
		{{Kind: Compare, Text: "members=5"}, {Kind: Compare}},
	} {
		want := c[1]
		want.N, want.Text = c[0].N, c[0].Text
		if got := c[0].Upgraded(); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v became %+v, want %+v", c[0], got, want)
		}
	}
}
