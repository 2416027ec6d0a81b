package server

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// sidecars are the suffixes of the files that make up a SQLite database in WAL mode.
var sidecars = []string{"", "-wal", "-shm"}

// Backup writes a consistent copy of a database to a new file. It is safe while a server is using the database.
func Backup(ctx context.Context, file, target string) error {
	if _, err := os.Stat(file); err != nil {
		return fmt.Errorf("there is no database to back up: %w", err)
	}
	if _, err := os.Lstat(target); err == nil {
		return fmt.Errorf("%s already exists; choose another name", target)
	}
	scratch, err := os.MkdirTemp(filepath.Dir(target), ".backup-")
	if err != nil {
		return fmt.Errorf("cannot write to %s: %w", filepath.Dir(target), errors.Unwrap(err))
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	copied := filepath.Join(scratch, "copy.db")
	if err := snapshot(ctx, file, copied); err != nil {
		return err
	}
	return os.Rename(copied, target)
}

// Restore replaces a database with a backup. It moves the old database to a new directory and returns that
// directory, or "" if there was none.
//
// Copying a backup over the database is not enough: after a crash SQLite would apply the old -wal file to it.
func Restore(ctx context.Context, file, backup string) (previous string, err error) {
	if _, err := os.Stat(backup); err != nil {
		return "", fmt.Errorf("cannot read %s: %w", backup, errors.Unwrap(err))
	}
	lock, err := lockDatabase(file, false)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, lock.Unlock()) }()
	scratch, err := os.MkdirTemp(filepath.Dir(file), ".restore-")
	if err != nil {
		return "", err
	}
	defer func() { _ = os.RemoveAll(scratch) }()

	// A backup made by copying files may have a -wal file of its own. Opening it would change it, so work on a copy.
	source, restored := filepath.Join(scratch, "source.db"), filepath.Join(scratch, "restored.db")
	for _, suffix := range []string{"", "-wal"} {
		if err := copyFile(backup+suffix, source+suffix); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", err
		}
	}
	if err := snapshot(ctx, source, restored); err != nil {
		return "", fmt.Errorf("%s is not a usable etcdscope backup, so nothing was changed: %w", backup, err)
	}
	previous, err = moveAside(file)
	if err != nil {
		return previous, err
	}
	return previous, os.Rename(restored, file)
}

// snapshot checks a database and copies it, including what is still in its -wal file, to one self-contained file.
func snapshot(ctx context.Context, file, target string) (err error) {
	db, err := openSQLite(file, "rw")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	var verdict string
	if err := db.QueryRowContext(ctx, "PRAGMA quick_check(1)").Scan(&verdict); err != nil {
		return err
	}
	if verdict != "ok" {
		return fmt.Errorf("the database is damaged: %s", verdict)
	}
	if _, err := db.ExecContext(ctx, "SELECT id, run, made FROM runs LIMIT 0"); err != nil {
		return errors.New("the file has no table of shared runs")
	}
	if _, err := db.ExecContext(ctx, "VACUUM INTO ?", fileURI(target)); err != nil {
		return err
	}
	return os.Chmod(target, 0o600) // It holds students' names.
}

func moveAside(file string) (dir string, err error) {
	for _, suffix := range sidecars {
		if _, err := os.Lstat(file + suffix); errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if dir == "" {
			dir, err = os.MkdirTemp(filepath.Dir(file), "before-restore-")
			if err != nil {
				return "", err
			}
		}
		if err := os.Rename(file+suffix, filepath.Join(dir, filepath.Base(file)+suffix)); err != nil {
			return dir, err
		}
	}
	return dir, nil
}

func copyFile(from, to string) error {
	in, err := os.Open(from)
	if err != nil {
		return err
	}
	defer func() { _ = in.Close() }()
	out, err := os.Create(to)
	if err != nil {
		return err
	}
	_, err = io.Copy(out, in)
	return errors.Join(err, out.Close())
}
