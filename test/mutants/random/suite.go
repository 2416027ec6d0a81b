package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/etcdscope/etcdscope/test/mutants/random/toggle"
)

// A test that takes this much longer with a mutant has hung, and so has caught it.
const (
	hangFactor = 10
	hangMargin = 30 * time.Second
)

// maxTestTime limits a test without a mutant.
const maxTestTime = 20 * time.Minute

// test is one top-level test of `make test`.
type test struct {
	name     string
	dir      string
	binary   string
	duration time.Duration // without a mutant
	reaches  []int         // the mutants that it could notice
}

// inParallel calls work for each index, on all CPUs.
func inParallel(count int, work func(i int)) {
	var group sync.WaitGroup
	slots := make(chan bool, runtime.GOMAXPROCS(0))
	for i := range count {
		slots <- true
		group.Go(func() {
			work(i)
			<-slots
		})
	}
	group.Wait()
}

// writeOverlay instruments the sample's files, and returns the file for `go test -overlay`. The sources stay as they
// are, which matters to the tests that read them.
func writeOverlay(sample []mutant, root, scratch string) (string, error) {
	byFile := map[string]map[int]mutant{}
	for i, m := range sample {
		if byFile[m.file] == nil {
			byFile[m.file] = map[int]mutant{}
		}
		byFile[m.file][i+1] = m
	}

	replacements := map[string]string{}
	for file, mutants := range byFile {
		original := filepath.Join(root, file)
		source, err := os.ReadFile(original)
		if err != nil {
			return "", err
		}
		files := token.NewFileSet()
		tree, err := parser.ParseFile(files, file, source, parser.PackageClauseOnly)
		if err != nil {
			return "", err
		}
		replacement := filepath.Join(scratch, strings.ReplaceAll(file, "/", "+"))
		replacements[original] = replacement
		packageEnd := files.Position(tree.Name.End()).Offset
		if err := os.WriteFile(replacement, instrument(source, packageEnd, mutants), 0o600); err != nil {
			return "", err
		}
	}

	overlay, err := json.Marshal(map[string]any{"Replace": replacements})
	if err != nil {
		return "", err
	}
	path := filepath.Join(scratch, "overlay.json")
	return path, os.WriteFile(path, overlay, 0o600)
}

// buildTests compiles each package's tests with the overlay, and lists them.
func buildTests(packages []goPackage, overlay, scratch string) (tests []*test, err error) {
	for i, p := range packages {
		if p.DepOnly || len(p.TestGoFiles)+len(p.XTestGoFiles) == 0 {
			continue
		}
		binary := filepath.Join(scratch, strconv.Itoa(i)+".test")
		_, err := output("go", "test", "-c", "-vet=off", "-ldflags=-s", "-overlay", overlay, "-o", binary, p.ImportPath)
		if err != nil {
			return nil, fmt.Errorf("compiling the tests of %s: %w", p.ImportPath, err)
		}

		list := exec.Command(binary, "-test.list", "^(Test|Example|Fuzz)")
		list.Dir = p.Dir
		names, err := list.Output()
		if err != nil {
			return nil, fmt.Errorf("listing the tests of %s: %w", p.ImportPath, err)
		}
		for name := range strings.FieldsSeq(string(names)) {
			tests = append(tests, &test{name: name, dir: p.Dir, binary: binary})
		}
	}
	return tests, nil
}

// passes runs a test in a process of its own, so that it also reaches what other tests would have cached for it.
func (t *test) passes(limit time.Duration, variable, value string) bool {
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()
	command := exec.CommandContext(ctx, t.binary, "-test.run", "^"+t.name+"$", "-test.failfast")
	command.Dir = t.dir
	command.Env = append(os.Environ(), variable+"="+value)
	return command.Run() == nil
}

// survey runs every test without a mutant, to learn which mutants it reaches. It returns the tests that pass, fastest
// first. The others could not tell a mutant from the original.
func survey(tests []*test, scratch string) []*test {
	inParallel(len(tests), func(i int) {
		t := tests[i]
		log := filepath.Join(scratch, strconv.Itoa(i)+".log")
		began := time.Now()
		if !t.passes(maxTestTime, toggle.LogVariable, log) {
			fmt.Printf("left out, because it fails without a mutant: %s in %s\n", t.name, t.dir)
			return
		}
		t.duration = time.Since(began)

		reached, _ := os.ReadFile(log) // There is no file if it has reached none.
		for word := range strings.FieldsSeq(string(reached)) {
			number, _ := strconv.Atoi(word)
			t.reaches = append(t.reaches, number)
		}
	})
	useful := slices.DeleteFunc(tests, func(t *test) bool { return len(t.reaches) == 0 })
	slices.SortFunc(useful, func(a, b *test) int { return cmp.Compare(a.duration, b.duration) })
	return useful
}

// hunt runs the tests that reach a mutant until one fails. It returns that one, or nil, and how many it has run.
func hunt(tests []*test, mutant int) (catcher *test, tried int) {
	for _, t := range tests {
		if !slices.Contains(t.reaches, mutant) {
			continue
		}
		tried++
		if !t.passes(hangFactor*t.duration+hangMargin, toggle.ActiveVariable, strconv.Itoa(mutant)) {
			return t, tried
		}
	}
	return nil, tried
}
