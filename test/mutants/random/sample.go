package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// goPackage is what `go list` says about a package.
type goPackage struct {
	ImportPath   string
	Dir          string
	Export       string
	DepOnly      bool
	GoFiles      []string
	TestGoFiles  []string
	XTestGoFiles []string
}

func output(name string, args ...string) ([]byte, error) {
	command := exec.Command(name, args...)
	command.Stderr = os.Stderr
	return command.Output()
}

// listPackages returns the module's packages and their dependencies, and compiles them.
func listPackages() (packages []goPackage, err error) {
	listing, err := output("go", "list", "-deps", "-export", "-json", "./...")
	if err != nil {
		return nil, err
	}
	for decoder := json.NewDecoder(bytes.NewReader(listing)); decoder.More(); {
		var p goPackage
		if err := decoder.Decode(&p); err != nil {
			return nil, err
		}
		packages = append(packages, p)
	}
	return packages, nil
}

var hunkHeader = regexp.MustCompile(`^@@ -\S+ \+(\d+)(?:,(\d+))? @@`)

// addedLines reads a diff without context, and returns the lines that it adds to each file.
func addedLines(diff string) map[string]map[int]bool {
	added := map[string]map[int]bool{}
	file := ""
	for line := range strings.SplitSeq(diff, "\n") {
		if name, isHeader := strings.CutPrefix(line, "+++ b/"); isHeader {
			file = name
			added[file] = map[int]bool{}
		}
		hunk := hunkHeader.FindStringSubmatch(line)
		if hunk == nil || file == "" {
			continue
		}

		first, _ := strconv.Atoi(hunk[1])
		count, err := strconv.Atoi(hunk[2])
		if err != nil { // Git leaves out a count of 1.
			count = 1
		}
		for i := range count {
			added[file][first+i] = true
		}
	}
	return added
}

// isProduct reports whether a file is part of what we ship or build with, and not a helper of the tests.
func isProduct(file string) bool {
	helpers := []string{"test/", "internal/testkit/", "web/internal/narrate/internal/audit/",
		"web/internal/ui/fixture/", "web/internal/draw/picture/picturetest/"}
	return !slices.ContainsFunc(helpers, func(prefix string) bool { return strings.HasPrefix(file, prefix) })
}

// findMutants returns every possible mutant in the lines that have been added since a commit.
func findMutants(packages []goPackage, root, since string) (all []mutant, err error) {
	diff, err := output("git", "diff", "--find-renames", "-l0", "--unified=0", since, "--", "*.go")
	if err != nil {
		return nil, err
	}
	added := addedLines(string(diff))

	exports := map[string]string{}
	for _, p := range packages {
		exports[p.ImportPath] = p.Export
	}
	files := token.NewFileSet()
	imports := importer.ForCompiler(files, "gc", func(path string) (io.ReadCloser, error) {
		return os.Open(exports[path])
	})

	for _, p := range packages {
		if p.DepOnly {
			continue
		}
		found, err := mutantsOf(p, root, files, imports)
		if err != nil {
			return nil, err
		}
		for _, m := range found {
			if isProduct(m.file) && added[m.file][m.line] {
				all = append(all, m)
			}
		}
	}
	return all, nil
}

func mutantsOf(p goPackage, root string, files *token.FileSet, imports types.Importer) (all []mutant, err error) {
	info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
	var trees []*ast.File
	var finders []*finder
	for _, name := range p.GoFiles {
		path := filepath.Join(p.Dir, name)
		source, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		tree, err := parser.ParseFile(files, path, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		trees = append(trees, tree)
		relative := filepath.ToSlash(strings.TrimPrefix(path, root+string(filepath.Separator)))
		finders = append(finders, &finder{name: relative, source: source, file: files.File(tree.Pos()), info: info})
	}

	checker := types.Config{Importer: imports}
	if _, err := checker.Check(p.ImportPath, files, trees, info); err != nil {
		return nil, err
	}
	for i, f := range finders {
		ast.Inspect(trees[i], f.visit)
		all = append(all, f.found...)
	}
	return all, nil
}

// draw returns a uniform random sample, in the order of the source. Each mutant's lot depends only on the seed and on
// the mutant itself, so the same seed draws nearly the same sample after the code has been edited.
func draw(all []mutant, size int, seed uint64) []mutant {
	type lot struct {
		index int
		hash  [sha256.Size]byte
	}
	var lots []lot
	seen := map[string]int{}
	for i, m := range all {
		key := filepath.Base(m.file) + m.change
		seen[key]++
		lots = append(lots, lot{i, sha256.Sum256(fmt.Appendln(nil, seed, key, seen[key]))})
	}
	slices.SortFunc(lots, func(a, b lot) int { return bytes.Compare(a.hash[:], b.hash[:]) })
	lots = lots[:min(size, len(lots))]
	slices.SortFunc(lots, func(a, b lot) int { return a.index - b.index })

	var sample []mutant
	for _, l := range lots {
		sample = append(sample, all[l.index])
	}
	return sample
}
