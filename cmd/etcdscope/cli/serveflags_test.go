package cli

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
)

func TestWhereTheDatabaseGoes(t *testing.T) {
	dir := t.TempDir()
	if err := errors.Join(os.Mkdir(filepath.Join(dir, "folder.db"), 0o700),
		os.WriteFile(filepath.Join(dir, "file"), nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	for data, want := range map[string]string{
		"file":      "file",
		"folder.db": "folder.db/etcdscope.db",
		"new.db":    "new.db",
		"new":       "new/etcdscope.db",
	} {
		if got, err := databaseFile(filepath.Join(dir, data)); got != filepath.Join(dir, want) || err != nil {
			t.Errorf("--data %s leads to %s and %v, want %s", data, got, err, want)
		}
	}
}
