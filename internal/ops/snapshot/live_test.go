package snapshot_test

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/testkit/snapshottest"
)

const memberKeys = 1500

// member writes to a database as etcd does, but only when the test says so.
type member struct {
	t        *testing.T
	file     *os.File
	db       *bbolt.DB
	revision int
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func startMember(t *testing.T) *member {
	b := (&builder{PageSize: 1024}).Fill("/app/", memberKeys, memberKeys, 200)
	content := b.Bytes(t)
	file := must(os.Create(filepath.Join(t.TempDir(), "db")))
	must(file.Write(content[:len(content)-32]))
	db := must(bbolt.Open(file.Name(), 0o600, &bbolt.Options{NoSync: true, NoFreelistSync: true}))
	t.Cleanup(func() { _ = errors.Join(db.Close(), file.Close()) })
	return &member{t, file, db, b.Revision}
}

// commit stores some revisions in one transaction.
func (m *member) commit(from, to int) {
	tx := must(m.db.Begin(true))
	var err error
	for revision := from; revision <= to; revision++ {
		key := append(binary.BigEndian.AppendUint64(nil, uint64(revision)), "_\x00\x00\x00\x00\x00\x00\x00\x00"...)
		record := snapshottest.Message(1, "/app/0", 3, revision, 5, strings.Repeat("v", 200))
		err = errors.Join(err, tx.Bucket([]byte("key")).Put(key, []byte(record)))
	}
	if err := errors.Join(err, tx.Commit()); err != nil {
		m.t.Fatal(err)
	}
}

func (m *member) write(commits int) {
	for range commits {
		m.commit(m.revision+1, m.revision+3)
		m.revision += 3
	}
}

// read reads the file, and lets the member work after each step.
func (m *member) read(meanwhile func()) (*snapshot.DB, error) {
	return snapshot.Read(m.file, must(m.file.Stat()).Size(), snapshot.Options{Progress: func(int64) error {
		meanwhile()
		return nil
	}})
}

func TestARunningMemberIsReadAsOfOneCommit(t *testing.T) {
	m := startMember(t)
	for commits := 1; commits <= 6; commits++ {
		want := int64(m.revision)
		db := must(m.read(func() { m.write(commits) }))
		if db.Damage != nil || db.Revision != want || db.Total.LiveKeys != memberKeys || !db.Live {
			t.Errorf("got revision %d with %d keys and %v, want %d", db.Revision, db.Total.LiveKeys, db.Damage, want)
		}
		for _, k := range db.MostWritten(1) {
			versions := db.Versions(k)
			if _, err := db.Value(k, versions[len(versions)-1]); err != nil {
				t.Errorf("the latest value cannot be read afterward: %v", err)
			}
		}
	}
}

func TestACompactionIsNotDamage(t *testing.T) {
	for steps, want := range map[int]error{1: nil, 1000: snapshot.ErrBusy} {
		m, done := startMember(t), 0
		db, err := m.read(func() {
			if done < steps {
				m.commit(2+40*done, 2+40*done+39) // Like a compaction, this frees pages in the middle of the tree.
				m.write(15)
			}
			done++
		})
		if !errors.Is(err, want) || err == nil && db.Damage != nil {
			t.Errorf("a compaction of %d steps: got %v, want %v and no damage", steps, err, want)
		}
	}
}

func TestAFileThatHasGrownIsNotCutOff(t *testing.T) {
	m := startMember(t)
	size := must(m.file.Stat()).Size()
	m.write(30)
	if db := must(snapshot.Read(m.file, size, snapshot.Options{})); db.Damage != nil {
		t.Errorf("got %v", db.Damage)
	}
}

func TestWritesDoNotHideDamage(t *testing.T) {
	m := startMember(t)
	page := bytes.Index(must(os.ReadFile(m.file.Name())), []byte("/app/700")) / 1024
	must(m.file.WriteAt(make([]byte, 1024), int64(page*1024)))
	db := must(m.read(func() { m.write(3) }))
	if got := fmt.Sprint(advice.For(db).Finding, db.Damage); !strings.Contains(got, "running member's") ||
		!strings.Contains(got, fmt.Sprint("Page ", page, " has been overwritten")) {
		t.Errorf("got %s", got)
	}
}

// A copy has the meta pages of one commit, and other pages as later commits have reused them.
func TestATornCopySaysSoAndKeepsItsKeys(t *testing.T) {
	m := startMember(t)
	tx := must(m.db.Begin(false))
	root, keysRoot := int(tx.Cursor().Bucket().Root()), int(tx.Bucket([]byte("key")).Root())
	if err := tx.Rollback(); err != nil {
		t.Fatal(err)
	}
	whole := must(os.ReadFile(m.file.Name()))
	lastLeaf := bytes.Index(whole, []byte("/app/1499")) / 1024

	for reused, content := range map[int]int{root: keysRoot, keysRoot: lastLeaf} {
		const idBytes = 8
		copied := bytes.Clone(whole)
		copy(copied[reused*1024+idBytes:], whole[content*1024:][idBytes:1024])
		db := snapshottest.Read(t, copied)
		if !strings.Contains(advice.For(db).Finding.String(), "copied while") || db.Total.LiveKeys < memberKeys-5 {
			t.Errorf("page %d: got %d keys and %v", reused, db.Total.LiveKeys, db.Damage)
		}
	}
}
