package snapshot

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"io"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
)

// The limits. Together they keep the index within what a browser gives to WebAssembly.
const (
	MaxBytes     = 32 << 30
	maxKeys      = 10_000_000
	maxRevisions = 100_000_000
	maxNameBytes = 1 << 30
)

// ErrTooLarge means that a file is over one of the limits.
var ErrTooLarge = msg.Errorf("it is over the limit of 32 GiB, 10 million keys, 1 GiB of key names or 100 million " +
	"revisions. To check it, restore it on a test machine")

var errNotEtcd = msg.Errorf("it is a bbolt database, but not etcd's. Programs such as containerd use the same format")

var (
	errEmpty   = msg.Errorf("it is empty. If it should be a backup, that backup has failed")
	errNoData  = msg.Errorf("it starts like a snapshot, but is cut off or damaged before any data. Use another backup")
	errArchive = msg.Errorf("the archive is damaged, encrypted or of an unusual kind. Try to unpack it yourself")
)

// IsDamage reports whether an error means that a file is too damaged to read, and not that it is of another kind.
func IsDamage(err error) bool {
	return errors.Is(err, errEmpty) || errors.Is(err, errNoData) || errors.Is(err, errArchive)
}

func typeOf(file io.ReaderAt) filetype.Type { return filetype.Of(filetype.Head(file)) }

// notADatabase says what a file is instead.
func notADatabase(t filetype.Type, size int64) error {
	switch t {
	case filetype.Bolt:
		return errNoData
	case filetype.BigEndianBolt:
		return msg.Errorf("it is a database from a big-endian machine such as IBM Z, which is not supported")
	case filetype.WAL:
		return msg.Errorf("it is a WAL file with etcd's recent Raft log, not a backup. The keys are in `member/snap/db`")
	case filetype.RaftSnapshot:
		return msg.Errorf("it is a `.snap` file, which holds Raft's metadata and no v3 keys. Open the file `db` beside it")
	case filetype.SQLite:
		return msg.Errorf("it is a SQLite database, which k3s uses in place of etcd by default. Open it with `sqlite3`")
	case filetype.Gzip, filetype.Zip, filetype.Tar, filetype.OtherArchive:
		return msg.Errorf("it is an archive. Unpack it, and open the snapshot inside")
	}
	if size == 0 {
		return errEmpty
	}
	return msg.Errorf("it is not an etcd snapshot, or it is encrypted. To make one, run `etcdctl snapshot save backup.db`")
}

// Checksum is the state of the SHA-256 that `etcdctl snapshot save` appends to a snapshot.
type Checksum string

// The states.
const (
	Absent    Checksum = "absent" // as in a copy of member/snap/db
	Unchecked Checksum = "unchecked"
	Matches   Checksum = "ok"
	Differs   Checksum = "mismatch"
)

// sector divides the size of every database, which is how etcd tells whether a checksum follows.
const sector = 512

// HasChecksum reports whether a file of some size ends with a checksum.
func HasChecksum(size int64) bool { return size%sector == sha256.Size }

// Verify computes a file's checksum. That takes longer than Read, so callers run the two side by side and pass the
// result to SetChecksum.
func Verify(file io.ReaderAt, size int64) (Checksum, error) {
	if !HasChecksum(size) {
		return Absent, nil
	}
	hash, stored := sha256.New(), make([]byte, sha256.Size)
	const bufferBytes = 256 << 10
	content := io.NewSectionReader(file, 0, size-sha256.Size)
	if _, err := io.CopyBuffer(hash, content, make([]byte, bufferBytes)); err != nil {
		return Unchecked, err
	}
	if n, err := file.ReadAt(stored, size-sha256.Size); n < len(stored) {
		return Unchecked, err
	}
	if !bytes.Equal(hash.Sum(nil), stored) {
		return Differs, nil
	}
	return Matches, nil
}

// SetChecksum records the result of checking the checksum.
func (db *DB) SetChecksum(c Checksum) {
	if db.Checksum != Unchecked {
		return
	}
	db.Checksum = c
	if c == Differs {
		db.Damage = append(db.Damage, msg.New("The checksum does not match, so the file has changed since it was saved."))
	}
}
