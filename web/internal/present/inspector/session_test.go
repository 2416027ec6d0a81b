package inspector

import (
	"crypto/sha256"
	"html"
	"math"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/testkit/snapshottest"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

const markup = "<img src=x>\x00\u202e"

func example() *snapshottest.Builder {
	return (&snapshottest.Builder{Free: 1e6}).Fill("/registry/configmaps/shop/"+markup, 1, 100, 20_000).
		Put("/registry/configmaps/shop/"+markup+"0", snapshottest.Object("ConfigMap", markup, "<img src=x>\u202e")).
		Fill("/registry/events/shop/", 700, 700, 500).Fill("/registry/"+markup+"/", 9, 20, 9000).Put("/empty", "").
		Put("/registry/secrets/shop/web", snapshottest.Object("Secret", "helm", "hunter2")).Delete("/empty").
		Set("members", "a1", `{"name":"<img src=x>\u0000"}`)
}

func page(s *Session) string { return h.HTML(s.Report()) + h.HTML(s.Panel()) }

// TestAnyClicks presses random controls, including those of earlier screens, as a click on a slow page does.
func TestAnyClicks(t *testing.T) {
	whole, control := example().Bytes(t), regexp.MustCompile(`data-do="([^"]*)"`)
	for _, file := range [][]byte{whole, whole[:len(whole)/2], whole[:100], (&snapshottest.Builder{}).Bytes(t)} {
		s, random := New(markup, snapshottest.Read(t, file)), rand.New(rand.NewPCG(1, 2))
		commands := []string{"search secrets", "type " + markup, "search empty"}
		for range 300 {
			s.Width = []float64{200, 362, 1376}[random.IntN(3)]
			shown := page(s)
			for _, bad := range []string{"<img", "\x00", "\u202e", "NaN", "Inf", "%!"} {
				if strings.Contains(shown, bad) {
					t.Fatalf("the page has %q:\n%s", bad, shown)
				}
			}
			checkTiles(t, s.level())
			found := control.FindAllStringSubmatch(shown, -1)
			commands = append(commands, html.UnescapeString(found[random.IntN(len(found))][1]))
			s.Do(commands[len(commands)-1])
			s.Do(commands[random.IntN(len(commands))])
		}
	}
}

// checkTiles checks that area stands for bytes.
func checkTiles(t *testing.T, l *level) {
	for i, tile := range l.tiles {
		a := tile.box
		if l.all.Stored > 1000 && math.Abs(a.W*a.H/1e4-float64(tile.Stored)/float64(l.all.Stored)) > 0.001 ||
			max(a.X+a.W, a.Y+a.H) > 100.001 {
			t.Fatalf("%d of %d bytes have the box %v", tile.Stored, l.all.Stored, a)
		}
		for _, other := range l.tiles[:i] {
			if b := other.box; min(a.X+a.W-b.X, b.X+b.W-a.X, a.Y+a.H-b.Y, b.Y+b.H-a.Y) > 0.001 {
				t.Fatalf("%v overlaps %v", a, b)
			}
		}
	}
}

func TestSecretIsShownOnRequest(t *testing.T) {
	s := New("backup.db", snapshottest.Read(t, example().Bytes(t)))
	s.Width = 1376
	found, _ := s.db.Search("secrets", 1)
	for range 2 { // Opening it again hides it again.
		s.open(found[0])
		if strings.Contains(page(s), "hunter2") {
			t.Error("the Secret is on the page before it was asked for")
		}
		s.Do("reveal")
		if !strings.Contains(page(s), "hunter2") {
			t.Error("the Secret is not shown")
		}
	}
	if e := s.Do("save"); string(e.File) != snapshottest.Object("Secret", "helm", "hunter2") {
		t.Errorf("%s has %q", e.FileName, e.File)
	}
}

func TestKeyOfDamagedFile(t *testing.T) {
	whole := example().Bytes(t)
	for _, size := range []int{len(whole), len(whole) / 2} {
		s := New("backup.db", snapshottest.Read(t, whole[:size]))
		s.Width = 1376
		s.Do("key 0")
		if strings.Contains(h.HTML(s.Panel()), "may be wrong") != (size < len(whole)) {
			t.Errorf("%d of %d bytes: only a damaged file's values should have a warning", size, len(whole))
		}
	}
}

func TestChecksumArrivesLater(t *testing.T) {
	db := snapshottest.Read(t, example().Bytes(t))
	db.Checksum = snapshot.Unchecked
	s := New("backup.db", db)
	s.Width = 1376
	for _, c := range [][2]string{{"verified 40", "checksum: 40%"}, {"verified -1", "is not verified"},
		{"checksum mismatch", "This file is damaged"}} {
		s.Do(c[0])
		if !strings.Contains(page(s), c[1]) || strings.Contains(page(s), "intact") {
			t.Errorf("after %q, the page should say %q, and not that the file is intact", c[0], c[1])
		}
	}
}

func TestTheRecipeLogsInIfAuthenticationIsOn(t *testing.T) {
	for enabled, want := range map[string]bool{"\x00": false, "\x01": true} {
		s := New("db", snapshottest.Read(t, example().Set("auth", "authEnabled", enabled).Bytes(t)))
		s.Do("recipe")
		if got := h.HTML(s.Panel()); strings.Contains(got, "ETCDCTL_USER=") != want {
			t.Errorf("with authentication %v, got %s", want, got)
		}
	}
}

func TestMembersFileWithARecreatedKey(t *testing.T) {
	value := strings.Repeat("x", 200)
	backup := (&snapshottest.Builder{}).Put("/config/image", value).Delete("/config/image").
		Put("/config/image", value).Put("/config/image", value).Bytes(t)
	s := New("db", snapshottest.Read(t, backup[:len(backup)-sha256.Size]))
	s.Width = 1376
	for _, want := range []string{"write-ahead log", "recipes reject this file", "3 values of about 2", "and 1 deletion"} {
		if !strings.Contains(page(s), want) {
			t.Errorf("the page does not say %q", want)
		}
	}
}
