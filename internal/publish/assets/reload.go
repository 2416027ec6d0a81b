package assets

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"fmt"
	"net/http"
)

//go:embed reload.js
var reloadScript []byte

// withReload adds the reloading script to a page. The script gets the version that the page belongs to: what changes
// while the page loads is then seen, too.
func (s *server) withReload(page []byte) []byte {
	if !s.Reload {
		return page
	}
	state, _ := s.Status.Now()
	tag := fmt.Sprintf(`<script src="%sreload.js" data-version="%s" defer></script>`, devPrefix, state.Version)
	if at := bytes.LastIndex(page, []byte("</body>")); at >= 0 {
		page = append(page[:at:at], append([]byte(tag), page[at:]...)...)
	} else {
		page = append(page, tag...)
	}
	return page
}

// events streams the state of the build, now and at each change, until the page goes away.
func events(status *Status) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		stream := http.NewResponseController(w)
		for {
			state, changed := status.Now()
			data, err := json.Marshal(state)
			if err != nil {
				return
			}
			if _, err := fmt.Fprintf(w, "data: %s\n\n", data); err != nil {
				return
			}
			if err := stream.Flush(); err != nil {
				return
			}
			select {
			case <-changed:
			case <-status.stopped:
				return
			case <-r.Context().Done():
				return
			}
		}
	})
}
