package server

import (
	"bytes"
	"html"
	"io/fs"
	"net/http"
	"net/url"

	"github.com/etcdscope/etcdscope/internal/serve"
)

// Pages serves a built site and tells its pages the public URL, which may be nil.
func Pages(files fs.FS, public *url.URL) http.Handler {
	return serve.Files(files, func(_ string, page []byte) ([]byte, error) {
		// A service worker would outlive the server. On a local port it would keep showing this site in place of
		// whatever listens there next, so only a site with its own HTTPS address gets one.
		if public == nil || public.Scheme != "https" {
			page = bytes.Replace(page, []byte(`data-offline="offline.js"`), nil, 1)
		}
		if public != nil {
			page = bytes.Replace(page, []byte("<body "), []byte(`<body data-home="`+html.EscapeString(public.String())+`" `), 1)
		}
		return page, nil
	})
}
