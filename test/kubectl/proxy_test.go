package kubectl

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/recording"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
)

// longest is how much of a request's or an answer's body is written down.
const longest = 20_000

// proxy stands between one kubectl and the API server and notes what they say.
type proxy struct {
	*httptest.Server
	mu   sync.Mutex
	list []*recording.Exchange
}

func newProxy(t *testing.T, config *rest.Config) *proxy {
	transport, err := rest.TransportFor(config)
	if err != nil {
		t.Fatal(err)
	}
	target, err := url.Parse(config.Host)
	if err != nil {
		t.Fatal(err)
	}
	p := &proxy{}
	forward := &httputil.ReverseProxy{Transport: transport, FlushInterval: -1, ModifyResponse: p.answer,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Header.Del("Accept-Encoding")
			if strings.Contains(r.Out.Header.Get("Accept"), "as=Table") {
				// ours prints the objects: they are to come with the rows
				q := r.Out.URL.Query()
				q.Set("includeObject", "Object")
				r.Out.URL.RawQuery = q.Encode()
			}
		}}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if discovery(r.URL.Path) {
			forward.ServeHTTP(w, r)
			return
		}
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
		e := &recording.Exchange{Request: strings.TrimSpace(r.Method + patchType(r) + " " + r.URL.RequestURI() + " " +
			plain(body, true))}
		p.mu.Lock()
		p.list = append(p.list, e)
		p.mu.Unlock()
		forward.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), key{}, e)))
	}))
	return p
}

// key is that of the exchange in a request's context.
type key struct{}

// discovery reports whether kubectl keeps the answer on its disk, or asks for a schema.
func discovery(path string) bool {
	parts := strings.Split(strings.Trim(path, "/"), "/")
	return parts[0] == "openapi" || parts[0] == "api" && len(parts) <= 2 || parts[0] == "apis" && len(parts) <= 3
}

// patchType says how the body of a patch is meant, as in "PATCH:merge".
func patchType(r *http.Request) string {
	kind := strings.TrimSuffix(strings.TrimPrefix(r.Header.Get("Content-Type"), "application/"), "+json")
	if kind = strings.TrimSuffix(strings.TrimSuffix(kind, "-patch"), "+yaml"); r.Method != http.MethodPatch {
		return ""
	}
	return ":" + kind
}

func (p *proxy) answer(r *http.Response) error {
	e, ok := r.Request.Context().Value(key{}).(*recording.Exchange)
	if !ok {
		return nil
	}
	e.Code = r.StatusCode
	if watches, _ := strconv.ParseBool(r.Request.URL.Query().Get("watch")); watches && r.StatusCode == http.StatusOK {
		from, to := io.Pipe()
		r.Body = &tee{ReadCloser: r.Body, to: to}
		go p.events(from, e)
		return nil
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	e.Answer = plain(body, named(r.Request.URL.Path))
	return nil
}

func (p *proxy) events(from io.Reader, e *recording.Exchange) {
	lines := bufio.NewReader(from)
	for {
		s, err := lines.ReadBytes('\n')
		if err != nil {
			return
		}
		p.mu.Lock()
		e.Events = append(e.Events, plain(s, true))
		p.mu.Unlock()
	}
}

// tee passes on what is read.
type tee struct {
	io.ReadCloser
	to *io.PipeWriter
}

func (t *tee) Read(b []byte) (int, error) {
	n, err := t.ReadCloser.Read(b)
	if n > 0 {
		_, _ = t.to.Write(b[:n])
	}
	if err != nil {
		_ = t.to.Close()
	}
	return n, err
}

// exchanges returns what has been said.
func (p *proxy) exchanges() (list []recording.Exchange) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, e := range p.list {
		list = append(list, *e)
	}
	return list
}

// named reports whether a path is that of one object.
func named(path string) bool {
	parts := strings.Split(strings.Trim(path, "/"), "/")
	if parts[0] == "apis" {
		parts = parts[1:]
	}
	return len(parts)%2 == 0
}

// plain writes JSON on one line with ordered fields: objects for tables, nothing about managed fields.
func plain(body []byte, one bool) string {
	if bytes.HasPrefix(body, []byte("k8s\x00")) { // protobuf, which typed clients speak
		o, _, err := scheme.Codecs.UniversalDeserializer().Decode(body, nil, nil)
		if err != nil {
			return err.Error()
		}
		if body, err = json.Marshal(o); err != nil {
			return err.Error()
		}
	}
	var v map[string]any
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	if err := d.Decode(&v); err != nil {
		return cut(strings.ReplaceAll(string(bytes.TrimSpace(body)), "\n", " "))
	}
	if event, ok := v["object"].(map[string]any); ok && v["type"] != nil {
		v["object"] = objects(event, true)
	} else {
		v = objects(v, one)
	}
	unmanaged(v)
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if err := e.Encode(v); err != nil {
		return err.Error()
	}
	return cut(strings.TrimSuffix(b.String(), "\n"))
}

func cut(s string) string {
	if len(s) > longest {
		return fmt.Sprintf("(%d bytes)", len(s))
	}
	return s
}

// objects returns what a table is of: the only object, or a list.
func objects(v map[string]any, one bool) map[string]any {
	rows, _ := v["rows"].([]any)
	if v["kind"] != "Table" {
		return v
	}
	var items []any
	for _, row := range rows {
		items = append(items, row.(map[string]any)["object"])
	}
	if one && len(items) == 1 {
		return items[0].(map[string]any)
	}
	return map[string]any{"kind": "List", "apiVersion": "v1", "metadata": v["metadata"], "items": items}
}

func unmanaged(v any) {
	switch v := v.(type) {
	case map[string]any:
		if v["managedFields"] != nil && v["name"] != nil {
			delete(v, "managedFields")
		}
		for _, x := range v {
			unmanaged(x)
		}
	case []any:
		for _, x := range v {
			unmanaged(x)
		}
	}
}
