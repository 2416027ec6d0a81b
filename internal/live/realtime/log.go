package realtime

import (
	"bufio"
	"bytes"
	"fmt"
	"io"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
)

// Log is the recording of a cluster, in a file, in memory for the page, or both. A nil Log records nothing.
type Log struct {
	limit int
	size  int
	file  *bufio.Writer // keeps its first error
	keeps bool
	text  []byte // if it keeps it
	end   *recording.End
}

// NewLog returns a log of at most limit bytes. File may be nil. If keep is set, Cluster.Feed can read it.
func NewLog(file io.Writer, keep bool, limit int) *Log {
	l := &Log{limit: limit, keeps: keep}
	if file != nil {
		l.file = bufio.NewWriter(file)
	}
	return l
}

// Close returns the last line, and the first error in writing the file. The cluster must have stopped.
func (l *Log) Close() (recording.End, error) {
	if l.file == nil {
		return *l.end, nil
	}
	return *l.end, l.file.Flush()
}

// Text returns a log that is kept. The cluster must have stopped.
func (l *Log) Text() []byte { return l.text }

func (l *Log) isOpen() bool { return l != nil && l.end == nil }

func (l *Log) begin(cfg config.Config) {
	if l != nil {
		l.write(recording.Header(cfg))
	}
}

func (l *Log) hasRoomFor(line string) bool {
	const reserve = 100 // for the last line
	return l.size+len(line)+reserve <= l.limit
}

func (l *Log) write(text string) {
	l.size += len(text)
	if l.file != nil {
		_, _ = l.file.WriteString(text)
	}
	if l.keeps {
		l.text = append(l.text, text...)
	}
}

// flush writes out what is buffered, so that little is lost if the process is killed.
func (l *Log) flush() {
	if l != nil && l.file != nil {
		_ = l.file.Flush() // Close reports the error.
	}
}

// endLog writes the last line, unless the log has one.
func (c *Cluster) endLog(full bool) {
	l := c.log
	if !l.isOpen() {
		return
	}
	c.world.Advance(c.world.Now(), 1<<30) // A replay takes the whole of its last instant.
	end := recording.EndOf(c.world)
	end.Full = full
	l.write(end.Line())
	l.end = &end

	if full {
		c.notify(end.At, fmt.Sprintf("The recording has reached its limit of %s or %v, and ends here. The cluster goes on.",
			config.Size(int64(l.limit)), script.TimeMax))
	}
}

// feedMax is about how much one call of Feed returns.
const feedMax = 1 << 20

// Feed returns the whole lines of the log that follow an offset, and the offset after them. If there is nothing more,
// it adds a line with the cluster's time. The log must be one that is kept.
func (c *Cluster) Feed(offset int) (text []byte, next int, err error) {
	l := c.log
	var all []byte
	var now string
	look := func(w *world.World) {
		all = l.text[:len(l.text):len(l.text)]
		if l.isOpen() {
			now = recording.NowLine(max(w.Now()-1, 0)) // Later commands may still have the present time.
		}
	}
	c.InspectLast(look)
	if offset < 0 || offset > len(all) {
		return nil, 0, fmt.Errorf("the recording has no offset %d", offset)
	}

	text = all[offset:]
	if len(text) > feedMax {
		text = text[:feedMax+bytes.IndexByte(text[feedMax:], '\n')+1]
		return text, offset + len(text), nil
	}
	return append(text, now...), len(all), nil
}
