package budget_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/headless/budget"
)

const mib = 1 << 20

type meter struct{ live, garbage, ceiling int64 }

func (m *meter) Used() int64    { return (m.live + m.garbage) * mib }
func (m *meter) Collect()       { m.garbage = 0 }
func (m *meter) Ceiling() int64 { return m.ceiling * mib }

func TestCheck(t *testing.T) {
	for _, c := range []struct {
		meter  meter
		budget int64
		want   string // the end of the error
	}{
		{meter{440, 0, 3072}, 512, ""},
		{meter{380, 900, 3072}, 512, ""},
		{meter{400, 100, 3072}, 512, "holds 400 MiB, too much to continue within 512 MiB. Shorten the run or lighten its " +
			"load, or raise the budget in the script's config line: memory=1GiB"},
		{meter{500, 0, 512}, 2048, "(ulimit -v)"},
		{meter{3000, 0, 3072}, 3072, "lighten its load"},
	} {
		err := budget.New(&c.meter, c.budget*mib).Check()
		if (err == nil) != (c.want == "") || err != nil && !strings.HasSuffix(err.Error(), c.want) {
			t.Errorf("%+v: got %v", c, err)
		}
	}
}

func TestWatch(t *testing.T) {
	failure := errors.New("failure")
	err := budget.New(&meter{1, 0, 3072}, 512*mib).Watch(func() error { return failure })
	if !errors.Is(err, failure) {
		t.Errorf("within the budget: got %v, want the work's error", err)
	}
	release := make(chan error)
	defer close(release)
	if budget.New(&meter{600, 0, 3072}, 512*mib).Watch(func() error { return <-release }) == nil {
		t.Error("past the budget: no error")
	}
}
