package snapshot

import (
	"archive/tar"
	"archive/zip"
	"compress/flate"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
)

// listArchive returns the regular files in an archive. With an error, it returns those that came before it.
func listArchive(file io.ReaderAt, size, limit int64) ([]entry, error) {
	switch typeOf(file) {
	case filetype.Zip:
		return listZip(file, size)
	case filetype.Tar:
		return listTar(func() (io.Reader, error) { return io.NewSectionReader(file, 0, size), nil })
	}

	gunzip := func() (io.Reader, error) {
		content, err := gzip.NewReader(io.NewSectionReader(file, 0, size))
		return &limitedReader{content, tarAllowance * limit}, err
	}
	content, err := gunzip()
	if err != nil {
		return nil, err
	}
	if typeOfStream(content) == filetype.Tar {
		return listTar(gunzip)
	}
	return []entry{{open: gunzip}}, nil
}

// listTar reads a whole tar, which has no table of contents. Opening an entry reads it again from the start.
func listTar(open func() (io.Reader, error)) (entries []entry, err error) {
	stream, err := open()
	if err != nil {
		return nil, err
	}
	files := tar.NewReader(stream)
	for position := range maxEntries + 1 {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return entries, drain(stream)
		} else if err != nil {
			return entries, err
		}
		isRegular := header.Typeflag == tar.TypeReg || header.Typeflag == tar.TypeGNUSparse
		if isRegular && len(header.Name) <= maxPathBytes {
			name := strings.Clone(header.Name) // It can be part of a much larger header.
			entries = append(entries, entry{name, header.Size, kindOf(name, files),
				func() (io.Reader, error) { return openInTar(open, position) }})
		}
	}
	return nil, errTooManyEntries
}

// drain reads a stream to its end, where gzip has its checksum.
func drain(stream io.Reader) error {
	if _, err := io.Copy(io.Discard, stream); !isPadding(err) {
		return err
	}
	return nil
}

func openInTar(open func() (io.Reader, error), position int) (io.Reader, error) {
	stream, err := open()
	files := tar.NewReader(stream)
	for i := 0; i <= position && err == nil; i++ {
		_, err = files.Next()
	}
	return files, err
}

func listZip(file io.ReaderAt, size int64) (entries []entry, err error) {
	const tableBytes, headBytes, encrypted = 8 << 20, 128 << 10, 1
	source := &meteredFile{file, tableBytes}
	archive, err := zip.NewReader(source, size)
	switch {
	case errors.Is(err, zip.ErrFormat):
		return []entry{firstInZip(file, size)}, err
	case err != nil:
		return nil, err
	case len(archive.File) > maxEntries:
		return nil, errTooManyEntries
	}

	for _, f := range archive.File {
		if !f.Mode().IsRegular() || len(f.Name) > maxPathBytes {
			continue
		}
		if f.Flags&encrypted != 0 {
			return nil, errArchive
		}
		source.left = headBytes
		content, err := f.Open()
		if err != nil {
			content = io.NopCloser(strings.NewReader("")) // The error matters only if this file is chosen.
		}
		entries = append(entries, entry{f.Name, int64(min(f.UncompressedSize64, math.MaxInt64)), kindOf(f.Name, content),
			func() (io.Reader, error) { return f.Open() }})
		_ = content.Close() // It was only read.
	}
	source.left = math.MaxInt64
	return entries, nil
}

// meteredFile bounds the work of listing a zip, whose table of contents can be any size and whose entries can overlap.
type meteredFile struct {
	file io.ReaderAt
	left int64
}

func (f *meteredFile) ReadAt(p []byte, offset int64) (int, error) {
	f.left -= int64(len(p))
	if f.left < 0 {
		return 0, errTooManyEntries
	}
	return f.file.ReadAt(p, offset)
}

// firstInZip reads a zip that has lost its table of contents, which is at the end.
func firstInZip(file io.ReaderAt, size int64) entry {
	var header [30]byte
	_, err := file.ReadAt(header[:], 0)
	nameBytes, extraBytes := binary.LittleEndian.Uint16(header[26:]), binary.LittleEndian.Uint16(header[28:])
	start := int64(len(header)) + int64(nameBytes) + int64(extraBytes)
	inflate := func() io.Reader { return flate.NewReader(io.NewSectionReader(file, start, max(size-start, 0))) }
	return entry{kind: kindOf("", inflate()), open: func() (io.Reader, error) { return inflate(), err }}
}
