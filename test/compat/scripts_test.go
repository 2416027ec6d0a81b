package compat_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/shell"
)

func TestOldestScriptsOpenWithAllTheirLines(t *testing.T) {
	files, err := filepath.Glob(oldest + "scripts/*.etcd")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	for _, file := range files {
		lines := 0
		for _, line := range readLines(t, file) {
			if line != "" && line[0] != '#' {
				lines++
			}
		}
		if statements, err := shell.Script(read(t, file)); err != nil || len(statements) != lines {
			t.Errorf("%s has %d lines and opens with %d statements: %v", file, lines, len(statements), err)
		}
		// An expectation may fail, because the model has been corrected since. Exit code 2 would be a refusal.
		code, _, stderr := runCLI("run", file)
		name := filepath.Base(file)
		missing := name == "single-messages.etcd" || name == "two-snapshots.etcd"
		if code > 1 || strings.Contains(stderr, "the model has changed since") != missing {
			t.Errorf("%s: exit code %d: %s", file, code, stderr)
		}
	}
	for _, line := range readLines(t, oldest+"commands.txt") {
		command, _, _ := strings.Cut(line, "\t")
		if statements, err := shell.Script(command); err != nil || len(statements) != 1 {
			t.Errorf("%s opens as %v: %v", command, statements, err)
		}
	}
}

func TestBaselineScriptsGiveTheSameHashes(t *testing.T) {
	for _, line := range readLines(t, baseline+"output/hashes.txt") {
		name := line[strings.LastIndex(line, " ")+1:]
		path := upgraded(t, baseline+"scripts/"+name)
		code, stdout, stderr := runCLI("hash", path)
		got := strings.TrimSpace(strings.Replace(stdout, path, name, 1))
		if code > 1 || mustReplay(name) && (code != 0 || got != line) {
			t.Errorf("exit code %d: %s\ngot  %s\nwant %s", code, stderr, got, line)
		}
	}
}

func TestTracesImport(t *testing.T) {
	for _, dir := range []string{oldest, baseline, second, third, fourth, released} {
		code, stdout, stderr := runCLI("import", dir+"trace.jsonl")
		exact := code == 0 && strings.Contains(stdout, "replays exactly")
		explained := code == 1 && strings.Contains(stderr, "the model has changed since this trace was made")
		if !exact && (!explained || dir != oldest) {
			t.Errorf("%s: exit code %d: %s%s", dir, code, stdout, stderr)
		}
	}
}

func TestLessonFileIsStillValid(t *testing.T) {
	code, stdout, stderr := runCLI("lesson", "check", baseline+"lessons/S4.txt")
	if code != 0 || !strings.Contains(stdout, "the run proves A") {
		t.Errorf("exit code %d: %s%s", code, stdout, stderr)
	}
}
