package site

import (
	"html"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/web/link"
)

// open leads to the page with a run. The fragment is no part of an address that a server can redirect crawlers to, so
// this is a small page of its own, with what they look for.
func (s *site) open(w http.ResponseWriter, r *http.Request) error {
	id := r.PathValue("id")
	for _, f := range formats {
		if id, picture := strings.CutSuffix(id, f.ending); picture {
			return s.limited(func(w http.ResponseWriter, r *http.Request) error { return s.picture(w, r, id, f.mime) })(w, r)
		}
	}
	fragment, err := s.find(r.Context(), id)
	if err != nil {
		return err
	}
	w.Header().Set("Cache-Control", "public, max-age=300")
	if same(w, r, id+"-"+version.Current) {
		return nil
	}
	run, err := link.Decode(fragment, nil)
	if err != nil {
		return err
	}
	here, title := s.home(r)+"r/"+id, title(run)
	head := `<meta http-equiv="refresh" content="0;url=` + html.EscapeString(s.home(r)+fragment) + `">`
	for _, tag := range [][2]string{{"og:type", "website"}, {"og:site_name", "etcdscope"}, {"og:title", title},
		{"og:description", "A simulated etcd cluster that you can watch, rewind and change."}, {"og:url", here},
		{"og:image", here + ".png"}, {"og:image:width", strconv.Itoa(int(stillSize.W))}} {
		head += `<meta property="` + tag[0] + `" content="` + html.EscapeString(tag[1]) + `">`
	}
	head += `<link rel="alternate" type="application/json+oembed" href="` +
		html.EscapeString(s.home(r)+"oembed?url="+url.QueryEscape(here)) + `">`
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	_, err = w.Write([]byte(page(title, head,
		`<p><a href="`+html.EscapeString(s.home(r)+fragment)+`">Open the run</a></p>`)))
	return err
}

// title names a run by what is shown of it.
func title(r link.Run) string {
	members := "a cluster"
	for _, p := range r.Config {
		if p.Key == "members" {
			members = p.Value + " members"
		}
	}
	return "etcd: " + members + " at " + text.Clock(r.At)
}

// page is a page of this package: it is seen for a moment, or says what went wrong.
func page(title, head, body string) string {
	return `<!doctype html><html lang="en"><head><meta charset="utf-8">` +
		`<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>` +
		html.EscapeString(title) + "</title>" + head + `<style>body{font:16px/1.5 system-ui,sans-serif;margin:3em auto;` +
		`max-width:40em;padding:0 1em}</style></head><body><h1>` + html.EscapeString(title) + "</h1>" + body +
		"</body></html>\n"
}
