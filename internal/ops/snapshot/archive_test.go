package snapshot_test

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
)

const wal = "\x04\x00\x00\x00\x00\x00\x00\x84\x08\x04\x10\x00"

// archives packs files, given as names and contents in turn, in each format.
func archives(t testing.TB, files ...string) map[string][]byte {
	var tarred, zipped bytes.Buffer
	tw, zw := tar.NewWriter(&tarred), zip.NewWriter(&zipped)
	for file := range slices.Chunk(files, 2) {
		tarErr := tw.WriteHeader(&tar.Header{Name: file[0], Size: int64(len(file[1]))})
		entry, zipErr := zw.CreateHeader(&zip.FileHeader{Name: file[0]})
		_, err := io.WriteString(io.MultiWriter(tw, entry), file[1])
		if err := errors.Join(tarErr, zipErr, err); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(tw.Close(), zw.Close()); err != nil {
		t.Fatal(err)
	}
	return map[string][]byte{"tar": tarred.Bytes(), "tar.gz": compressed(t, tarred.Bytes())[0], "zip": zipped.Bytes()}
}

func unpack(file []byte, limit int64) (string, *snapshot.Archive, error) {
	var out strings.Builder
	archive, err := snapshot.Unpack(&out, bytes.NewReader(file), int64(len(file)), limit)
	return out.String(), archive, err
}

func TestTheDatabaseIsFoundInAnArchive(t *testing.T) {
	small, large := string((&builder{}).Bytes(t)), string((&builder{Free: 50_000}).Bytes(t))
	log := wal + strings.Repeat("\x00", 200_000)
	for want, files := range map[snapshot.Archive][]string{
		{Path: "etcd/member/snap/db"}: {"etcd/", "", "etcd/member/wal/0.wal", log, "etcd/member/snap/1.snap.db", large,
			"etcd/member/snap/db", small},
		{Path: "b/member/snap/db", Others: 1}: {"a/member/snap/db", small, "b/member/snap/db", large},
		{Path: `member\snap\db`}:              {"db.tmp", large, `member\snap\db`, small},
		{Path: "../../daily"}:                 {"../../daily", small, "pki.bundle", log},
	} {
		for format, file := range archives(t, files...) {
			got, archive, err := unpack(file, 1<<20)
			if err != nil || *archive != want || got != files[slices.Index(files, want.Path)+1] {
				t.Errorf("%s: got %d bytes, %+v and %v, want %+v", format, len(got), archive, err, want)
			}
			if !filetype.IsData(filetype.Head(bytes.NewReader(file))) {
				t.Errorf("a %s with %s is not handed to the inspector", format, want.Path)
			}
		}
	}
}

func TestArchivesThatAreRefused(t *testing.T) {
	for _, c := range []struct {
		files []string
		limit int64
		want  string
	}{
		{[]string{"member/wal/0.wal", wal}, 1 << 20, "neither a snapshot"},
		{[]string{"a.log", "text", "b.log", "text"}, 1 << 20, "neither a snapshot"},
		{[]string{"member/snap/db", strings.Repeat("x", 5001)}, 5000, "over the limit"},
		{slices.Repeat([]string{"a", ""}, 10_001), 1 << 30, "over 10,000 files"},
	} {
		for format, file := range archives(t, c.files...) {
			if got, _, err := unpack(file, c.limit); got != "" || !strings.Contains(fmt.Sprint(err), c.want) {
				t.Errorf("%s: got %d bytes and %v, want %q", format, len(got), err, c.want)
			}
		}
	}
	bomb := archives(t, "filler", strings.Repeat("x", 20_000), "member/snap/db", "x")["tar.gz"]
	if _, _, err := unpack(bomb, 5000); !errors.Is(err, snapshot.ErrTooLarge) {
		t.Errorf("a tar that unpacks to over four times the limit: %v", err)
	}
}

func TestABrokenArchiveIsDamage(t *testing.T) {
	all := archives(t, "member/wal/0.wal", wal, "member/snap/db", string((&builder{}).Bytes(t)))
	wrongSum := bytes.Clone(all["tar.gz"])
	wrongSum[len(wrongSum)-6]++
	for i, file := range [][]byte{wrongSum, all["tar"][:1100], all["tar"][:9000], all["zip"][:9000]} {
		if _, archive, err := unpack(file, 1<<20); !snapshot.IsDamage(err) && (err != nil || !archive.Broken) {
			t.Errorf("file %d: got %+v and %v", i, archive, err)
		}
	}
}

func TestFindDatabase(t *testing.T) {
	for files, want := range map[string]string{
		"member/snap/db old/member/snap/db": "member/snap/db",
		"snap/db wal/0.wal":                 "snap/db",
		"db/member/snap/db":                 "db/member/snap/db",
		"a/member/snap/db b/member/snap/db": "it has several",
		"member/wal/0.wal":                  "it has no",
	} {
		dir := fstest.MapFS{}
		for name := range strings.FieldsSeq(files) {
			dir[name] = &fstest.MapFile{}
		}
		if got, err := snapshot.FindDatabase(dir); !strings.HasPrefix(fmt.Sprint(got, err), want) {
			t.Errorf("%s: got %q and %v", files, got, err)
		}
	}
}
