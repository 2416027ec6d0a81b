// Package optimized builds the browser binary as it ships: compiled by internal/publish/build, then rewritten by
// internal/publish/wasmstrip.
//
// Go's build cache covers neither linking nor rewriting, and every test program and release step needs the result. So
// this package keeps recent results in the user's cache directory, named by a hash of all their inputs.
package optimized

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/gofrs/flock"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/wasmstrip/strip"
)

// cacheEntries is how many binaries the cache keeps: enough for a few branches with each tested toolchain.
const cacheEntries = 8

// lockRetryInterval is how often a program tries again to lock the cache.
const lockRetryInterval = 100 * time.Millisecond

// ErrSourcesChanged means that a file was saved during the build, so the result was discarded.
var ErrSourcesChanged = errors.New("the sources changed while the browser binary was being built; try again")

// Build writes the binaries and wasm_exec.js of the module at root into out, with a tested toolchain if it can get one.
func Build(ctx context.Context, root, out string, warnings io.Writer) error {
	toolchain, err := build.FindToolchain(ctx, root, warnings)
	if err != nil {
		return err
	}
	return BuildWith(ctx, toolchain, out)
}

// CacheDir returns the directory of the cache, and creates it if needed. It is safe to delete.
func CacheDir() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir = filepath.Join(dir, "etcdscope", "wasm")
	return dir, os.MkdirAll(dir, 0o755)
}

// BuildWith is like Build, with the given toolchain.
func BuildWith(ctx context.Context, toolchain build.Toolchain, out string) (err error) {
	cache, err := CacheDir()
	if err != nil { // Some package builds run without a home directory.
		return compileAndStrip(ctx, toolchain, out)
	}
	// With the lock, programs that start together wait for one build, and no entry is evicted while it is being read.
	lock := flock.New(filepath.Join(cache, "lock"))
	if _, err := lock.TryLockContext(ctx, lockRetryInterval); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, lock.Unlock()) }()

	key, err := cacheKey(ctx, toolchain)
	if err != nil {
		return err
	}
	entry := filepath.Join(cache, key)
	err = os.Chtimes(entry, time.Now(), time.Now()) // This marks the entry as recently used, if it exists.
	if errors.Is(err, fs.ErrNotExist) {
		err = addEntry(ctx, toolchain, entry)
	}
	if err != nil {
		return err
	}
	return errors.Join(copyFiles(entry, out), evict(cache))
}

func cacheKey(ctx context.Context, toolchain build.Toolchain) (string, error) {
	inputs, err := toolchain.Inputs(ctx)
	if err != nil {
		return "", err
	}
	return fmt.Sprintf("%x", sha256.Sum256([]byte(inputs+strip.Fingerprint()))), nil
}

// addEntry creates the directory entry, complete or not at all.
func addEntry(ctx context.Context, toolchain build.Toolchain, entry string) error {
	scratch := filepath.Join(filepath.Dir(entry), "building")
	if err := os.RemoveAll(scratch); err != nil {
		return err
	}
	if err := compileAndStrip(ctx, toolchain, scratch); err != nil {
		return err
	}
	// A file that was saved during the build would otherwise be cached under the key of its previous content.
	key, err := cacheKey(ctx, toolchain)
	if err != nil {
		return err
	}
	if key != filepath.Base(entry) {
		return ErrSourcesChanged
	}
	return os.Rename(scratch, entry)
}

func compileAndStrip(ctx context.Context, toolchain build.Toolchain, out string) error {
	if err := toolchain.Compile(ctx, out); err != nil {
		return err
	}
	for _, b := range toolchain.Binaries() {
		if err := stripFile(filepath.Join(out, b.File)); err != nil {
			return err
		}
	}
	return nil
}

func stripFile(file string) error {
	compiled, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	stripped, err := strip.Strip(compiled)
	if errors.Is(err, strip.ErrCompiler) { // FindToolchain has warned about this.
		stripped, err = strip.Join(compiled)
	}
	if err != nil {
		return err
	}
	return os.WriteFile(file, stripped, 0o644)
}

func copyFiles(entry, out string) error {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	files, err := os.ReadDir(entry)
	if err != nil {
		return err
	}
	for _, file := range files {
		name := file.Name()
		content, err := os.ReadFile(filepath.Join(entry, name))
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(out, name), content, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// evict removes all but the most recently used entries.
func evict(cache string) error {
	files, err := os.ReadDir(cache)
	var entries []fs.FileInfo
	for _, file := range files {
		if info, err := file.Info(); err == nil && info.IsDir() {
			entries = append(entries, info)
		}
	}
	slices.SortFunc(entries, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	for _, old := range entries[min(cacheEntries, len(entries)):] {
		err = errors.Join(err, os.RemoveAll(filepath.Join(cache, old.Name())))
	}
	return err
}
