package diagnose

import (
	"archive/tar"
	"compress/bzip2"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/golden"
)

// capture is one fault on a real etcd cluster. testdata/README.md says how they were made.
type capture struct {
	want   string // the cause's ID, or "" for a healthy cluster
	member string // the affected one
	logs   []string
	others []string
}

func captures(t testing.TB, archive string) map[string]*capture {
	t.Helper()
	file, err := os.Open(path.Join("testdata", archive+".tar.bz2"))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = file.Close() }() // It was only read.
	all := map[string]*capture{}
	for entries := tar.NewReader(bzip2.NewReader(file)); ; {
		header, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return all
		} else if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(entries)
		if err != nil {
			t.Fatal(err)
		}
		if header.Typeflag != tar.TypeReg {
			continue
		}
		name := path.Base(path.Dir(header.Name))
		if all[name] == nil {
			all[name] = &capture{}
		}
		switch c := all[name]; {
		case path.Base(header.Name) == "cause.txt":
			lines := strings.Split(string(content), "\n")
			c.want, c.member = strings.TrimPrefix(lines[0], "healthy"), lines[1]
		case path.Ext(header.Name) == ".log":
			c.logs = append(c.logs, string(content))
		default:
			c.others = append(c.others, string(content))
		}
	}
}

// record writes a report's headline and ranking into the golden file, with a digest of its evidence and its advice.
func record(t *testing.T, name string, r *Report) {
	next, look := r.Next()
	details := fmt.Sprintln(r.Sentence(), r.Advice(), r.Coverage(), next.Name, look, r.Cluster.Size, len(r.Notes))
	for _, f := range r.Findings {
		a := f.Advice
		details += fmt.Sprintln(f.Score, f.Likely, f.Tied, f.Thin, f.Members, f.Cause.TellApart, len(f.Against))
		details += fmt.Sprintln(len(a.Checks), a.Look, a.Fix, a.Risks, a.Recipe != nil, a.Cautions, a.Withheld, a.OnlyIf)
		for _, e := range f.Evidence {
			details += fmt.Sprintln(e.Rule.ID, e.Detail, e.Members, len(e.Lines))
		}
	}
	golden.Record(t, golden.Digest(details), name+":", r.Headline(), ids(r))
}

func TestCapturesOfRealClusters(t *testing.T) {
	t.Parallel()
	for _, archive := range []string{"basic", "varied"} {
		all := captures(t, archive)
		if len(all) < 15 {
			t.Errorf("%s has only %d captures", archive, len(all))
		}
		for _, name := range slices.Sorted(maps.Keys(all)) {
			c := all[name]
			files := slices.Concat(c.logs, c.others)
			r := diagnose(t, files...)
			if first(r) != c.want || r.Counts.Unknown > 0 || (r.Verdict == NothingWrong) != (c.want == "") {
				t.Errorf("%s/%s: got %s: %v; not understood: %v", archive, name, r.Verdict, ids(r), r.Unknown)
			}
			checkCurrent(t, name, r)
			record(t, name, r)
			rand.New(rand.NewPCG(1, 2)).Shuffle(len(files), func(i, j int) { files[i], files[j] = files[j], files[i] })
			if one := diagnose(t, strings.Join(files, "")); first(one) != c.want {
				t.Errorf("%s/%s, shuffled into one stream: got %v", archive, name, ids(one))
			}
			// Fragmentation leaves no trace in the log until a second compaction.
			if r := diagnose(t, c.logs...); first(r) != c.want && (c.want != "fragmented" || first(r) != "") {
				t.Errorf("%s/%s, logs only: got %v", archive, name, ids(r))
			}
		}
	}
}

// These logs are thinned, and some faults show only in etcdctl's output, so the files are read only together.
func TestFaultsOfHostsAndCertificates(t *testing.T) {
	t.Parallel()
	all := captures(t, "faults")
	if len(all) < 100 {
		t.Errorf("there are only %d captures", len(all))
	}
	for _, name := range slices.Sorted(maps.Keys(all)) {
		c := all[name]
		r := diagnose(t, slices.Concat(c.logs, c.others)...)
		checkCurrent(t, name, r)
		record(t, name, r)
		if first(r) != c.want || (r.Verdict == NothingWrong) != (c.want == "") {
			t.Errorf("%s: got %s: %v", name, r.Verdict, ids(r))
		}
	}
}

// pastes returns the short inputs in testdata/pastes by name.
func pastes(t testing.TB) map[string]*capture {
	t.Helper()
	entries, err := os.ReadDir("testdata/pastes")
	if err != nil || len(entries) < 20 {
		t.Fatalf("found %d pastes: %v", len(entries), err)
	}
	all := map[string]*capture{}
	for _, entry := range entries {
		pasted, err := os.ReadFile(path.Join("testdata/pastes", entry.Name(), "input.txt"))
		cause, err2 := os.ReadFile(path.Join("testdata/pastes", entry.Name(), "cause.txt"))
		if err := errors.Join(err, err2); err != nil {
			t.Fatal(err)
		}
		want, _, _ := strings.Cut(string(cause), "\n")
		all[entry.Name()] = &capture{want: want, logs: []string{string(pasted)}}
	}
	return all
}

func TestPastes(t *testing.T) {
	all := pastes(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		c := all[name]
		r := diagnose(t, c.logs...)
		checkCurrent(t, name, r)
		record(t, name, r)
		if first(r) != c.want {
			t.Errorf("%s: got %s: %v, want %s", name, r.Verdict, ids(r), c.want)
		}
	}
}

func TestFindingsNameTheMemberAndQuoteTheInput(t *testing.T) {
	all := captures(t, "basic")
	for _, name := range []string{"member-down", "partition", "slow-disk-follower", "slow-network", "data-lost",
		"process-stalled"} {
		c := all[name]
		files := slices.Concat(c.logs, c.others)
		r := diagnose(t, files...)
		if f := r.Findings[0]; !slices.Equal(f.Members, []string{c.member}) || !f.Likely || r.Cluster.Size != 3 {
			t.Errorf("%s: got %v of %d members, want %s", name, f.Members, r.Cluster.Size, c.member)
		}
		for _, e := range r.Findings[0].Evidence {
			for _, l := range e.Lines {
				if !slices.ContainsFunc(files, func(file string) bool {
					lines := strings.Split(file, "\n")
					start, _, _ := strings.Cut(l.Text, " … ")
					return l.Number <= len(lines) && strings.HasPrefix(lines[l.Number-1], start)
				}) {
					t.Errorf("%s: no file has this as line %d: %s", name, l.Number, l.Text)
				}
			}
		}
	}
}

// BenchmarkLogs analyzes 50 MB of the logs of sick clusters.
func BenchmarkLogs(b *testing.B) {
	const size = 50_000_000
	var sample string
	all := captures(b, "varied")
	for _, name := range slices.Sorted(maps.Keys(all)) {
		sample += strings.Join(all[name].logs, "")
	}
	logs := strings.Repeat(sample, size/len(sample)+1)[:size]
	b.SetBytes(size)
	b.ReportAllocs()
	for b.Loop() {
		diagnose(b, logs)
	}
}
