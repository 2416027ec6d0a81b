package cli

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
)

// outputKind recognizes a command's earlier output. Running a command again replaces that, but a slip in a file name
// must not cost the user any other file.
type outputKind struct {
	name    string
	matches func(contents io.Reader) bool
}

var reportOutput = outputKind{"a report of etcdscope", hasFields("version", "runs")}

// renderOutputs has the kinds that render writes, by extension.
var renderOutputs = map[string]outputKind{
	".json": {"a figure's previews", hasFields("version", "pieces", "states")},
	".png":  {"a PNG picture", hasType("image/png")},
	".gif":  {"a GIF picture", hasType("image/gif")},
	".svg":  {"an SVG picture", func(contents io.Reader) bool { return strings.HasPrefix(headOf(contents), "<svg") }},
}

func hasFields(names ...string) func(io.Reader) bool {
	return func(contents io.Reader) bool {
		var fields map[string]json.RawMessage
		matches := json.NewDecoder(contents).Decode(&fields) == nil
		for _, name := range names {
			matches = matches && fields[name] != nil
		}
		return matches
	}
}

func hasType(mediaType string) func(io.Reader) bool {
	return func(contents io.Reader) bool { return http.DetectContentType([]byte(headOf(contents))) == mediaType }
}

func headOf(contents io.Reader) string {
	const enough = 512
	head, _ := io.ReadAll(io.LimitReader(contents, enough)) // What cannot be read matches nothing.
	return string(head)
}

// checkOutput fails if a file has something in it other than output of the given kind, or has no directory to go in.
func checkOutput(name string, kind outputKind) error {
	if _, err := os.Stat(filepath.Dir(name)); err != nil {
		return fmt.Errorf("cannot write %s: %w", name, errors.Unwrap(err))
	}
	if info, err := os.Stat(name); err == nil && info.IsDir() {
		return fmt.Errorf("%s is a directory. Name a file", name)
	}
	if !hasContents(name) {
		return nil
	}

	file, err := os.OpenFile(name, os.O_RDWR, 0) // This also finds out whether it can be written.
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }() // It was only read.
	if !kind.matches(file) {
		return fmt.Errorf("%s already exists, and is not %s. Remove it, or choose another name", name, kind.name)
	}
	return nil
}

// checkRenderOutput is checkOutput for the kind that a name's extension stands for.
func checkRenderOutput(name string) error {
	return checkOutput(name, renderOutputs[strings.ToLower(filepath.Ext(name))])
}

// hasContents reports whether writing a file would destroy something.
func hasContents(name string) bool {
	info, err := os.Stat(name)
	return err == nil && info.Mode().IsRegular() && info.Size() > 0
}

// isSameFile reports whether two names lead to one file, or will once it has been created.
func isSameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	areNew := errors.Is(errA, fs.ErrNotExist) && errors.Is(errB, fs.ErrNotExist)
	if areNew && filepath.Base(a) == filepath.Base(b) {
		infoA, errA = os.Stat(filepath.Dir(a))
		infoB, errB = os.Stat(filepath.Dir(b))
	}
	return errA == nil && errB == nil && os.SameFile(infoA, infoB)
}
