package recording

import (
	"os"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
)

// The file is from the first release of the format, with etcdctl as the program. It is never regenerated.
func stored(t testing.TB) string {
	text, err := os.ReadFile("testdata/v1.rec")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func read(text string, pieceSize int) (*Reader, error) {
	var r Reader
	for ; text != ""; text = text[min(pieceSize, len(text)):] {
		if err := r.Read(text[:min(pieceSize, len(text))]); err != nil {
			return &r, err
		}
	}
	return &r, r.Close()
}

func TestAStoredRecordingOpensWhole(t *testing.T) {
	text := stored(t)
	commands := strings.Count(text, "\n") - 4
	for name, variant := range map[string]string{
		"as written":        text,
		"from Windows":      "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n"),
		"no final line end": strings.TrimSpace(text),
	} {
		for _, pieceSize := range []int{1, 7, len(variant)} {
			r, err := read(variant, pieceSize)
			if err != nil || len(r.Tape) != commands || r.End == nil {
				t.Fatalf("%s, in pieces of %d: %d of %d commands, %v", name, pieceSize, len(r.Tape), commands, err)
			}
		}
	}

	r, _ := read(text, len(text))
	w, err := world.New(*r.Config, r.Tape)
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(r.Known, 1<<30)
	if r.Model == version.Model && !r.End.Matches(w) {
		t.Errorf("the replay ends with %+v, not %+v", EndOf(w), r.End)
	}
	if value, _, _ := w.Leader().Store().Get("/config/image", 0); value.Value != "v3" {
		t.Errorf("the replay has %+v", value)
	}
}

func TestACutOffRecordingKeepsItsWholeCommands(t *testing.T) {
	text := stored(t)
	for _, end := range []int{strings.LastIndex(text, "end "), len(text) - 5, len(text) / 2} {
		r, err := read(text[:end], end)
		if err != nil || r.End != nil || len(r.Tape) != strings.Count(text[:end], "\n")-3 ||
			r.Known != r.Tape[len(r.Tape)-1].At {
			t.Errorf("cut at %d: %d commands up to %v, end %v, %v", end, len(r.Tape), r.Known, r.End, err)
		}
	}
}

func TestMistakesAreNamed(t *testing.T) {
	const header = signature + "1.\nmodel 0.8\nconfig members=3\n"
	for _, test := range []struct{ text, want string }{
		{"", "not a recording"},
		{"config members=3\n", "line 1: this is not a recording"},
		{signature + "2.\n", "has version 2"},
		{signature + "1.\nconfig members=12\n", "line 2: "},
		{signature + "1.\ncrash n1\n", "line 2: this is not a recording"},
		{header + "5 crash n1\n4 crash n2\n", "line 5: a command has an invalid time"},
		{header + "999999999999999 crash n1\n", "line 4: a command has an invalid time"},
		{header + "5 grpc c1 n1 1 Put ???\n", "line 4: The message is not Base64"},
		{header + "end 5\n", "line 4: the last line is incomplete"},
		{header + "end 5 0 0123456789abcdef\n6 heal\n", "line 5: there is more text"},
		{header + strings.Repeat("x", 17<<20), "larger than a recording can be"},
	} {
		if _, err := read(test.text, 1<<20); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%.80q: got %v, want %q", test.text, err, test.want)
		}
	}
}

func FuzzReplay(f *testing.F) {
	f.Add(stored(f))
	f.Add(signature + "1.\nconfig\n0 grpc c1 n1 1 Watch\n0 grpc c1 n1 1 send CgMKAWE=\n9 grpc c1 n1 1 cancel\n")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := read(text, 100)
		if err != nil {
			return
		}
		if w, err := world.New(*r.Config, r.Tape); err == nil {
			w.Advance(r.Known, 20_000)
		}
	})
}
