package site

import (
	"encoding/json"
	"html"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/link"
)

// The size that a run is shown in elsewhere, unless the other site has less room.
const (
	embedWidth  = 800
	embedHeight = 560
)

// oembed says how another site can show a run, given by its address here or by a link to the page
// (https://oembed.com, section 2).
func (s *site) oembed(w http.ResponseWriter, r *http.Request) error {
	query := r.URL.Query()
	if f := query.Get("format"); f != "" && f != "json" {
		return &Failure{Status: http.StatusNotImplemented, Code: "no_format", Message: "Only format=json is supported."}
	}
	asked, found := strings.CutPrefix(query.Get("url"), s.home(r))
	if !found {
		return &Failure{Status: http.StatusNotFound, Code: "no_run", Message: "url is not an address on this site.",
			Where: "url"}
	}
	id, kept := strings.CutPrefix(asked, "r/")
	fragment := asked
	if kept {
		var err error
		if fragment, err = s.find(r.Context(), id); err != nil {
			return err
		}
	}
	run, err := link.Decode(fragment, nil)
	if err != nil {
		return err
	}
	if fragment, err = canonical(run); err != nil {
		return err
	}
	width, height := within(query, "maxwidth", embedWidth), within(query, "maxheight", embedHeight)
	answer := map[string]any{
		"version": "1.0", "type": "rich", "provider_name": "etcdscope", "provider_url": s.home(r), "title": title(run),
		"width": width, "height": height,
		"html": `<iframe src="` + html.EscapeString(s.home(r)+"embed.html"+fragment) + `" title="` +
			html.EscapeString(title(run)) + `" width="` + strconv.Itoa(width) + `" height="` + strconv.Itoa(height) +
			`" loading="lazy" allow="fullscreen; clipboard-write" style="border:0"></iframe>`,
	}
	if pixels := thumbnailWidth(query); kept && pixels >= pictureWidthMin {
		thumbnail := s.home(r) + "r/" + id + ".png"
		if pixels < int(stillSize.W) {
			thumbnail += "?width=" + strconv.Itoa(pixels)
		}
		answer["thumbnail_url"], answer["thumbnail_width"], answer["thumbnail_height"] = thumbnail, pixels,
			pictureHeight(pixels)
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Access-Control-Allow-Origin", "*")
	return json.NewEncoder(w).Encode(answer)
}

// thumbnailWidth is the width of the largest picture that fits maxwidth and maxheight.
func thumbnailWidth(query url.Values) int {
	width, height := int(stillSize.W), int(stillSize.H)
	return min(within(query, "maxwidth", width), within(query, "maxheight", height)*width/height)
}

// within is a length, or less if there is less room.
func within(query url.Values, key string, most int) int {
	if n, err := strconv.Atoi(query.Get(key)); err == nil && n > 0 {
		return min(n, most)
	}
	return most
}
