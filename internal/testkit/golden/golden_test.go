package golden

import (
	"flag"
	"fmt"
	"strings"
	"testing"
)

// probe is a test that only notes its errors.
type probe struct {
	testing.TB
	name, errors string
	cleanup      func()
}

func (p *probe) Name() string                      { return p.name }
func (p *probe) Cleanup(f func())                  { p.cleanup = f }
func (p *probe) Errorf(format string, args ...any) { p.errors += fmt.Sprintf(format, args...) }

func errorsOf(t *testing.T, name string, lines ...string) string {
	p := &probe{TB: t, name: name}
	for _, line := range lines {
		Record(p, line)
	}
	p.cleanup()
	return p.errors
}

func setRewrite(t *testing.T, on string) {
	if err := flag.Set(rewrite, on); err != nil {
		t.Fatal(err)
	}
}

func TestEachSubtestHasItsOwnSection(t *testing.T) {
	t.Chdir(t.TempDir())
	setRewrite(t, "true")
	errorsOf(t, "TestA/two", "n1 votes for n2", "")
	errorsOf(t, "TestA/one", "n1 leads")
	setRewrite(t, "false")

	if got := errorsOf(t, "TestA/one", "n1 leads") + errorsOf(t, "TestA/two", "n1 votes for n2", ""); got != "" {
		t.Errorf("what was recorded does not match: %s", got)
	}
	got := errorsOf(t, "TestA/two", "n2 votes for n1", "")
	if !strings.HasSuffix(got, "- n1 votes for n2\n+ n2 votes for n1\n") {
		t.Errorf("a change is reported as %q", got)
	}
	if errorsOf(t, "TestA/three", "n1 leads") == "" {
		t.Error("a subtest without a section passes")
	}
}

func TestATallyNoticesMoreThanItsExample(t *testing.T) {
	var one, other Tally
	one.Add("votes", "n1 votes for n2")
	other.Add("votes", "n1 votes for n2")
	one.Add("votes", "n3 votes for n2")
	other.Add("votes", "n2 votes for n3")
	if one.String() == other.String() || !strings.HasSuffix(one.String(), " 2 n1 votes for n2") {
		t.Errorf("got %q and %q", &one, &other)
	}
}
