package browser

import (
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// liveCluster is a running `etcdscope cluster --open`.
type liveCluster struct {
	t                       *testing.T
	page, endpoint, control string
	kill                    func()
}

func startCluster(t *testing.T) liveCluster {
	t.Helper()
	program, dir, err := site.Program()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(program, "cluster", "--open", "--port", "0", "--site", dir)
	cmd.Env = []string{} // Without a PATH, it starts no browser of its own.
	printed, kill := startProgram(t, cmd)
	find := func(before string) string {
		return regexp.MustCompile(before + `"?([^\s,"]+)`).FindStringSubmatch(printed)[1]
	}
	return liveCluster{t, find("shown at "), find("ETCDCTL_ENDPOINTS="), find("ETCDSCOPE_CONTROL="), kill}
}

func (c liveCluster) post(url, body string) {
	c.t.Helper()
	response, err := http.Post(url, "text/plain", strings.NewReader(body))
	if err != nil {
		c.t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	if answer, _ := io.ReadAll(response.Body); response.StatusCode != http.StatusOK {
		c.t.Fatalf("%s: %s: %s", body, response.Status, answer)
	}
}

// put writes as a real program would, through the JSON gateway.
func (c liveCluster) put(key string) {
	c.t.Helper()
	c.post(c.endpoint+"/v3/kv/put", fmt.Sprintf(`{"key":%q}`, base64.StdEncoding.EncodeToString([]byte(key))))
}

func TestThePageFollowsARunningCluster(t *testing.T) {
	c := startCluster(t)
	s := scope{chromium.Open(t, c.page, drive.Setting{RealTime: true}), t}
	s.See("#transport .live", "Live")
	s.wants("table log")
	c.put("/<b>real</b>")
	s.See(".log", "/<b>real</b>")

	s.enter("crash n3")
	c.post(c.control, "run until n3.up == false within 5m")
	s.becomes("n3", "down")

	s.pause()
	s.See("#transport .live", "Go live")
	c.post(c.control, "restart n3")
	c.put("/meanwhile")
	if s.Sees(".log", "/meanwhile") {
		t.Error("a paused page has moved on")
	}
	s.Click("#transport .live")
	s.isNot("n3", "down")
	s.See(".log", "/meanwhile")

	s.Reload()
	s.See("#transport .live", "Live")

	s.choose("run", "fresh")
	s.ClickText("#dlg-fresh button", "Start")
	s.Gone("#transport .live", "Live")
	c.post(c.control, "crash n2")
	drive.Eval[bool](s.Page, "history.back(), true")
	s.See("#transport .live", "Live")
	s.becomes("n2", "down")

	s.Expect("/api/cluster/feed") // Browsers log the refused connection.
	c.kill()
	s.See("body", "The connection to the cluster was lost")
}

func TestTheSimulatorLinkReturnsToTheCluster(t *testing.T) {
	c := startCluster(t)
	s := scope{chromium.Open(t, c.page, drive.Setting{RealTime: true}), t}
	s.See("#transport .live", "Live")
	home, _, _ := strings.Cut(c.page, "#")
	for _, page := range []string{"lessons/", "lessons/S1/"} {
		s.Go(home + page)
		s.Gone("#transport .live", "Live")
		s.ClickText(".site-header nav a", "Simulator")
		s.See("#transport .live", "Live")
		s.Wait("the cluster's address", `location.hash.startsWith('#cluster=')`)
	}
}

func TestAClassDoesNotReplaceTheClusterWithACopy(t *testing.T) {
	c := startCluster(t)
	s := scope{chromium.Open(t, c.page, drive.Setting{RealTime: true}), t}
	s.See("#transport .live", "Live")
	openClassWith(t, s)
	home, _, _ := strings.Cut(c.page, "#")
	s.Go(home + "lessons/")
	s.Go(c.page)
	s.See(".class p", "")
	s.enter("crash n3")
	c.post(c.control, "run until n3.up == false within 2m")
	s.See("#transport .live", "Live")
}

func TestThePageRefusesAnEarlierClustersAddress(t *testing.T) {
	c := startCluster(t)
	s := scope{chromium.Open(t, c.page+"x", drive.Setting{RealTime: true}), t}
	s.Expect("401")
	s.See("body", "belongs to an earlier cluster")

	drive.Eval[bool](s.Page, fmt.Sprintf("location.assign(%q), true", c.page))
	s.See("#transport .live", "Live")
	s.Gone("body", "belongs to an earlier cluster")
}

func TestARecordingOpensOnThePage(t *testing.T) {
	file, err := filepath.Abs("../../internal/headless/recording/testdata/v1.rec")
	if err != nil {
		t.Fatal(err)
	}
	s := open(t, "", drive.Setting{})
	s.Drop(s.At("#canvas", ""), file)
	s.See("body", "Opened v1.rec")
	s.See("#transport .time", "1.612")
	s.becomes("n1", "down")
}
