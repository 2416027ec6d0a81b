// Package textfile reads scripts, lessons and traces however an editor has saved them.
//
// The result has no byte order mark, is UTF-8 if the file was UTF-16, and ends its lines with \n where the file had
// \r\n or \r. Other bytes pass through, so that a parser can point at one that is not UTF-8.
package textfile

import (
	"bufio"
	"errors"
	"io"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Errors for files that cannot be read as text.
var (
	ErrUTF32  = msg.Errorf("the file is encoded as UTF-32. Save it as UTF-8")
	ErrBinary = msg.Errorf("the file is an archive or a formatted document. Save it as plain text")
)

// NewReader returns a reader of the text in a file. It reads only as far as it is asked to.
func NewReader(file io.Reader) (io.Reader, error) {
	buffered := bufio.NewReader(file)
	peeked, err := buffered.Peek(5)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	start := string(peeked)
	begins := func(prefix string) bool { return strings.HasPrefix(start, prefix) }
	isASCII := func(i int) bool { return start[i] > 0 && start[i] < 0x80 }
	var text io.Reader = buffered
	switch long := len(start) >= 4; {
	case begins("\xff\xfe\x00\x00"), begins("\x00\x00\xfe\xff"), long && isASCII(0) && start[1:4] == "\x00\x00\x00":
		return nil, ErrUTF32
	case begins("PK\x03\x04"), begins("\x1f\x8b"), begins(`{\rtf`), begins("%PDF-"):
		return nil, ErrBinary
	case begins("\xff\xfe"), long && isASCII(0) && start[1] == 0:
		text = transform.NewReader(buffered, unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewDecoder())
	case begins("\xfe\xff"), long && start[0] == 0 && isASCII(1):
		text = transform.NewReader(buffered, unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewDecoder())
	case begins("\ufeff"):
		_, err = buffered.Discard(len("\ufeff"))
		return &lineEnds{text: text}, err
	}
	return &lineEnds{text: text}, nil
}

// lineEnds turns \r\n and \r into \n.
type lineEnds struct {
	text    io.Reader
	afterCR bool
}

func (l *lineEnds) Read(p []byte) (int, error) {
	n, err := l.text.Read(p)
	kept := p[:0]
	for _, b := range p[:n] {
		switch {
		case b == '\r':
			kept = append(kept, '\n')
		case b != '\n' || !l.afterCR:
			kept = append(kept, b)
		}
		l.afterCR = b == '\r'
	}
	return len(kept), err
}

// Read returns the text in a file. It stops with an error as soon as the text is longer than limit bytes.
func Read(file io.Reader, limit int) (string, error) {
	r, err := NewReader(file)
	if err != nil {
		return "", err
	}
	text, err := io.ReadAll(io.LimitReader(r, int64(limit)+1))
	if len(text) > limit {
		return "", msg.Errorf("the file is larger than the limit of %d bytes", limit)
	}
	return string(text), err
}

// Decode returns the text in the contents of a file.
func Decode(contents string) (string, error) {
	return Read(strings.NewReader(contents), 2*len(contents)+4) // as UTF-8, UTF-16 grows by half at most
}
