package snapshot_test

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
	"github.com/etcdscope/etcdscope/internal/testkit/snapshottest"
)

type builder = snapshottest.Builder

func TestHistory(t *testing.T) {
	for _, others := range []int{0, 2000} { // With no other keys, the bucket is stored inside its parent.
		b := (&builder{PageSize: 2048}).Put("/image", "v1").Fill("/other/", others, others, 100).Delete("/image")
		b.Revision += 5_000_000_000 // after several restores with --bump-revision
		db := snapshottest.Read(t, b.Compacted().Put("/image", "v2").Bytes(t))
		found, _ := db.Search("IMAGE", 5)
		var got []string
		for _, v := range db.Versions(found[0]) {
			r, err := db.Value(found[0], v)
			got = append(got, fmt.Sprint(r.Revision, " ", string(r.Value), r.Deleted, err))
		}
		want := []string{"2 v1false <nil>", fmt.Sprint(others+3, " true <nil>"), fmt.Sprint(b.Revision, " v2false <nil>")}
		if !slices.Equal(got, want) || db.Damage != nil || db.Total.LiveKeys != int64(others+1) {
			t.Errorf("got %q and %+v with damage %v, want %q", got, db.Total, db.Damage, want)
		}
	}
}

func TestDamage(t *testing.T) {
	const page, keys = 4096, 300
	good := (&builder{}).Fill("/app/", keys, keys, 1000).Bytes(t)
	record := bytes.Index(good, []byte("/app/150"))
	leaf, branch := record/page*page, 0
	for at := 0; at+page < len(good); at += page {
		if good[at+8] == 1 {
			branch = at
		}
	}
	with := func(at int, patch []byte) []byte {
		file := bytes.Clone(good)
		copy(file[at:], patch)
		return file
	}
	for name, c := range map[string]struct {
		file []byte
		says string
		keys int64
	}{
		"a changed value":   {with(record+100, []byte("w")), "checksum does not match", keys},
		"half of the file":  {good[:leaf], "cut off: the last", 150},
		"half a checksum":   {good[:len(good)-9], "middle of its checksum", keys},
		"an appended line":  {append(bytes.Clone(good), "done\n"...), "stray bytes", keys},
		"one meta page":     {with(40, []byte("x")), "Meta page 0", keys},
		"both meta pages":   {with(0, make([]byte, 2*page)), "Both meta pages", keys},
		"a zeroed leaf":     {with(leaf, make([]byte, page)), "with zeros", keys - 3},
		"a zeroed branch":   {with(branch, make([]byte, page)), "with zeros", keys},
		"a huge overflow":   {with(leaf+15, []byte{0x7f}), "damaged header", keys - 3},
		"a huge value":      {with(leaf+31, []byte{0x7f}), "damaged entry", keys - 3},
		"a broken record":   {with(record-2, []byte{0xff}), "damaged entry", keys - 1},
		"a wrong revision":  {with(record-15, []byte{1}), "out of order", keys - 3},
		"a lower count":     {with(leaf+10, []byte{2}), "damaged entry", keys - 3},
		"an emptied leaf":   {with(leaf+10, []byte{0}), "damaged entry", keys - 3},
		"a wrong overflow":  {with(leaf+12, []byte{20}), "damaged header", keys - 3},
		"lost revisions":    {(&builder{Revision: 5}).Put("/a", "").Bytes(t), "4 revisions are missing", 1},
		"a cycle":           {with(branch+24, good[branch:branch+8]), "used twice", keys - 3},
		"a pointer outside": {with(branch+27, []byte{1}), "cannot be part of it", keys - 3},
	} {
		db := snapshottest.Read(t, c.file)
		if !strings.Contains(fmt.Sprint(db.Damage), c.says) || db.Total.LiveKeys != c.keys {
			t.Errorf("%s: got %d keys and %v, want %d and %q", name, db.Total.LiveKeys, db.Damage, c.keys, c.says)
		}
		if c.keys < keys && (!db.Incomplete || db.Space.Compacted != 0 || db.Space.Free != 0) {
			t.Errorf("%s: the sizes are given as if they were complete: %+v", name, db.Space)
		}
	}
	memberFile := append(bytes.Clone(good[:len(good)-32]), make([]byte, 16*page)...)
	if db := snapshottest.Read(t, memberFile); db.Damage != nil || db.Checksum != snapshot.Absent {
		t.Errorf("a member's preallocated file has %v, and its checksum is %s", db.Damage, db.Checksum)
	}
}

