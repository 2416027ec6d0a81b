package cli

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// checkFiles fails if --record or --report-json would destroy something. It changes nothing.
func (o *clusterOptions) checkFiles() error {
	switch {
	case hasContents(o.record): // A run with real programs cannot be repeated.
		return fmt.Errorf("%s already exists. Remove it, or record to another file", o.record)
	case o.reportFile == "":
		return nil
	case o.record != "" && isSameFile(o.record, o.reportFile):
		return errors.New("--record and --report-json name the same file")
	}
	return checkOutput(o.reportFile, reportOutput)
}

// saveFailure saves a run's script in the working directory. Its recording has the program's values and passwords, so
// that goes where no other user can read it and nobody will commit it.
func (c *liveCluster) saveFailure(r *runReport) error {
	if r.Requests == 0 {
		return nil
	}
	stem := fmt.Sprint("etcdscope-seed-", r.Seed)
	if r.script != "" {
		name := unusedName(stem, ".etcd")
		if err := os.WriteFile(name, []byte(r.script), 0o600); err != nil {
			return err
		}
		r.ScriptFile = name
	}

	if c.file != nil {
		r.RecordingFile = c.file.name
		return nil
	}
	private, err := os.MkdirTemp("", "etcdscope-")
	if err != nil {
		return err
	}
	name := filepath.Join(private, stem+".rec")
	if err := os.WriteFile(name, c.log.Text(), 0o600); err != nil {
		return err
	}
	r.RecordingFile = name
	return nil
}

// unusedName returns a name that no file has, with a number after the stem if need be.
func unusedName(stem, extension string) string {
	name := stem + extension
	for number := 2; ; number++ {
		if _, err := os.Lstat(name); err != nil { // If it is not for want of the file, writing it will say so.
			return name
		}
		name = fmt.Sprint(stem, "-", number, extension)
	}
}
