package pages

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"image/png"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/internal/publish/search"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

var loadUnbundled = sync.OnceValues(func() (*Site, error) { return New(os.DirFS("../../.."), &frontend.Bundle{}) })

// unbundled returns the real site, without its scripts and style sheets.
func unbundled(t *testing.T) *Site {
	t.Helper()
	s, err := loadUnbundled()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func contentOf(t *testing.T, name string) []byte {
	t.Helper()
	content, err := unbundled(t).File(name)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return content
}

func TestEveryLessonIsListedOnce(t *testing.T) {
	lists := string(contentOf(t, "lessons/index.html")) + string(contentOf(t, "drills/index.html"))
	for _, l := range unbundled(t).course {
		if n := strings.Count(lists, `class="course-card" href="../`+l.Address()+`"`); n != 1 {
			t.Errorf("%s has %d cards", l.File.ID, n)
		}
	}
}

func TestPagesHavePreviewImages(t *testing.T) {
	sample := []string{"", "gallery.html", "diagnose/", "lessons/S1/", "drills/"}
	for _, p := range unbundled(t).pages {
		if !tier.Full() && !slices.Contains(sample, p.Address()) {
			continue
		}
		image, err := png.DecodeConfig(bytes.NewReader(contentOf(t, p.Card)))
		if image.Width != layout.CardWidth || image.Height != layout.CardHeight {
			t.Errorf("%s is %d×%d: %v", p.Card, image.Width, image.Height, err)
		}
	}
	if !bytes.Contains(contentOf(t, "drills/index.html"), []byte(assets.Home+"drills/index.png")) {
		t.Error("a page does not name its image")
	}
}

func TestSitemapListsEachKindOfPage(t *testing.T) {
	const home = "https://example.com/etcd/"
	urls := func(text []byte) []string {
		var sitemap struct {
			URLs []string `xml:"url>loc"`
		}
		if err := xml.Unmarshal(text, &sitemap); err != nil {
			t.Fatal(err)
		}
		return sitemap.URLs
	}
	text := contentOf(t, "sitemap.xml")
	if listed := urls(text); len(listed) > 0 {
		t.Errorf("without the site's URL, the sitemap lists %q", listed)
	}
	listed := urls(assets.SetHome(text, home))
	for _, want := range []string{"", "lessons/", "gallery.html", "docs/", "guide/vi/recipes/backup.html"} {
		if !slices.Contains(listed, home+want) {
			t.Errorf("the sitemap lacks /%s", want)
		}
	}
}

func TestSearchGivesNoAnswerAway(t *testing.T) {
	var index []search.Entry
	if err := json.Unmarshal(contentOf(t, "guide/search.json"), &index); err != nil {
		t.Fatal(err)
	}
	byURL := map[string]search.Entry{}
	for _, e := range index {
		byURL[e.URL] = e
	}
	if e := byURL["../drills/O1/"]; e.Text == "" || strings.Contains(e.Text+e.Hidden, "disk") {
		t.Errorf("the drill about a slow disk is %+v", e)
	}
	if e := byURL["../lessons/T7/"]; strings.Contains(e.Text, "split vote") || !strings.Contains(e.Hidden, "split vote") {
		t.Errorf("the lesson about a split vote is %+v", e)
	}
}