func TestOtherFiles(t *testing.T) {
	for file, want := range map[string]string{
		"":                        "it is empty",
		"Error: context deadline": "not an etcd snapshot",
		"SQLite format 3\x00":     "SQLite",
		"\x04\x00\x00\x00\x00\x00\x00\x84\x08\x04\x10\x00":                      "WAL",
		"\x08\xa1\xb2\xc3\x04\x12\x05":                                          ".snap",
		strings.Repeat("\x00", 257) + "ustar":                                   "archive",
		string((&builder{}).Bytes(t)[:40]):                                      "cut off",
		strings.ReplaceAll(string((&builder{}).Bytes(t)), "key\x00", "v1x\x00"): "not etcd's",
	} {
		_, err := snapshot.Read(strings.NewReader(file), int64(len(file)), snapshot.Options{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	if _, err := snapshot.Read(nil, snapshot.MaxBytes+1, snapshot.Options{}); !errors.Is(err, snapshot.ErrTooLarge) {
		t.Errorf("a file over the limit: %v", err)
	}
}

func compressed(t testing.TB, content []byte) [][]byte {
	var gzipped, zipped bytes.Buffer
	g, z := gzip.NewWriter(&gzipped), zip.NewWriter(&zipped)
	g.Name = "backup.db"
	entry, _ := z.Create("on-demand-1")
	_, err := io.MultiWriter(g, entry).Write(content)
	if err := errors.Join(err, g.Close(), z.Close()); err != nil {
		t.Fatal(err)
	}
	return [][]byte{gzipped.Bytes(), zipped.Bytes()}
}

func TestCompressed(t *testing.T) {
	content := (&builder{}).Fill("/app/", 900, 900, 1000).Bytes(t)
	for i, file := range compressed(t, content) {
		if !filetype.IsData(filetype.Head(bytes.NewReader(file))) || filetype.IsData(compressed(t, []byte("a log"))[i]) {
			t.Errorf("archive %d: its content is not recognized", i)
		}
		for _, size := range []int{len(file), len(file) / 2} {
			var out bytes.Buffer
			archive, err := snapshot.Unpack(&out, bytes.NewReader(file[:size]), int64(size), snapshot.MaxBytes)
			if whole := size == len(file); err != nil || archive.Broken == whole || out.Len() < len(content)/4 ||
				!bytes.HasPrefix(content, out.Bytes()) || whole && out.Len() != len(content) {
				t.Errorf("%d bytes of archive %d: got %d bytes, %+v and %v", size, i, out.Len(), archive, err)
			}
		}
		padded := bytes.NewReader(append(bytes.Clone(file), make([]byte, 512)...))
		if archive, err := snapshot.Unpack(io.Discard, padded, padded.Size(), 1<<30); err != nil || archive.Broken {
			t.Errorf("archive %d with padding: %+v, %v", i, archive, err)
		}
		_, err := snapshot.Unpack(io.Discard, bytes.NewReader(file), int64(len(file)), 1000)
		if !errors.Is(err, snapshot.ErrTooLarge) {
			t.Errorf("archive %d over the limit: %v", i, err)
		}
	}
}

func TestSplit(t *testing.T) {
	kubernetes := (&builder{}).Fill("/registry/pods/shop/web-", 2, 2, 900).Put("compact_rev_key", "7").
		Fill("/registry/example.com/widgets/shop/w", 1, 1, 500).Fill("/registry/services/specs/shop/web", 1, 1, 300)
	users := &builder{}
	for i := range 60_000 {
		users.Put(fmt.Sprintf("/users/%05d/name", i), "")
	}
	for _, c := range []struct {
		b            *builder
		prefix, want string
	}{
		{kubernetes, "", "/registry/pods/ 1800, /registry/example.com/widgets/ 500, /registry/services/specs/ 300"},
		{kubernetes, "/registry/pods/", "/registry/pods/shop/web-0 900, /registry/pods/shop/web-1 900"},
		{(&builder{}).Fill("user:", 3, 3, 50).Fill("lock:", 1, 2, 50), "", "user: 150, lock: 100"},
		{(&builder{}).Put("/prod/namespaces/kube-system", "").Fill("/prod/example.com/widgets/w", 1, 1, 500), "",
			"/prod/example.com/widgets/ 500, /prod/namespaces/ 0"},
		{(&builder{}).Fill("/app/job-", 300, 300, 50).Fill("/app/user", 200, 200, 50).Put("/app/config", "on"), "",
			"/app/job- 15000, /app/user 10000, /app/config 2"},
		{users, "", "/users/0 170000, /users/1 170000, /users/2 170000"},
	} {
		_, groups := snapshottest.Read(t, c.b.Bytes(t)).Split(c.prefix, 3)
		var got []string
		for _, g := range groups {
			got = append(got, fmt.Sprint(g.Prefix, " ", g.Stored))
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("got %q, want %s", got, c.want)
		}
	}
}
