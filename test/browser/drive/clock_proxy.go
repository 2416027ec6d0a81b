package drive

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"path"
	"strings"
)

// ProxyWithWorkerClock serves the site at target with the test clock prepended to worker.js. A browser can preload a
// script into documents but not into workers, and the site's security policy allows only workers of its own origin.
//
// A page that is served without this proxy still runs on the test clock, but its engine measures its time budget per
// frame in real time. The caller closes the server.
func ProxyWithWorkerClock(target string) (*httptest.Server, error) {
	to, err := url.Parse(target)
	if err != nil {
		return nil, err
	}
	isWorker := func(r *http.Request) bool { return path.Base(r.URL.Path) == "worker.js" }
	return httptest.NewServer(&httputil.ReverseProxy{
		Transport: &http.Transport{DisableCompression: true},
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(to)
			r.Out.Host = r.In.Host
			if isWorker(r.In) {
				r.Out.Header.Del("Accept-Encoding")
			}
		},
		ModifyResponse: func(r *http.Response) error {
			if isWorker(r.Request) && r.StatusCode == http.StatusOK {
				r.Header.Del("Content-Length")
				r.ContentLength = -1
				r.Body = struct {
					io.Reader
					io.Closer
				}{io.MultiReader(strings.NewReader("'use strict';\n{\n"+clockSource+"}\n"), r.Body), r.Body}
			}
			return nil
		},
		// The page reports a failed request itself, and one that it cancels is no failure.
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
			http.Error(w, err.Error(), http.StatusBadGateway)
		},
	}), nil
}
