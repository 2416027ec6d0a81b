package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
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
	hangFactor = 4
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

// runTests runs some tests of one binary, and returns their output if they fail.
func runTests(tests []*test, limit time.Duration, variable, value string) (passed bool, output string) {
	var names []string
	for _, t := range tests {
		names = append(names, t.name)
	}
	ctx, cancel := context.WithTimeout(context.Background(), limit)
	defer cancel()

	command := exec.CommandContext(ctx, tests[0].binary, "-test.run", "^("+strings.Join(names, "|")+")$", "-test.failfast")
	command.Dir = tests[0].dir
	command.Env = append(os.Environ(), variable+"="+value)
	command.WaitDelay = time.Second // A program that the test has started may hold on to the output.
	printed, err := command.CombinedOutput()
	return err == nil || errors.Is(err, exec.ErrWaitDelay), string(printed)
}

// survey runs every test without a mutant, to learn which mutants it reaches. Each has a process of its own, so that it
// also reaches what another test would have cached for it. It returns the tests that pass, fastest first.
func survey(tests []*test, scratch string) []*test {
	inParallel(len(tests), func(i int) {
		t := tests[i]
		log := filepath.Join(scratch, strconv.Itoa(i)+".log")
		began := time.Now()
		if passed, _ := runTests(tests[i:i+1], maxTestTime, toggle.LogVariable, log); !passed {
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

// batches returns the tests that reach a mutant, grouped by binary, so that they can share their fixtures again.
func batches(tests []*test, mutant int) (all [][]*test) {
	for _, t := range tests {
		if !slices.Contains(t.reaches, mutant) {
			continue
		}
		i := slices.IndexFunc(all, func(batch []*test) bool { return batch[0].binary == t.binary })
		if i < 0 {
			i = len(all)
			all = append(all, nil)
		}
		all[i] = append(all[i], t)
	}
	slices.SortStableFunc(all, func(a, b []*test) int { return cmp.Compare(durationOf(a), durationOf(b)) })
	return all
}

func durationOf(batch []*test) (total time.Duration) {
	for _, t := range batch {
		total += t.duration
	}
	return total
}

var failedTest = regexp.MustCompile(`--- FAIL: (\w+)`)

// hunt runs the tests that reach a mutant until one fails. It returns what has caught the mutant, or "", and how many
// tests it has tried.
func hunt(tests []*test, mutant int) (catcher string, tried int) {
	for _, batch := range batches(tests, mutant) {
		tried += len(batch)
		limit := hangFactor*durationOf(batch) + hangMargin
		passed, output := runTests(batch, limit, toggle.ActiveVariable, strconv.Itoa(mutant))
		if passed {
			continue
		}
		if name := failedTest.FindStringSubmatch(output); name != nil {
			return name[1] + " in " + batch[0].dir, tried
		}
		return "a crash or a hang in " + batch[0].dir, tried
	}
	return "", tried
}
