package edge

import (
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/classtest"
)

func fetch(t *testing.T, method, url, body string) (*http.Response, []byte) {
	t.Helper()
	r, err := http.NewRequest(method, url, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	res, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	data, err := io.ReadAll(res.Body)
	if err != nil {
		t.Fatal(err)
	}
	return res, data
}

func share(t *testing.T, home, run string) (url string) {
	t.Helper()
	res, body := fetch(t, "POST", home+"api/runs", run)
	if res.StatusCode != http.StatusCreated {
		t.Fatalf("status %d: %.200s", res.StatusCode, body)
	}
	return res.Header.Get("Location")
}

// TestClosingSocketStaysOut waits longer than the 10 s after which workerd puts an idle object to sleep.
func TestClosingSocketStaysOut(t *testing.T) {
	t.Parallel()
	classtest.ClosingSocket(t, start(t), func() { time.Sleep(15 * time.Second) })
}

// TestPicturesAreCachedAndDrawingIsLimited allows three requests a minute to reach Go.
func TestPicturesAreCachedAndDrawingIsLimited(t *testing.T) {
	home, _ := launch(t, "strict")
	picture := share(t, home, "#v=1&t=1000000") + ".svg"
	_, drawn := fetch(t, "GET", picture, "")
	for range 10 {
		res, cached := fetch(t, "GET", picture+"?utm_source="+rand.Text(), "")
		if res.Header.Get("Cf-Cache-Status") != "HIT" || string(cached) != string(drawn) {
			t.Fatalf("the picture did not come from the cache: %d %v", res.StatusCode, res.Header)
		}
	}
	for range 1000 { // A new minute may begin meanwhile.
		if res, body := fetch(t, "POST", home+"api/runs", ""); res.StatusCode == http.StatusTooManyRequests {
			if !strings.Contains(string(body), `"code":"too_many"`) {
				t.Errorf("the refusal is %s", body)
			}
			return
		}
	}
	t.Error("no request was limited")
}

func TestBackupOfALongRunFitsD1(t *testing.T) {
	home, _, restore := launchWithBackup(t, "migrate")
	var commands []string
	for range 300 {
		value := ""
		for range 120 {
			value += rand.Text()
		}
		commands = append(commands, "1000+put+key+"+value)
	}
	share(t, home, "#v=1&a="+strings.Join(commands, ";"))
	share(t, home, "#v=1&a=1000+put+greeting+%22it's%22")
	var report struct {
		Before, After int
		Same          bool
	}
	if err := json.Unmarshal(restore(), &report); err != nil {
		t.Fatal(err)
	}
	if report.Before < 500_000 || report.After > 100_000 || !report.Same {
		t.Errorf("got %+v, want a long statement split into ones of at most 100,000 bytes, and the same rows", report)
	}
}
