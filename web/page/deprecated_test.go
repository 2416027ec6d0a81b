package page

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestAnIntentBecomesActions(t *testing.T) {
	f := fixture.Three()
	for _, c := range []struct {
		intent string
		want   wire.Action
	}{
		{"do heal", wire.Action{Kind: wire.Do, Text: "heal"}},
		{"typed put a b", wire.Action{Kind: wire.Do, Text: "put a b", N: 1}},
		{"toggle", wire.Action{Kind: wire.Pause}},
		{"step -1", wire.Action{Kind: wire.Step, N: -1}},
		{"jump 1 election", wire.Action{Kind: wire.Jump, N: 1, Marks: mark.Elections}},
		{"nudge -10000000", wire.Action{Kind: wire.Seek, N: 0}},
		{"tenth 5", wire.Action{Kind: wire.Seek, N: 2_000_000}},
		{"faster", wire.Action{Kind: wire.Speed, N: 100_000}},
		{"slower", wire.Action{Kind: wire.Speed, N: 25_000}},
		{"adaptive", wire.Action{Kind: wire.Speed, N: wire.Adaptive}},
		{"speed 99", wire.Action{Kind: wire.Speed, N: 0}},
		{"select ", wire.Action{Kind: wire.Select}},
		{"look rev 7", wire.Action{Kind: wire.ReadAt, N: 7}},
		{"look from /a b", wire.Action{Kind: wire.KeysFrom, Text: "/a b"}},
		{"member crash n1", wire.Action{Kind: wire.Do, Text: "crash n1"}},
		{"member crash n3", wire.Action{Kind: wire.Do, Text: "restart n3"}},
		{"member pause n2", wire.Action{Kind: wire.Do, Text: "resume n2"}},
		{"member cut n1", wire.Action{Kind: wire.Do, Text: "split n1 | n2,n3"}},
		{"member cut n3", wire.Action{Kind: wire.Do, Text: "heal"}},
		{"link n1 n2", wire.Action{Kind: wire.Do, Text: "mend n1 > n2"}},
		{"link n2 n1", wire.Action{Kind: wire.Do, Text: "cut n2 > n1"}},
		{"message delay m17", wire.Action{Kind: wire.Do, Text: "delay m17 50ms"}},
		{"message hold m18", wire.Action{Kind: wire.Do, Text: "deliver m18"}},
	} {
		got, ok := Actions(c.intent, f)
		if !ok || len(got) != 1 || got[0] != c.want {
			t.Errorf("%q gave %+v, %v; want %+v", c.intent, got, ok, c.want)
		}
	}
	if got, ok := Actions("member crash n9", f); !ok || len(got) != 0 {
		t.Errorf("a member that is not there gave %+v, %v", got, ok)
	}
	if _, ok := Actions("help", f); ok {
		t.Error("help is the page's own affair")
	}
}

func TestKeys(t *testing.T) {
	for _, c := range []struct {
		p    Press
		want string
	}{
		{Press{Key: " "}, "toggle"},
		{Press{Key: " ", Control: true}, ""},
		{Press{Key: " ", Typing: true}, ""},
		{Press{Key: " ", LettersOff: true}, ""},
		{Press{Key: "ArrowRight"}, "nudge 10000"},
		{Press{Key: "ArrowRight", Shift: true}, "nudge 100000"},
		{Press{Key: "ArrowRight", Member: "n2", Control: true}, "focus 1"},
		{Press{Key: "x", Member: "n2", Control: true}, "member crash n2"},
		{Press{Key: "x"}, ""},
		{Press{Key: "2", Lesson: true, Question: true}, "lesson choose 2"},
		{Press{Key: "2", Lesson: true}, "tenth 2"},
		{Press{Key: "N", Shift: true, Lesson: true}, "onward"},
		{Press{Key: "n"}, ""},
		{Press{Key: "Enter", Member: "n2", Control: true}, "select n2"},
		{Press{Key: "Enter", Control: true}, ""},
		{Press{Key: "F10", Shift: true, Member: "n2", Control: true}, "menu n2"},
		{Press{Key: "?", Shift: true}, "help"},
		{Press{Key: "7"}, "tenth 7"},
		{Press{Key: "Escape", Typing: true}, "close"},
		{Press{Key: "l", Ctrl: true}, ""},
		{Press{Key: "p", Member: "n2", LettersOff: true, Control: true}, ""},
	} {
		if got := IntentOf(c.p); got != c.want {
			t.Errorf("%+v gave %q, want %q", c.p, got, c.want)
		}
	}
}

func TestAnnouncer(t *testing.T) {
	var a Announcer
	f := fixture.Three()
	f.Timeline.Marks = []wire.Mark{{At: 1, Kind: mark.Crash, Text: "n3 crashed", Seq: 5}}
	if got := a.Sentence(5000, f, false); got != "0.000 s: n3 crashed" {
		t.Errorf("said %q", got)
	}
	f.Timeline.Marks = append(f.Timeline.Marks, wire.Mark{At: 2, Kind: mark.Election, Text: "n1 was elected", Seq: 6})
	if got := a.Sentence(6000, f, false); got != "" {
		t.Errorf("spoke too soon: %q", got)
	}
	if got := a.Sentence(7001, f, false); got != "0.000 s: n1 was elected" {
		t.Errorf("said %q", got)
	}
	if got := a.Sentence(7002, f, true); got != "3.216 s: n1 leads." {
		t.Errorf("a step said %q", got)
	}
	f.Playback.Stopped = "two leaders"
	if a.Alert(f) != "two leaders" || a.Alert(f) != "" {
		t.Error("a violation is said once")
	}
}

func TestOperations(t *testing.T) {
	for _, c := range []struct {
		o    Operation
		want string
	}{
		{Operation{Verb: "put", Key: "a", Value: "two words", Client: "c1", Endpoint: "n2"},
			`put a "two words" --client c1 --endpoint n2`},
		{Operation{Verb: "get", Key: "a", Consistency: "s"}, "get a --consistency s"},
		{Operation{Verb: "del", Key: "/x", Value: "left over"}, "del /x"},
		{Operation{Verb: "put", Key: "a", Value: "b", Lease: "694d", PrevKV: true}, "put a b --lease 694d --prev-kv"},
		{Operation{Verb: "get", Key: "a", Revision: "7", Prefix: true, PrevKV: true}, "get a --rev 7 --prefix"},
		{Operation{Verb: "watch", Key: "/pods/", Prefix: true, PrevKV: true, Revision: "3", Client: "c2"},
			"watch /pods/ --rev 3 --prefix --prev-kv --client c2"},
		{Operation{Verb: "compaction", Revision: "12", Endpoint: "n1"}, "compaction 12 --endpoint n1"},
		{Operation{Verb: "lease", TTL: "30"}, "lease grant 30"},
		{Operation{Verb: "txn", If: `mod("a") = "0"`, Then: "put a 1; put b 2", Else: " ", Client: "c1"},
			`txn if 'mod("a") = "0"' then "put a 1" "put b 2" --client c1`},
	} {
		if got := c.o.Command(); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		} else if _, err := script.Parse(got); err != nil {
			t.Errorf("%q is no command: %v", got, err)
		}
	}
}
