package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
)

// inspection is what `etcdscope inspect` has been asked for.
type inspection struct {
	Streams
	json, script, skipHash, raw, reveal bool
	find, key                           string
	revision                            int64
}

// inspectSnapshot reports on a snapshot, or on some of its keys. It fails if the file is damaged.
func inspectSnapshot(args []string, s Streams) int {
	f, in := flags("inspect", s), inspection{Streams: s}
	f.BoolVar(&in.json, "json", false, "print the report as JSON, with key names and sizes but no values")
	f.BoolVar(&in.script, "script", false, "print a script that rehearses the cleanup in the simulator")
	f.BoolVar(&in.skipHash, "skip-hash-check", false, "don't verify the SHA-256, which can take most of the time")
	f.StringVar(&in.find, "find", "", "list the keys whose names contain `TEXT`")
	f.StringVar(&in.key, "key", "", "show the history and the value of `KEY`")
	f.Int64Var(&in.revision, "rev", 0, "with --key, show the value as of revision `N`")
	f.BoolVar(&in.raw, "raw", false, "with --key, write only the value's bytes, to a file or a pipe")
	f.BoolVar(&in.reveal, "show-secret", false, "with --key, show or write a Secret's data")
	files, err := parseAround(f, args)
	if errors.Is(err, flag.ErrHelp) {
		return ok
	} else if err != nil {
		return usage
	}

	damaged := false
	err = in.validate(files)
	if err == nil {
		damaged, err = in.run(files[0])
	}
	if err != nil {
		_, _ = fmt.Fprintf(s.Err, "etcdscope inspect: %s\n", object.EscapeText(err.Error()))
	}
	if err != nil && !snapshot.IsDamage(err) {
		return usage
	} else if damaged || err != nil {
		return bad
	}
	return ok
}

func (in *inspection) validate(files []string) error {
	outputs := 0
	for _, chosen := range []bool{in.json, in.script, in.find != "", in.key != ""} {
		if chosen {
			outputs++
		}
	}
	switch {
	case len(files) != 1 || files[0] == "-":
		return errors.New("give the name of one snapshot. To make one, run `etcdctl snapshot save backup.db`")
	case outputs > 1:
		return errors.New("give only one of --json, --script, --find and --key")
	case in.key == "" && (in.raw || in.reveal || in.revision != 0):
		return errors.New("--rev, --raw and --show-secret need --key")
	case in.raw && isTerminal(in.Out):
		return errors.New("--raw could garble the terminal. Redirect it to a file or a pipe")
	}
	return nil
}

func (in *inspection) run(name string) (damaged bool, err error) {
	info, err := os.Stat(name)
	if err != nil {
		return false, err
	}
	if info.IsDir() {
		inside, err := snapshot.FindDatabase(os.DirFS(name))
		if err != nil {
			return false, fmt.Errorf("cannot read %s: %w", name, err)
		}
		return in.run(filepath.Join(name, inside))
	}
	if !info.Mode().IsRegular() {
		return false, fmt.Errorf("%s is not a regular file. Give a snapshot or a data directory", name)
	}
	file, err := os.Open(name)
	if err != nil {
		return false, err
	}
	defer func() { _ = file.Close() }() // It was only read.
	var o snapshot.Options
	content, size := file, info.Size()
	if snapshot.IsArchive(file) {
		content, err = os.CreateTemp("", "etcdscope-")
		if err != nil {
			return false, fmt.Errorf("cannot unpack %s: %w. Set TMPDIR, or unpack it yourself", name, err)
		}
		// It holds Secrets. Unix lets it be removed at once, so that not even a crash leaves it behind.
		if os.Remove(content.Name()) != nil {
			defer func() { _ = os.Remove(content.Name()) }()
		}
		defer func() { _ = content.Close() }()
		in.status("Unpacking…")
		o.Archive, err = snapshot.Unpack(content, file, size, snapshot.MaxBytes)
		if err == nil {
			size, err = content.Seek(0, io.SeekEnd)
		}
	}
	var db *snapshot.DB
	if err == nil {
		db, err = in.read(content, size, o)
	}
	in.status("")
	if err != nil {
		return false, fmt.Errorf("cannot read %s: %w", name, err)
	}
	return db.Damage != nil || db.HasAlarm("CORRUPT"), in.print(name, db)
}

// status shows progress in a terminal, on a line that the next status replaces.
func (in *inspection) status(line string) {
	if isTerminal(in.Err) {
		_, _ = fmt.Fprintf(unescaped(in.Err), "\r%-30s\r", line)
	}
}

func (in *inspection) read(file io.ReaderAt, size int64, o snapshot.Options) (*snapshot.DB, error) {
	checksum, verified := snapshot.Unchecked, make(chan error, 1)
	go func() {
		var err error
		if !in.skipHash {
			checksum, err = snapshot.Verify(file, size)
		}
		verified <- err
	}()
	var shown int64
	o.Progress = func(done int64) error {
		if percent := 100 * done / size; percent != shown {
			shown = percent
			in.status(fmt.Sprintf("Reading… %d%%", percent))
		}
		return nil
	}
	db, err := snapshot.Read(file, size, o)
	if err != nil {
		return nil, err
	}
	in.status("Verifying the checksum…")
	err = <-verified
	db.SetChecksum(checksum)
	return db, err
}

func (in *inspection) print(name string, db *snapshot.DB) error {
	// The full report mentions these things itself, but the output about keys does not.
	showsKeys := in.key != "" || in.find != ""
	if showsKeys && db.Damage != nil {
		reportWriter{in.Err}.paragraph("Warning: ", db.Damage[0].String()+" "+advice.Coverage(db).String())
	}
	if showsKeys && db.HasAlarm("CORRUPT") {
		reportWriter{in.Err}.paragraph("Warning: ", "The CORRUPT alarm was on, so this file may have the wrong data. "+
			"Compare it with the other members before you rely on it.")
	}
	if showsKeys && db.Archive != nil && db.Archive.Others > 0 {
		reportWriter{in.Err}.paragraph("", advice.Origin(db).String())
	}

	switch w := (reportWriter{in.Out}); {
	case in.key != "":
		return in.printKey(db)
	case in.find != "":
		w.matches(db, in.find)
	case in.json:
		return advice.For(db).WriteJSON(in.Out)
	case in.script:
		report := advice.For(db)
		r := report.Rehearsal()
		if r == nil {
			return fmt.Errorf("there is nothing to rehearse. %s", report.Finding)
		}
		_, err := fmt.Fprintf(in.Out, "# %s\n%s\n# The fix.\n%s", r.Shows, r.Script, r.Fix)
		return err
	default:
		w.snapshot(name, db)
	}
	return nil
}
