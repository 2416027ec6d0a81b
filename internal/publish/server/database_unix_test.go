//go:build unix

package server

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheDatabaseIsPrivateInAnOpenDirectory(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "runs.db")
	for _, state := range []string{"new", "readable by all"} {
		db, err := openDatabase(t.Context(), file, false)
		if err != nil {
			t.Fatal(err)
		}
		names, _ := filepath.Glob(filepath.Join(dir, "*"))
		if len(names) != len(sidecars)+1 {
			t.Errorf("%s: want the database, its -wal, its -shm and its lock, got %v", state, names)
		}
		for _, name := range names {
			if info, err := os.Stat(name); err != nil || info.Mode().Perm() != 0o600 {
				t.Errorf("%s: %s has mode %v: %v", state, name, info.Mode(), err)
			}
		}

		if err := db.Close(); err != nil {
			t.Fatal(err)
		}
		if err := os.Chmod(file, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
