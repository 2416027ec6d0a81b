package input

import (
	"bufio"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/internal/base/textfile"
)

// limited fails once more than BytesMax have been read through all readers that share its total.
type limited struct {
	file  io.Reader
	total *int64
}

func (l *limited) Read(p []byte) (int, error) {
	n, err := l.file.Read(p)
	*l.total += int64(n)
	if *l.total > BytesMax {
		return 0, ErrTooLarge
	}
	return n, err
}

// eachLine passes on the lines of a file in any common encoding, as printable UTF-8. What a line has beyond lineMax
// goes to overflow, in pieces.
func eachLine(file io.Reader, do, overflow func(string)) error {
	decoded, err := textfile.NewReader(file)
	if err != nil {
		return err
	}
	buffered := bufio.NewReaderSize(decoded, lineMax)
	for {
		content, err := buffered.ReadSlice('\n')
		line := strings.TrimSuffix(string(content), "\n")
		if len(content) > 0 {
			// A UTF-16 file that follows others in one stream has a byte order mark, and NULs that Printable drops.
			do(Printable(strings.TrimPrefix(strings.TrimPrefix(line, "\xff\xfe"), "\xfe\xff")))
		}
		for errors.Is(err, bufio.ErrBufferFull) {
			content, err = buffered.ReadSlice('\n')
			overflow(Printable(string(content)))
		}
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
	}
}

// Printable removes what could control a terminal or reorder the text around it: escape sequences, control characters
// other than tab, and invisible formatting. It reads a byte that is not UTF-8 as Latin-1.
func Printable(s string) string {
	const escape, del, noBreakSpace = 0x1b, 0x7f, 0xa0
	i := 0
	for i < len(s) && (s[i] >= ' ' && s[i] < del || s[i] == '\t') {
		i++
	}
	if i == len(s) {
		return s
	}
	out := append(make([]byte, 0, len(s)), s[:i]...)
	for i < len(s) {
		c, size := utf8.DecodeRuneInString(s[i:])
		if c == utf8.RuneError && size == 1 {
			c = rune(s[i])
		}
		i += size
		switch {
		case c == escape && strings.HasPrefix(s[i:], "["): // a color or a cursor movement, which ends with a letter
			for i++; i < len(s) && s[i] >= ' ' && s[i] < '@'; i++ {
			}
			i++
		case c == noBreakSpace:
			out = append(out, ' ')
		case c < ' ' && c != '\t', c >= del && c < noBreakSpace: // control characters
		case c >= 0x200b && c <= 0x200f: // zero-width characters and direction marks
		case c >= 0x2028 && c <= 0x202e: // line and paragraph separators, direction embeddings and overrides
		case c >= 0x2066 && c <= 0x2069: // direction isolates
		case c == 0xfeff: // the byte order mark
		default:
			out = utf8.AppendRune(out, c)
		}
	}
	return string(out)
}
