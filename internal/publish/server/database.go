package server

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"github.com/gofrs/flock"
	_ "github.com/ncruces/go-sqlite3/driver" // SQLite without cgo

	"github.com/etcdscope/etcdscope/web/site"
)

// databaseLimits keeps room for classes however many runs are shared. Tests lower them.
var databaseLimits = struct {
	runsBytes int64 // no run is stored once this much of the database is in use
	bytes     int64 // of the whole file
}{runsBytes: 1 << 30, bytes: 2 << 30}

const pageBytes = 4096

// ErrInUse is returned for a database that a running server has locked.
var ErrInUse = errors.New("another etcdscope server is using this database")

// database is an open SQLite file with the lock that keeps Restore and other servers away from it.
type database struct {
	*sql.DB
	lock *flock.Flock
}

// openDatabase locks, opens and migrates a database.
func openDatabase(ctx context.Context, file string, shared bool) (*database, error) {
	lock, err := lockDatabase(file, shared)
	if err != nil {
		return nil, err
	}
	if err := createPrivate(file); err != nil {
		return nil, errors.Join(err, lock.Unlock())
	}
	// With synchronous(full), a run that the server has confirmed also survives a power failure.
	conn, err := openSQLite(file, "rwc", "journal_mode(wal)", "synchronous(full)",
		fmt.Sprintf("max_page_count(%d)", databaseLimits.bytes/pageBytes))
	if err != nil {
		return nil, errors.Join(err, lock.Unlock())
	}
	db := &database{conn, lock}
	if err := site.Migrate(ctx, conn); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", file, err), db.Close())
	}
	makePrivate(file)
	return db, nil
}

// createPrivate creates a missing database before SQLite can, which would let every user read it. The database holds
// students' names and the commands of shared runs, and its directory may be open to others.
func createPrivate(file string) error {
	created, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return created.Close()
}

// makePrivate corrects a database that already existed, and the -shm file, whose mode the driver cannot be told.
func makePrivate(file string) {
	for _, suffix := range sidecars {
		_ = os.Chmod(file+suffix, 0o600) // Some volumes have no permissions, or belong to another user.
	}
}

func (db *database) Close() error { return errors.Join(db.DB.Close(), db.lock.Unlock()) }

func lockDatabase(file string, shared bool) (*flock.Flock, error) {
	if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
		return nil, err
	}
	lock := flock.New(file + ".lock")
	try := lock.TryLock
	if shared {
		try = lock.TryRLock
	}
	locked, err := try()
	if err == nil && !locked {
		err = fmt.Errorf("%w: %s", ErrInUse, file)
	}
	return lock, err
}

// openSQLite opens a file in one of SQLite's URI modes, such as "rw" or "rwc".
func openSQLite(file, mode string, pragmas ...string) (*sql.DB, error) {
	settings := url.Values{"mode": {mode}, "_pragma": append([]string{"busy_timeout(10000)"}, pragmas...)}
	// The -wal and -journal files get the database's permissions.
	settings.Set("modeof", file)
	query := strings.ReplaceAll(settings.Encode(), "+", "%20") // SQLite does not read + as a space.
	db, err := sql.Open("sqlite3", fileURI(file)+"?"+query)
	if err == nil {
		db.SetMaxOpenConns(8) // Each connection has its own copy of SQLite's memory.
	}
	return db, err
}

// fileURI escapes a path, so that characters such as ? and # in it stay part of the file name.
func fileURI(file string) string {
	return "file:" + (&url.URL{Path: filepath.ToSlash(file)}).EscapedPath()
}
