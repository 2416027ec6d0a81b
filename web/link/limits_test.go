package link_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/vmihailenco/msgpack/v5"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/link"
)

// fill returns commands that make a run take exactly size bytes before it is compressed.
func fill(t *testing.T, size int) (tape []link.Timed, packed []any) {
	t.Helper()
	add := func(valueBytes int) {
		command, err := script.ParseStored("put k " + strings.Repeat("v", valueBytes))
		if err != nil {
			t.Fatal(err)
		}
		tape, packed = append(tape, link.Timed{Command: command}), append(packed, 0, command.String())
	}
	const each = 2010 // a time, a string header, "put k " and 2000 bytes
	for range size/each - 1 {
		add(2000)
	}
	raw, err := msgpack.Marshal([]any{"", []any{}, packed, 0, "", "", ""})
	if err != nil {
		t.Fatal(err)
	}
	add(size - len(raw) - 10)
	return tape, packed
}

func TestDecodeAtEachLimit(t *testing.T) {
	none := []any{}
	padded := func(prefix string) func(int) string {
		return func(n int) string { return "#v=1&" + prefix + strings.Repeat("a", n) }
	}
	number := func(format string) func(int) string {
		return func(n int) string { return fmt.Sprintf("#v=1&"+format, n) }
	}
	for _, c := range []struct {
		name    string
		limit   int
		with    func(n int) string
		refusal error
	}{
		{"link bytes", 1_048_576, func(n int) string { return padded("x=")(n - len("#v=1&x=")) }, link.ErrTooLarge},
		{"unpacked bytes", 1_048_576, func(n int) string {
			_, tape := fill(t, n)
			return packedLink(t, "", none, tape, 0, "", "", "")
		}, link.ErrTooLarge},
		{"commands", 10_000, func(n int) string { return "#v=1&a=0+heal" + strings.Repeat(";0+heal", n-1) },
			link.ErrTooLarge},
		{"packed commands", 10_000, func(n int) string {
			return packedLink(t, "", none, slices.Repeat([]any{0, "heal"}, n), 0, "", "", "")
		}, link.ErrTooLarge},
		{"command bytes", 4096, func(n int) string { return padded("a=0+put+k+")(n - len("put k ")) }, link.ErrContent},
		{"setting", 256, padded("preset="), link.ErrTooLarge},
		{"initial-cluster", 2048, padded("initial-cluster="), link.ErrTooLarge},
		{"selection", 256, padded("select="), link.ErrTooLarge},
		{"scenario", 64, padded("s="), link.ErrContent},
		{"model", 64, padded("m="), link.ErrContent},
		{"hash", 64, padded("h="), link.ErrContent},
		{"view", 64, padded("panel="), link.ErrContent},
		{"members", 9, number("members=%d"), link.ErrContent},
		{"clients", 4, number("clients=%d"), link.ErrContent},
		{"time", 86_400_000_000, number("t=%d"), link.ErrContent},
		{"time of a command", 86_400_000_000, number("a=%d+heal"), link.ErrContent},
		{"start of playback", 5000, number("t=5000&play=%d"), link.ErrContent},
	} {
		if _, err := link.Decode(c.with(c.limit), nil); err != nil {
			t.Errorf("%s: %d is refused: %.200v", c.name, c.limit, err)
		}
		if _, err := link.Decode(c.with(c.limit+1), nil); !errors.Is(err, c.refusal) {
			t.Errorf("%s: %d gives %.200v, want %v", c.name, c.limit+1, err, c.refusal)
		}
	}
}

// A link that Decode would refuse must not be made.
func TestEncodeAtEachLimit(t *testing.T) {
	for _, c := range []struct {
		name  string
		limit int
		tape  func(n int) []link.Timed
	}{
		{"unpacked bytes", 1_048_576, func(n int) []link.Timed { tape, _ := fill(t, n); return tape }},
		{"commands", 10_000, func(n int) []link.Timed { return slices.Repeat([]link.Timed{{Command: script.Heal{}}}, n) }},
	} {
		if _, err := link.Encode(link.Run{Tape: c.tape(c.limit)}); err != nil {
			t.Errorf("%s: %d is refused: %v", c.name, c.limit, err)
		}
		if _, err := link.Encode(link.Run{Tape: c.tape(c.limit + 1)}); !errors.Is(err, link.ErrTooLarge) {
			t.Errorf("%s: %d gives %v", c.name, c.limit+1, err)
		}
	}
}

func TestALinkIsPackedAbove1500Bytes(t *testing.T) {
	for size, packed := range map[int]bool{1500: false, 1501: true} {
		run, err := link.Decode("#v=1&a=0+put+k+"+strings.Repeat("v", size-len("#v=1&a=0+put+k+")), nil)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := link.Encode(run); err != nil || strings.Contains(got, "&z=") != packed {
			t.Errorf("a run of %d bytes becomes %.40s (%d bytes): %v", size, got, len(got), err)
		}
	}
}
