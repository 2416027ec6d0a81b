package compat_test

import (
	"bufio"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/vmihailenco/msgpack/v5"
)

// testdata/server/runs.db was written by the development server of 9bb85aa4. It holds these two runs, and a class in
// the middle of a question. The class is dated in the year 2200, so that it has not ended when the test runs.
const (
	storedRun       = "edf7w-9e_01bIS-z"
	storedPackedRun = "NntAa-ilm-sNnkIA"
	storedClass     = "CX4T9"
)

// startDevserver starts cmd/devserver on a copy of that database, with each flag that it had. To check these tests
// against an older build, name its binary in DEVSERVER.
func startDevserver(t *testing.T) (home string) {
	t.Helper()
	dir, program := t.TempDir(), os.Getenv("DEVSERVER")
	if program == "" {
		program = filepath.Join(dir, "devserver")
		build := exec.Command("go", "build", "-ldflags=-s -w", "-o", program, "../../cmd/devserver")
		if out, err := build.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
	}
	if err := os.CopyFS(dir, os.DirFS("testdata/server")); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(program, "-addr", "127.0.0.1:0", "-no-watch", "-build=false", "-runs", dir+"/runs.db")
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _, _ = cmd.Process.Kill(), cmd.Wait() })
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(strings.TrimPrefix(line, "etcdscope is at "))
}

func TestServer(t *testing.T) {
	t.Parallel()
	home := startDevserver(t)
	t.Run("class", func(t *testing.T) { checkStoredClass(t, home) })
	t.Run("routes", func(t *testing.T) { checkRoutes(t, home) })
}

func checkRoutes(t *testing.T, home string) {
	for _, route := range []struct {
		request, body string
		status        int
		contentType   string
		contains      string // texts with spaces between them
	}{
		{"GET ", "", 200, "text/html", "boot.js"},
		{"GET embed.html", "", 200, "text/html", "embed.js"},
		{"GET etcd-scope.js", "", 200, "text/javascript", "customElements"},
		{"GET lessons/en/index.txt", "", 200, "text/plain", "S4"},
		{"POST api/runs", "#v=1&seed=99", 201, "application/json", `"id": "url": "picture":`},
		{"POST api/runs", "#v=1&members=99", 400, "application/json", `"error": "code":"no_such_run" "message": "where":`},
		{"GET api/runs/" + storedRun, "", 200, "text/plain", "put+/pods/pod1+data1;2000000+crash+n1&t=2500000"},
		{"GET api/runs/" + storedPackedRun, "", 200, "text/plain", "#v=1&z="},
		{"GET api/runs/missing", "", 404, "application/json", `"code":"no_run"`},
		{"GET r/" + storedRun, "", 200, "text/html", `og:title og:url og:image json+oembed url=` + home + "#v=1"},
		{"GET r/" + storedPackedRun + ".svg?t=2500000", "", 200, "image/svg+xml", "<svg n5"},
		{"GET r/" + storedRun + ".png", "", 200, "image/png", "PNG"},
		{"GET oembed?format=json&maxwidth=2000&maxheight=2000&url=" + home + "r/" + storedRun, "", 200, "application/json",
			`"version": "type": "provider_name": "provider_url": "title": "width": "height": "html": "thumbnail_url": ` +
				`"thumbnail_width": "thumbnail_height":`},
		{"POST api/classes", "", 201, "application/json", `"code": "key": "url":`},
		{"GET c/" + storedClass, "", 302, "text/html", home + "#class=" + storedClass},
		{"GET healthz", "", 200, "text/plain", "ok"},
		{"GET openapi.json", "", 200, "application/json", `"/api/runs" "/api/classes/{code}/live"`},
		{"GET metrics", "", 200, "text/plain", "etcdscope_site_requests_total etcdscope_class_pages " +
			"etcdscope_site_request_duration_seconds go_goroutines promhttp_metric_handler_requests_total"},
	} {
		method, path, _ := strings.Cut(route.request, " ")
		r, err := http.NewRequest(method, home+path, strings.NewReader(route.body))
		if err != nil {
			t.Fatal(err)
		}
		res, err := http.DefaultTransport.RoundTrip(r)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(res.Body)
		if res.Body.Close() != nil || err != nil || res.StatusCode != route.status ||
			!strings.HasPrefix(res.Header.Get("Content-Type"), route.contentType) {
			t.Errorf("%s: status %d, %s, %v", route.request, res.StatusCode, res.Header.Get("Content-Type"), err)
		}
		for _, text := range strings.Fields(route.contains) {
			if !strings.Contains(string(body), text) {
				t.Errorf("%s: %s is missing from %.300s", route.request, text, body)
			}
		}
	}
}

// checkStoredClass speaks the class protocol as plain msgpack arrays, as a page cached by a browser still would.
func checkStoredClass(t *testing.T, home string) {
	const run = `[1,"#v=1\u0026m=0.1\u0026seed=7",0,[[1000,"crash n1"]],2000,0,"",""]`
	for _, page := range []struct{ key, want string }{
		{"TEACHERKEY", `[1,true,` + run + `,1,["Which side can write?",["left","right"],1],null,0,[0,1],false,0,` +
			`[["Team 1","#v=1\u0026seed=8"]],false,"",""]`},
		{"student", `[1,false,` + run + `,1,["Which side can write?",["left","right"],-1],1,1,null,false,0,null,false,"",""]`},
	} {
		conn, _, err := websocket.Dial(t.Context(), home+"api/classes/"+storedClass+"/live", nil)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = conn.CloseNow() })
		enter, err := msgpack.Marshal([]any{1, 0, page.key, nil, nil, 0, "", ""})
		if err == nil {
			err = conn.Write(t.Context(), websocket.MessageBinary, enter)
		}
		if err != nil {
			t.Fatal(err)
		}
		var answer any
		_, message, err := conn.Read(t.Context())
		if err == nil {
			err = msgpack.Unmarshal(message, &answer)
		}
		if got, _ := json.Marshal(answer); err != nil || string(got) != page.want {
			t.Errorf("%s got\n%s, want\n%s: %v", page.key, got, page.want, err)
		}
	}
}
