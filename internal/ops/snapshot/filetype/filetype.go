// Package filetype recognizes a snapshot, and the files that people mistake for one. It is separate from the reader so
// that the simulator page can hand a file over without containing the reader.
package filetype

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"io"
	"strings"
)

// HeadBytes is how much of a file the functions of this package want to see.
const HeadBytes = 4096

// Head returns the start of a file, as far as it can be read.
func Head(file io.ReaderAt) []byte {
	head := make([]byte, HeadBytes)
	n, _ := file.ReadAt(head, 0)
	return head[:n]
}

// Type is a kind of file.
type Type int

// The types.
const (
	Unknown Type = iota
	Bolt
	BigEndianBolt
	WAL
	RaftSnapshot
	SQLite
	Gzip
	Zip
	Tar
	OtherArchive
)

// Of returns the type of a file that starts with head.
func Of(head []byte) Type {
	const boltMagicAt, tarMagicAt = 16, 257
	at := func(offset int, mark string) bool {
		return len(head) > offset && bytes.HasPrefix(head[offset:], []byte(mark))
	}
	switch {
	case at(boltMagicAt, "\xed\xda\x0c\xed"):
		return Bolt
	case at(boltMagicAt, "\xed\x0c\xda\xed"):
		return BigEndianBolt
	case at(0, "SQLite format 3\x00"), at(0, "\x37\x7f\x06\x82"), at(0, "\x37\x7f\x06\x83"):
		return SQLite
	case at(0, "\x1f\x8b\x08"):
		return Gzip
	case at(0, "PK\x03\x04"):
		return Zip
	case at(tarMagicAt, "ustar"):
		return Tar
	case at(0, "\x28\xb5\x2f\xfd"), at(0, "\xfd7zXZ\x00"), at(0, "BZh") && at(4, "1AY&SY"):
		return OtherArchive
	case at(1, "\x00\x00\x00\x00\x00\x00") && at(8, "\x08\x04"): // a short record with a checksum
		return WAL
	case at(0, "\x08"): // a checksum, followed by the snapshot
		if _, n := binary.Uvarint(head[1:]); n > 0 && n <= binary.MaxVarintLen32 && at(1+n, "\x12") {
			return RaftSnapshot
		}
	}
	return Unknown
}

// IsData reports whether a file is a snapshot or another of a cluster's data files, or an archive that starts with one
// or with a data directory.
func IsData(head []byte) bool {
	content := unpacked(head)
	t := Of(content)
	if t == Tar {
		return namesMember(content) || hasBoltBlock(content)
	}
	return t >= Bolt && t <= SQLite || Of(head) == Zip && namesMember(head)
}

// IsForInspector reports whether a file that was dropped elsewhere belongs in the snapshot inspector. Its name counts
// too, because its start may be damaged.
func IsForInspector(name string, head []byte) bool {
	return strings.HasSuffix(name, ".db") || IsData(head)
}

func namesMember(headers []byte) bool {
	return bytes.Contains(headers, []byte("member/\x00")) || bytes.Contains(headers, []byte("member/snap")) ||
		bytes.Contains(headers, []byte("member/wal"))
}

func hasBoltBlock(tar []byte) bool {
	const block = 512
	for at := block; at < len(tar); at += block {
		if Of(tar[at:]) == Bolt {
			return true
		}
	}
	return false
}

// unpacked returns the start of a gzip file's content, or of the first file in a zip. The standard library's zip
// reader would need the end of the archive.
func unpacked(head []byte) []byte {
	const gzipHeader, zipHeader, hasExtra, hasName, hasComment = 10, 30, 4, 8, 16
	const gzipFlagsAt, zipMethodAt, zipNameSizeAt, zipExtraSizeAt = 3, 8, 26, 28
	number := func(at int) int { return int(binary.LittleEndian.Uint16(head[at:])) }
	var packed []byte
	switch t := Of(head); {
	case len(head) < zipHeader:
		return head
	case t == Gzip:
		packed = head[gzipHeader:]
		if head[gzipFlagsAt]&hasExtra != 0 {
			packed = packed[min(2+number(gzipHeader), len(packed)):]
		}
		for _, field := range []byte{hasName, hasComment} {
			if head[gzipFlagsAt]&field != 0 {
				_, packed, _ = bytes.Cut(packed, []byte{0})
			}
		}
	case t == Zip:
		packed = head[min(zipHeader+number(zipNameSizeAt)+number(zipExtraSizeAt), len(head)):]
		if number(zipMethodAt) == 0 { // It is stored as it is.
			return unpacked(packed) // After a directory, that is the next entry.
		}
	default:
		return head
	}
	content, _ := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), HeadBytes)) // It is cut off.
	return content
}
