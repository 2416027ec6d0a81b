package share

import (
	"fmt"
	"html"
	"strings"
	"testing"

	"rsc.io/qr"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/ui/fixture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/options"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

func TestALinkPlaysFromWhatWasChosen(t *testing.T) {
	const moment = "https://x.example/#v=1&members=3&t=2000000"
	for from, want := range map[string]string{"": moment, "0": moment + "&play=0", "1500000": moment + "&play=1500000"} {
		got := Offer{Moment: moment, Start: from}.Fragment()
		if got != want {
			t.Errorf("from %q it is %s, want %s", from, got, want)
		}
		if r, err := link.Decode(linkIn(got), nil); err != nil || r.Plays != (from != "") {
			t.Errorf("%s holds %+v, %v", got, r, err)
		}
	}
}

// TestWhatIsOfferedOfALink makes the dialog for links of several lengths: what would not work is not offered, and the
// dialog says what does.
func TestWhatIsOfferedOfALink(t *testing.T) {
	const second = 1_000_000
	const linkBranch, linkLong = "only the current branch", "truncate links"
	const linkNotDrawn, linkTooLong = "too long for a QR code", "too long for a link"
	f := fixture.Three()
	f.Playback.Now = 3 * second
	f.Timeline.Marks = []wire.Mark{{At: second, Kind: mark.Election, Text: "n1 leads"}, {At: 4 * second, Text: "n2 leads"}}
	if page := h.HTML(Form(&options.Options{}, Offer{Moment: "#v=1"}, f)); strings.Contains(page, linkBranch) {
		t.Error("a run without branches is said to have some")
	}
	f.Branches = make([]wire.Branch, 2)
	for _, c := range []struct {
		length     int
		said, left []string
	}{
		{300, []string{linkBranch, "1.000 s · n1 leads", "300 characters", "copy share-link", "<path",
			"https://x.example/embed.html#v=1&amp;amp;seed", "https://x.example/etcd-scope.js",
			"&lt;etcd-scope run=&#34;#v=1&amp;amp;seed"},
			[]string{"n2 leads", linkLong, linkNotDrawn, linkTooLong}},
		{maxQRCode + 1, []string{linkNotDrawn, "copy share-link"}, []string{linkLong, "<path"}},
		{shortLink + 1, []string{linkLong, linkNotDrawn, "copy share-link"}, []string{"<path"}},
		{maxLink + 1, []string{linkTooLong, "8001 characters", "primary", "export mermaid 2800000"},
			[]string{"copy ", "<path", "&lt;iframe"}},
	} {
		o := options.Options{Home: "https://x.example/", Embed: "https://x.example/embed.html"}
		link := "#v=1&seed=1"
		link += strings.Repeat("0", c.length-len(o.Home+link))
		page := h.HTML(Form(&o, Offer{Moment: link}, f))
		for _, text := range c.said {
			if !strings.Contains(page, text) {
				t.Errorf("%d characters: %q is missing in\n%.3000s", c.length, text, page)
			}
		}
		for _, text := range c.left {
			if strings.Contains(page, text) {
				t.Errorf("%d characters: %q is there", c.length, text)
			}
		}
	}
}

func TestEachInstantIsOfferedOnce(t *testing.T) {
	f := fixture.Three()
	f.Playback.Now = 3_000_000
	f.Timeline.Marks = []wire.Mark{{At: 1_000_000, Text: "shell 'etcdctl put $key v1'", Label: "etcdctl put"},
		{At: 1_000_000, Text: "put image v1"}}
	page := h.HTML(starts(f, ""))
	if !strings.Contains(page, "· etcdctl put<") || strings.Contains(page, "put image") {
		t.Error(page)
	}
}

func TestAFileHoldsALink(t *testing.T) {
	for text, want := range map[string]string{"https://x.example/#v=1&members=3\n": "#v=1&members=3", "#v=1": "#v=1",
		"Look: https://x.example/#v=1&t=5 (mine)": "#v=1&t=5", " nonsense #1": "", "": ""} {
		if got := linkIn(text); got != want {
			t.Errorf("in %q the link is %q, want %q", text, got, want)
		}
	}
}

// TestTheDrawnLinkIsItsCode reads the path of the picture back, module by module, with the margin of four that a camera
// wants.
func TestTheDrawnLinkIsItsCode(t *testing.T) {
	const address = "https://x.example/#v=1&members=3"
	code, err := qr.Encode(address, qr.L)
	if err != nil {
		t.Fatal(err)
	}
	picture := QRCode(address)
	size := code.Size + 8
	if box, _ := picture.Get("viewBox"); box != fmt.Sprintf("-4 -4.5 %d %d", size, size) {
		t.Errorf("a code of %d modules is drawn in %s", code.Size, box)
	}
	path, _ := picture.Kids[0].Get("d")
	black := map[[2]int]bool{}
	for part := range strings.SplitSeq(path[1:], "M") {
		var x, y, n int
		if _, err := fmt.Sscanf(part, "%d %dh%d", &x, &y, &n); err != nil {
			t.Fatalf("%q: %v", part, err)
		}
		for ; n > 0; n-- {
			black[[2]int{x, y}] = true
			x++
		}
	}
	for y := -1; y <= code.Size; y++ {
		for x := -1; x <= code.Size; x++ {
			if black[[2]int{x, y}] != code.Black(x, y) {
				t.Fatalf("the module at %d, %d is drawn black: %v", x, y, !code.Black(x, y))
			}
		}
	}
}

func TestEmbedCodeEscapesTheAddress(t *testing.T) {
	const home = `https://x.example/"><b>/`
	form := h.HTML(Form(&options.Options{Home: home, Embed: home + "embed.html"}, Offer{Moment: "#v=1"}, fixture.Three()))
	// Unescaping once gives the code as it is copied. Only the plain link may have the address as it is.
	if n := strings.Count(html.UnescapeString(form), home); n != 1 {
		t.Errorf("the address appears unescaped %d times:\n%s", n, form)
	}
}
