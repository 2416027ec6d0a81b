package browser

import (
	"bytes"
	"compress/zlib"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

func TestCompatEmbedsRefuseBadRequests(t *testing.T) {
	t.Parallel()
	p := openEmbed(t, `run="`+three+`&t=1000000" actions="write"`)
	for request, want := range map[string]string{
		"do('#'.repeat(1e6 + 1))": "expected a string",
		"speed(100001)":           "a number from",
		"exportImage('gif')":      "expected one of svg, png",
		"ask('constructor')":      "unknown request",
	} {
		if got := drive.Eval[string](p, "one."+request+".then(() => 'accepted', String)"); !strings.Contains(got, want) {
			t.Errorf("%s: %.200s, want %q", request, got, want)
		}
	}

	// Only the embedding document can ask for a new port, and only the element's own frame can hand one over.
	drive.Eval[bool](p, "(window.first = one.port, true)")
	p.WaitInFrame("a hello from the frame itself", `dispatchEvent(new MessageEvent('message',
		{ data: { 'etcd-scope': 1, type: 'hello' }, source: window }))`)
	drive.Eval[bool](p, `one.pause().then(() => true)`)
	if !drive.Eval[bool](p, "one.port === first") {
		t.Error("a hello that did not come from the document replaced the port")
	}
	if !drive.Eval[bool](p, `(window.first = one.port, dispatchEvent(new MessageEvent('message', { source: window,
		origin: new URL(one.frame.src).origin, data: { 'etcd-scope': 1, type: 'ready' },
		ports: [new MessageChannel().port1] })), one.port === first)`) {
		t.Fatal("the element took a port from another window")
	}

	for _, line := range []string{"put a 1; crash n1", "put a 1 && crash n1", "etcdctl --debug member remove n1",
		"at 9s crash n1", `expect error "is running" from crash n1`, "config members=5"} {
		p.WaitInFrame("a line", fmt.Sprintf(`((input) => { document.getElementById('banner').hidden = true;
			input.value = %q; input.form.requestSubmit(); return true })(document.getElementById('input'))`, line))
		p.WaitInFrame("the refusal of "+line, `((banner) => !banner.hidden && banner.textContent.includes('turned off'))(
			document.getElementById('banner'))`)
	}
}

func TestCompatEmbedsRefuseBadAttributes(t *testing.T) {
	t.Parallel()
	for attributes, want := range map[string]string{
		`lesson="S4" seed="3"`: "its own seed", `actions="write everything"`: "one of write",
	} {
		p := openEmbed(t, attributes)
		p.Wait("the error about "+attributes, fmt.Sprintf("events.error.some((e) => e.text.includes(%q))", want))
	}
}

func TestCompatPageRefusesWhatIsTooLarge(t *testing.T) {
	t.Parallel()
	s := open(t, three+"&t=1000000", drive.Setting{})
	s.See("#transport .time", "1.000")

	file := filepath.Join(t.TempDir(), "large.txt")
	if err := os.WriteFile(file, []byte(five+strings.Repeat(" ", 3<<20)), 0o644); err != nil {
		t.Fatal(err)
	}
	s.Drop(drive.Point{X: 400, Y: 400}, file)
	s.See("#banner", "too large for a run")

	// A short link to a lesson can unpack to any size. Quotes make a smaller one too long to store.
	for want, text := range map[string]string{
		"cut off or too long": strings.Repeat("a", 1<<20), "This lesson is too long": strings.Repeat(`"`, 20_000),
	} {
		var packed bytes.Buffer
		w := zlib.NewWriter(&packed)
		_, err := w.Write([]byte("track start\x00" + text))
		if err := errors.Join(err, w.Close()); err != nil {
			t.Fatal(err)
		}
		s.wants("open #own=" + base64.RawURLEncoding.EncodeToString(packed.Bytes()))
		s.See("#banner", want)
	}
}
