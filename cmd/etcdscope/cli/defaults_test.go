package cli

import (
	"path/filepath"
	"testing"
)

// Each script says what the real programs do when nobody names a setting, and expects the same.
func TestTheDefaultsAreThoseOfTheRealPrograms(t *testing.T) {
	scripts, _ := filepath.Glob("testdata/defaults/*.etcd")
	if len(scripts) == 0 {
		t.Fatal("there are no scripts")
	}
	for _, script := range scripts {
		if code, _, errs := terminal("", "run", script); code != 0 {
			t.Errorf("%s exits with %d: %s", script, code, errs)
		}
	}
}
