package site

import (
	"math"
	"net/http"
	"strconv"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/still"
)

// stillSize is the canvas of a still: the proportions that previews of links have.
var stillSize = scene.Size{W: 1200, H: 630}

// pictureWidthMin is the width, in pixels, of the smallest PNG.
const pictureWidthMin = 32

// pictureHeight is the height of a PNG of this width.
func pictureHeight(width int) int {
	return int(math.Round(stillSize.H * (float64(width) / stillSize.W)))
}

// formats are those of pictures, by how their addresses end.
var formats = [...]struct{ ending, mime string }{{".svg", "image/svg+xml"}, {".png", "image/png"}}

// picture draws a run at the moment t, in µs; without it, at the moment that its link leads to.
func (s *site) picture(w http.ResponseWriter, r *http.Request, id, mime string) error {
	fragment, err := s.find(r.Context(), id)
	if err != nil {
		return err
	}
	run, err := link.Decode(fragment, nil)
	if err != nil {
		return err
	}
	at := run.At
	if t := r.URL.Query().Get("t"); t != "" {
		n, err := strconv.ParseInt(t, 10, 64)
		if err != nil || n < 0 || n > int64(script.TimeMax) {
			return &Failure{http.StatusBadRequest, "no_time", "t must be a number of microseconds from 0 to " +
				strconv.FormatInt(int64(script.TimeMax), 10) + ".", "t", err}
		}
		at = sim.Time(n)
	}
	width := int(stillSize.W)
	if text := r.URL.Query().Get("width"); text != "" {
		n, err := strconv.Atoi(text)
		if err != nil || n < pictureWidthMin || n > width {
			return &Failure{http.StatusBadRequest, "no_width", "width must be a number of pixels from " +
				strconv.Itoa(pictureWidthMin) + " to " + strconv.Itoa(width) + ".", "width", err}
		}
		width = n
	}
	w.Header().Set("Cache-Control", "public, max-age=86400")
	if same(w, r, id+"-"+mime+"-"+strconv.FormatInt(int64(at), 10)+"-"+strconv.Itoa(width)+"-"+version.Current) {
		return nil
	}
	select {
	case s.drawing <- struct{}{}:
		defer func() { <-s.drawing }()
	case <-r.Context().Done():
		return r.Context().Err()
	}
	var data []byte
	if mime == "image/png" {
		data, err = still.PNG(run, at, stillSize, width, s.Still)
	} else {
		var svg string
		svg, err = still.SVG(run, at, stillSize, s.Still)
		data = []byte(svg)
	}
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", mime)
	_, err = w.Write(data)
	return err
}
