package textfile

import (
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf16"
)

func inUTF16(text string, bigEndian bool) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune(text)) {
		if bigEndian {
			unit = unit<<8 | unit>>8
		}
		out = append(out, byte(unit), byte(unit>>8))
	}
	return string(out)
}

func TestEveryFormGivesTheSameText(t *testing.T) {
	const want = "# màu 🎨\n\nput color red\n"
	for _, lineEnd := range []string{"\n", "\r\n", "\r"} {
		for _, mark := range []string{"", "\ufeff"} {
			text := mark + strings.ReplaceAll(want, "\n", lineEnd)
			for _, file := range []string{text, inUTF16(text, false), inUTF16(text, true)} {
				got, err := Read(iotest.OneByteReader(strings.NewReader(file)), len(want))
				if whole, _ := Decode(file); got != want || whole != want || err != nil {
					t.Errorf("%q: got %q and %q, %v", file, got, whole, err)
				}
			}
		}
	}
}

func TestOtherFilesAreNamedOrLeftAlone(t *testing.T) {
	for file, want := range map[string]error{
		"\xff\xfe\x00\x00#\x00\x00\x00": ErrUTF32, "#\x00\x00\x00": ErrUTF32, "PK\x03\x04": ErrBinary, `{\rtf1`: ErrBinary,
		"": nil, "a": nil, "# caf\xe9\n": nil,
	} {
		if got, err := Decode(file); !errors.Is(err, want) || want == nil && got != file {
			t.Errorf("%q: got %q, %v", file, got, err)
		}
	}
	if got, err := Decode("\ufeff"); got != "" || err != nil {
		t.Errorf("only a byte order mark: got %q, %v", got, err)
	}
}

type endless struct{ read int }

func (e *endless) Read(p []byte) (int, error) {
	e.read += len(p)
	if e.read > 1<<20 {
		return 0, io.ErrNoProgress
	}
	return copy(p, strings.Repeat("#", len(p))), nil
}

func TestALargeFileIsRefusedBeforeItIsRead(t *testing.T) {
	var file endless
	if _, err := Read(&file, 1000); err == nil || !strings.Contains(err.Error(), "1000 bytes") || file.read > 10_000 {
		t.Errorf("got %v after %d bytes", err, file.read)
	}
}
