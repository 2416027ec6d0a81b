package sketch

import (
	"flag"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/testkit/golden"
	"github.com/etcdscope/etcdscope/web/scene"
)

var directory = flag.String("pictures", "", "write the pictures into this `directory`")

func draw(id diagnose.CauseID, size int, width float64, members ...string) string {
	cluster := diagnose.Cluster{Size: size}
	for i := range size {
		cluster.Peers = append(cluster.Peers, diagnose.Peer{Name: fmt.Sprint("cp-", i+1)})
	}
	p := Draw(&diagnose.Finding{Cause: &diagnose.Causes[id], Members: members, Likely: true}, cluster, width)
	return scene.SVG(p.Shapes, p.Size, "")
}

func TestEveryCauseHasAPictureOfItsOwn(t *testing.T) {
	pictures := map[string]string{}
	defer func() {
		for _, c := range diagnose.Causes {
			golden.Record(t, golden.Layout(pictures[c.ID]), c.ID)
		}
	}()

	for _, size := range []int{0, 1, 2, 3, 5, 9} {
		for _, width := range []float64{330, 720} {
			seen := map[string]string{}
			for i, c := range diagnose.Causes {
				svg := draw(diagnose.CauseID(i), size, width, []string{"cp-2"}[:min(1, size)]...)
				if seen[svg] != "" && size > 2 || strings.Contains(svg, "NaN") {
					t.Errorf("with %d members, %s is broken or looks like %s", size, c.ID, seen[svg])
				}
				seen[svg] = c.ID
				pictures[c.ID] += svg
				if *directory != "" {
					name := filepath.Join(*directory, fmt.Sprintf("%v-%d-%s.svg", width, size, c.ID))
					if err := os.WriteFile(name, []byte(svg), 0o600); err != nil {
						t.Fatal(err)
					}
				}
			}
		}
	}
}

func TestPicturesClaimOnlyWhatIsKnown(t *testing.T) {
	for _, c := range []struct{ svg, want, not string }{
		{draw(diagnose.MemberDown, 0, 600), "does not say how many", "A quorum is"},
		{draw(diagnose.MemberDown, 5, 600, "cp-2"), "1 of 5 down. A quorum is 3.", "does not say"},
		{draw(diagnose.MemberDown, 11, 600, "cp-2"), "1 of 11 down. A quorum is 6.", "of 9"}, // Not all of them are drawn.
		{draw(diagnose.MemberDown, 3, 600), "1 of 3 down", "cp-"},
		{draw(diagnose.QuorumLost, 3, 600, "cp-1"), "At most 1 of 3", "cp-"}, // cp-1 may be the one that has no leader.
		{draw(diagnose.NoSpace, 3, 600), "quota", " B<"},
	} {
		if !strings.Contains(c.svg, c.want) || strings.Contains(c.svg, c.not) {
			t.Errorf("want %q and not %q in %s", c.want, c.not, c.svg)
		}
	}
}

func TestUsedPagesAreSpreadOverTheFile(t *testing.T) {
	const width = 600
	box := regexp.MustCompile(`<rect[^>]* x="([\d.]+)"[^>]* width="([\d.]+)"`)
	var used, end float64
	for _, m := range box.FindAllStringSubmatch(draw(diagnose.Fragmented, 3, width), -1)[1:] { // The first is the file.
		x, _ := strconv.ParseFloat(m[1], 64)
		w, _ := strconv.ParseFloat(m[2], 64)
		used += w
		end = max(end, x+w)
	}
	if share := used / (width - 2*margin); math.Abs(share-0.4) > 0.01 || end < 0.8*width {
		t.Errorf("the used pages take %.2f of the file, and end at %.0f", share, end)
	}
}
