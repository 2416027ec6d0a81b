package drive

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
)

// injectingProxy is an HTTP proxy that makes up for what classic WebDriver lacks: it runs a script first in every
// document, and reports failed requests. It only ever connects to 127.0.0.1.
type injectingProxy struct {
	*httptest.Server
	script atomic.Value // string
}

func startInjectingProxy(complain func(string)) *injectingProxy {
	p := &injectingProxy{}
	p.script.Store("")
	forward := &httputil.ReverseProxy{
		Transport: &http.Transport{},
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme = "http" // WebKit may ask for a ws: URL instead of a tunnel.
			r.Out.URL.Host = net.JoinHostPort("127.0.0.1", r.In.URL.Port())
			r.Out.Header.Del("Accept-Encoding")
		},
		ModifyResponse: func(r *http.Response) error {
			if r.StatusCode >= http.StatusBadRequest && r.Request.URL.Path != "/favicon.ico" {
				complain(fmt.Sprintf("network: status %d %s", r.StatusCode, r.Request.URL))
			}
			if strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") && r.StatusCode == http.StatusOK &&
				r.Request.Header.Get("Sec-Fetch-Dest") != "empty" {
				return p.inject(r)
			}
			return nil
		},
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
	p.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch host := r.URL.Hostname(); {
		case host != "127.0.0.1" && host != "localhost" && host != InsecureHost:
			http.Error(w, "tests reach only this machine", http.StatusForbidden)
		case r.Method == http.MethodConnect:
			tunnel(w, net.JoinHostPort("127.0.0.1", r.URL.Port()))
		default:
			forward.ServeHTTP(w, r)
		}
	}))
	return p
}

var doctype = regexp.MustCompile(`(?i)^(\s*<!doctype html>)?`)

// inject puts the script at the top of a document, and lets it through the document's content security policy.
func (p *injectingProxy) inject(r *http.Response) error {
	page, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	if policy := r.Header.Get("Content-Security-Policy"); policy != "" {
		r.Header.Set("Content-Security-Policy", strings.Replace(policy, "script-src ", "script-src 'nonce-test' ", 1))
	}
	at := doctype.FindIndex(page)[1]
	page = fmt.Appendf(nil, `%s<script nonce="test">document.currentScript.remove(); (() => {%s`+"\n})()</script>%s",
		page[:at], p.script.Load(), page[at:])
	r.Header.Set("Content-Type", "text/html; charset=utf-8") // The meta element is now too far down to count.
	r.Header.Set("Content-Length", strconv.Itoa(len(page)))
	original := r.Body
	r.Body = io.NopCloser(bytes.NewReader(page))
	return original.Close()
}

// tunnel answers CONNECT, which is how a browser sends WebSockets through a proxy.
func tunnel(w http.ResponseWriter, address string) {
	server, err := net.Dial("tcp", address)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	defer func() { _ = server.Close() }()
	browser, buffered, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	defer func() { _ = browser.Close() }()
	_, _ = io.WriteString(browser, "HTTP/1.1 200 OK\r\n\r\n")
	go func() {
		_, _ = io.Copy(server, buffered)
		_ = server.Close()
	}()
	_, _ = io.Copy(browser, server)
}
