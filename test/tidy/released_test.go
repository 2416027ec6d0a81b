package tidy

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"
)

func TestTheEtcdThatWeRunIsTheOneThatWeLink(t *testing.T) {
	required := regexp.MustCompile(`go.etcd.io/etcd/server/v3 v\S+`)
	for _, file := range []string{"go.mod", "etcd37.mod"} {
		versionIn := func(module string) string {
			text, err := os.ReadFile(filepath.Join("..", module, file))
			if err != nil {
				t.Fatal(err)
			}
			return string(required.Find(text))
		}
		run, linked := versionIn("released"), versionIn("oracle")
		if run == "" || run != linked {
			t.Errorf("%s: test/released requires %q, and test/oracle %q", file, run, linked)
		}
	}
}
