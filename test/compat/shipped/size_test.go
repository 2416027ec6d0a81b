//go:build node

package shipped_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/andybalholm/brotli"
)

var rewrite = flag.Bool("rewrite", false, "record the current sizes instead of checking them")

const (
	// sizeRecord maps each tested version of Go to the binary's compressed size in bytes.
	sizeRecord = "testdata/size.json"
	// growthPercent is how far the binary may exceed its record.
	growthPercent = 3
	// sizeQuality is the Brotli level. Releases use level 11, which is 15% smaller but takes minutes.
	sizeQuality = 7
)

func TestSize(t *testing.T) {
	recorded := map[string]int{}
	text, err := os.ReadFile(sizeRecord)
	err = errors.Join(err, json.Unmarshal(text, &recorded))
	if err != nil {
		t.Fatal(err)
	}
	forEachToolchain(t, func(t *testing.T, goVersion, dir string) {
		size := compressedSize(t, filepath.Join(dir, "app.wasm"))
		t.Logf("%d bytes at Brotli level %d; the record is %d", size, sizeQuality, recorded[goVersion])
		if *rewrite {
			recorded[goVersion] = size
		} else if err := checkGrowth(size, recorded[goVersion]); err != nil {
			t.Error(err)
		}
	})
	if *rewrite {
		text, err := json.MarshalIndent(recorded, "", "  ")
		err = errors.Join(err, os.WriteFile(sizeRecord, append(text, '\n'), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}
}

func compressedSize(t *testing.T, file string) int {
	t.Helper()
	binary, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var compressed bytes.Buffer
	w := brotli.NewWriterOptions(&compressed, brotli.WriterOptions{Quality: sizeQuality, LGWin: 24})
	_, err = w.Write(binary)
	err = errors.Join(err, w.Close())
	if err != nil {
		t.Fatal(err)
	}
	return compressed.Len()
}

func checkGrowth(size, recorded int) error {
	if size*100 <= recorded*(100+growthPercent) {
		return nil
	}
	return fmt.Errorf("the browser binary has grown from %d to %d bytes, which is more than %d%%. Look for a new import "+
		"with `GOOS=js GOARCH=wasm go list -deps ./wasm`. If the growth is intended, run `make size-record` and give "+
		"the reason in the commit message", recorded, size, growthPercent)
}

func TestGrowthLimit(t *testing.T) {
	for size, allowed := range map[int]bool{1_900_000: true, 2_060_000: true, 2_060_001: false} {
		if err := checkGrowth(size, 2_000_000); (err == nil) != allowed {
			t.Errorf("%d bytes against a record of 2,000,000: %v", size, err)
		}
	}
}
