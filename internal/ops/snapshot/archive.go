package snapshot

import (
	"archive/tar"
	"archive/zip"
	"cmp"
	"compress/flate"
	"compress/gzip"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
)

// The limits on an archive, apart from the size of its database.
const (
	maxEntries   = 10_000
	maxPathBytes = 4096
	tarAllowance = 4 // how many times the limit on the database a compressed tar may unpack to
)

var (
	errTooManyEntries = msg.Errorf("the archive has over 10,000 files. Unpack it, and open `member/snap/db`")
	errNoDatabase     = msg.Errorf("the archive has neither a snapshot nor `member/snap/db`. If they are in another " +
		"archive inside it, unpack that first")
)

// Archive says where an unpacked database came from.
type Archive struct {
	Path   string // of the database in a tar or a zip. It is untrusted, and only for display.
	Others int    // how many more databases of the same kind there are
	Broken bool   // the archive is cut off or damaged
}

// entry is a file in an archive.
type entry struct {
	path string
	size int64
	kind entryKind
	open func() (io.Reader, error)
}

// entryKind ranks files by how likely each is the one that the user means.
type entryKind int

const (
	otherFile entryKind = iota
	namedLikeDatabase
	boltFile
	memberFile
)

func kindOf(name string, content io.Reader) entryKind {
	name = "/" + strings.ReplaceAll(name, `\`, "/") // PowerShell writes backslashes.
	switch {
	case strings.HasSuffix(name, "/snap/db"):
		return memberFile
	case typeOfStream(content) == filetype.Bolt:
		return boltFile
	case path.Base(name) == "db", path.Ext(name) == ".db":
		return namedLikeDatabase
	}
	return otherFile
}

func typeOfStream(content io.Reader) filetype.Type {
	head, _ := io.ReadAll(io.LimitReader(content, sector)) // An error comes up again if the file is unpacked.
	return filetype.Of(head)
}

// IsArchive reports whether a file needs Unpack.
func IsArchive(file io.ReaderAt) bool {
	t := typeOf(file)
	return t == filetype.Gzip || t == filetype.Zip || t == filetype.Tar
}

// Unpack writes the database in a gzip, tar, tar.gz or zip file, and fails with ErrTooLarge above a limit. It prefers
// member/snap/db to other databases, and then the largest. If the archive breaks off, it writes what there is.
func Unpack(to io.Writer, file io.ReaderAt, size, limit int64) (*Archive, error) {
	entries, err := listArchive(file, size, limit)
	if err != nil && !isBroken(err) {
		return nil, err
	}
	chosen, others := choose(entries)
	switch {
	case err != nil && (chosen == nil || chosen.kind == otherFile):
		return nil, errArchive
	case chosen == nil:
		return nil, errNoDatabase
	case chosen.size > limit:
		return nil, ErrTooLarge
	}
	archive := &Archive{Path: chosen.path, Others: others, Broken: err != nil}

	var written int64
	content, err := chosen.open()
	if err == nil {
		written, err = io.Copy(to, &limitedReader{content, limit})
	}
	switch {
	case !isBroken(err):
		return archive, err
	case written == 0:
		return nil, errArchive
	}
	archive.Broken = archive.Broken || !isPadding(err)
	return archive, nil
}

// choose returns the database among some files, or nil. A lone file is taken whatever it is, so that Read can name it.
func choose(entries []entry) (chosen *entry, others int) {
	if len(entries) == 0 {
		return nil, 0
	}
	best := slices.MaxFunc(entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.size, b.size))
	})
	if best.kind == otherFile && (len(entries) > 1 || path.Ext(best.path) == ".wal") {
		return nil, 0
	}
	alike := slices.DeleteFunc(entries, func(e entry) bool { return e.kind != best.kind })
	return &best, len(alike) - 1
}

func isBroken(err error) bool {
	var corrupt flate.CorruptInputError
	known := []error{io.EOF, io.ErrUnexpectedEOF, gzip.ErrChecksum, gzip.ErrHeader, zip.ErrChecksum, zip.ErrFormat,
		zip.ErrAlgorithm, tar.ErrHeader, tar.ErrFieldTooLong}
	return errors.As(err, &corrupt) || slices.ContainsFunc(known, func(e error) bool { return errors.Is(err, e) })
}

// isPadding reports whether an error is about bytes after a gzip file's content, which gunzip ignores too.
func isPadding(err error) bool { return errors.Is(err, gzip.ErrHeader) }

// limitedReader fails with ErrTooLarge where io.LimitedReader would just end.
type limitedReader struct {
	content io.Reader
	left    int64
}

func (r *limitedReader) Read(p []byte) (int, error) {
	n, err := r.content.Read(p)
	r.left -= int64(n)
	if r.left < 0 {
		return 0, ErrTooLarge
	}
	return n, err
}
