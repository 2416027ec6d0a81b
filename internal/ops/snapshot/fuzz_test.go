package snapshot_test

import (
	"bytes"
	"encoding/binary"
	"hash/fnv"
	"io"
	"runtime"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
	"github.com/etcdscope/etcdscope/internal/testkit/snapshottest"
)

func fuzzSeed(f *testing.F, freelist bool) []byte {
	return (&builder{PageSize: 512, Freelist: freelist}).Fill("/registry/pods/shop/", 20, 45, 90).Compacted().
		Put("/registry/secrets/shop/web", snapshottest.Object("Secret", "helm", "hunter2")).Fill("large", 1, 1, 1200).
		Put("/json", `{"apiVersion":"v1","metadata":{"managedFields":[{"manager":"m"}]}}`).Delete("large0").
		Set("members", "a1", `{"id":161,"name":"cp-1"}`).Set("alarm", snapshottest.Message(1, 161, 2, 1), "").Bytes(f)
}

// FuzzRead reads any file.
func FuzzRead(f *testing.F) {
	for _, file := range append(compressed(f, fuzzSeed(f, false)), fuzzSeed(f, true), (&builder{PageSize: 512}).Bytes(f)) {
		f.Add(file)
	}
	for _, file := range archives(f, "member/wal/0.wal", wal, "member/snap/db", string(fuzzSeed(f, false))) {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		filetype.IsData(filetype.Head(bytes.NewReader(file)))
		if r, out := bytes.NewReader(file), (bytes.Buffer{}); snapshot.IsArchive(r) {
			_, _ = snapshot.Unpack(&out, r, r.Size(), 1<<20)
			file = out.Bytes()
		}
		exercise(t, file)
	})
}

// FuzzEdits changes bytes in place and repairs the meta page's hash, which gets much further into the reader.
func FuzzEdits(f *testing.F) {
	seeds := map[bool][]byte{false: fuzzSeed(f, false), true: fuzzSeed(f, true)}
	f.Add(true, uint16(0), []byte{0, 59, 0xff})
	f.Add(false, uint16(700), []byte{8, 12, 3})
	f.Fuzz(func(t *testing.T, freelist bool, cut uint16, edits []byte) {
		file := bytes.Clone(seeds[freelist])
		for ; len(edits) >= 3; edits = edits[3:] {
			file[int(binary.BigEndian.Uint16(edits))%len(file)] = edits[2]
		}
		sum := fnv.New64a()
		_, _ = sum.Write(file[16:72])
		binary.LittleEndian.PutUint64(file[72:], sum.Sum64())
		exercise(t, file[:len(file)-int(cut)%len(file)])
	})
}

func exercise(t *testing.T, file []byte) {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	db, err := snapshot.Read(bytes.NewReader(file), int64(len(file)), snapshot.Options{})
	runtime.ReadMemStats(&after)
	if after.TotalAlloc-before.TotalAlloc > uint64(4<<20+50*len(file)) {
		t.Fatalf("%d bytes were allocated for a file of %d", after.TotalAlloc-before.TotalAlloc, len(file))
	}
	if err != nil {
		return
	}
	if s := db.Space; min(s.Current, s.History, s.Overhead, s.Free, s.Unreadable) < 0 ||
		s.Current+s.History+s.Overhead+s.Free+s.Unreadable != s.Database {
		t.Fatalf("the parts do not add up: %+v", s)
	}
	report := advice.For(db)
	report.Rehearsal()
	if report.WriteJSON(io.Discard) != nil || report.Finding.IsZero() {
		t.Fatal("there is no report")
	}
	db.Split("", 10)
	db.Activity(db.MostWritten(3), 10)
	for _, k := range db.Keys {
		for _, v := range db.Versions(k) {
			r, err := db.Value(k, v)
			if err != nil {
				t.Fatalf("revision %d of %q is listed, but: %v", v.Revision, k.Name, err)
			}
			advice.Show(r, true)
		}
	}
}
