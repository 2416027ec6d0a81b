package main

import (
	"syscall/js"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/filetype"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// unreadable is why some input could not be read.
type unreadable struct {
	name string // of the file, if it is about one
	err  error
}

func (u *unreadable) sentence() string {
	if u.name == "" {
		return tr.T("Couldn't read the input: %s.", tr.Error(u.err))
	}
	return tr.T("Couldn't read %s: %s.", u.name, tr.Error(u.err))
}

// findSnapshot returns the index of the first file that belongs in the snapshot inspector, or -1.
func findSnapshot(files js.Value) int {
	for i := range files.Length() {
		name := files.Index(i).Get("name").String()
		if name == "" { // It is the text area.
			continue
		}
		head, _ := readPart(files.Index(i), 0, filetype.HeadBytes) // The analysis reports an unreadable file.
		if filetype.IsForInspector(name, head) {
			return i
		}
	}
	return -1
}

// read analyzes an array of Files for as long as proceed agrees. An empty array has no report.
func read(files js.Value, proceed func(percent int64) bool) (*diagnose.Report, *unreadable) {
	if files.Length() == 0 {
		return nil, nil
	}
	var total, done int64
	for i := range files.Length() {
		total += sizeOf(files.Index(i))
	}
	if total > input.BytesMax {
		return nil, &unreadable{err: input.ErrTooLarge}
	}

	analysis := diagnose.New()
	reached := func(offset int64) bool { return proceed(100 * (done + offset) / max(total, 1)) }
	for i := range files.Length() {
		file := files.Index(i)
		name := input.Printable(file.Get("name").String())
		if err := analysis.Read(name, &blobReader{blob: file, proceed: reached}); err != nil {
			return nil, &unreadable{name, err}
		}
		done += sizeOf(file)
	}
	return analysis.Report(), nil
}
