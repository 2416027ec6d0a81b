package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/test/mutants/fault"
)

// judge is a program that fails if something is wrong, and how to say briefly what it found.
type judge struct {
	name    string
	where   string // in the tree
	program string // the package to build; empty: args are for go itself
	args    func(f *fault.Fault) []string
	sees    string         // the directory whose faults it can see
	found   *regexp.Regexp // its groups say what was found, and where it says so, in which run
}

// judges are asked in this order. A package's own tests come first, because they need the least compiling.
var judges = []judge{
	{"tests", ".", "", tests, "", regexp.MustCompile(`(?m)^\s*--- FAIL: (?P<what>\S+)`)},
	{"swarm", ".", "./test/mutants/swarm", nothing, "core/",
		regexp.MustCompile(`(?m)^seed (?P<run>\d+): (?P<what>[a-z-]+):`)},
	{"lockstep", "test/oracle", ".", words("-steps", "100000"), "core/raft/",
		regexp.MustCompile(`(?m)(?P<what>\d+ divergences)$`)},
	{"scripts", ".", "./test/mutants/scripts", scripts, "core/", regexp.MustCompile(`(?m)^script (?P<what>\S+):`)},
}

func nothing(*fault.Fault) []string { return nil }

func words(list ...string) func(*fault.Fault) []string {
	return func(*fault.Fault) []string { return list }
}

// scripts are the examples, each with what it expects. That a run comes to another hash is no finding: what is changed
// on purpose does so, too.
func scripts(*fault.Fault) []string {
	files, _ := filepath.Glob("test/scripts/*.etcd") // an error would be one of the pattern
	return files
}

// tests are those of the package that the fault is in, without the one of the hashes.
func tests(f *fault.Fault) []string {
	dir := path.Dir(f.File)
	if dir == "web/internal/playback/readings" { // It is tested through the tables that use it.
		dir = "web/view"
	}
	return []string{"test", "-failfast", "-count=1", "-skip", "Golden", "./" + dir + "/..."}
}

// patience is how long a judge may take: a fault can make it run for ever, which is noticed, too. It is learned from
// how long each takes without a fault.
const (
	patienceLeast  = time.Minute
	patienceFactor = 4
)

// panel is the judges with what they were found to take.
type panel struct {
	dir   string
	takes map[string]time.Duration
}

// task identifies what a judge runs for a fault.
func (j *judge) task(f *fault.Fault) string { return fmt.Sprint(j.name, j.args(f)) }

// warmUp runs each task that the faults need, without any fault. None may find anything.
func (p *panel) warmUp(faults []fault.Fault) error {
	p.takes = map[string]time.Duration{}
	for _, f := range faults {
		for _, j := range judges {
			if !strings.HasPrefix(f.File, j.sees) || p.takes[j.task(&f)] > 0 {
				continue
			}
			begun := time.Now()
			if out, err := j.run(p.dir, &f, time.Hour); err != nil {
				return fmt.Errorf("%s fails without any fault: %w\n%s", j.name, err, out)
			}
			p.takes[j.task(&f)] = max(patienceFactor*time.Since(begun), patienceLeast)
		}
	}
	return nil
}

// ask returns what the judges say who find a fault: the first one only, unless all are to be asked.
func (p *panel) ask(f *fault.Fault, all bool) (found []string, err error) {
	for _, j := range judges {
		if !strings.HasPrefix(f.File, j.sees) {
			continue
		}
		out, err := j.run(p.dir, f, p.takes[j.task(f)])
		if errors.Is(err, errBuild) {
			return nil, fmt.Errorf("%w: %s", err, out)
		}
		if err == nil {
			continue
		}
		found = append(found, j.finding(out, err))
		if !all {
			break
		}
	}
	return found, nil
}

// finding summarizes why a judge has failed.
func (j *judge) finding(out []byte, err error) string {
	if errors.Is(err, context.DeadlineExceeded) || bytes.Contains(out, []byte("panic: test timed out")) {
		return j.name + " (never ends)"
	}
	m := j.found.FindSubmatch(out)
	if m == nil {
		return j.name + " (panics)"
	}
	what := string(m[j.found.SubexpIndex("what")])
	if i := j.found.SubexpIndex("run"); i >= 0 {
		what += ", run " + string(m[i])
	}
	return fmt.Sprintf("%s (%s)", j.name, what)
}

// errBuild marks a fault that says nothing about the judges.
var errBuild = errors.New("does not compile")

// run builds and runs the judge. The time limit never applies to go itself, because a program that go has started
// would outlive it.
func (j *judge) run(dir string, f *fault.Fault, within time.Duration) ([]byte, error) {
	where := filepath.Join(dir, j.where)
	if j.program == "" {
		test := exec.Command("go", append(j.args(f), "-timeout", within.String())...)
		test.Dir = where
		out, err := test.CombinedOutput()
		if bytes.Contains(out, []byte("[build failed]")) || bytes.Contains(out, []byte("[setup failed]")) {
			return out, errBuild
		}
		return out, err
	}

	program := filepath.Join(dir, "judge-"+j.name)
	build := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, j.program)
	build.Dir = where
	if out, err := build.CombinedOutput(); err != nil {
		return out, errBuild
	}

	ctx, cancel := context.WithTimeout(context.Background(), within)
	defer cancel()
	c := exec.CommandContext(ctx, program, j.args(f)...)
	c.Dir = where
	c.WaitDelay = time.Second
	out, err := c.CombinedOutput()
	return out, errors.Join(err, ctx.Err())
}
