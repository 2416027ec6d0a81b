// Package control is the HTTP interface through which tests and the page act on a real-time cluster, and follow it.
package control

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// The routes. Each needs the token as its "token" parameter.
const (
	CommandsPath = "/api/cluster/commands" // POST a script. It is answered when the script has ended
	FeedPath     = "/api/cluster/feed"     // GET the recording from the offset in the "from" parameter
)

// nextHeader has the offset from which a follower continues.
const nextHeader = "Etcdscope-Next"

// scriptsMax limits the scripts that run at a time.
const scriptsMax = 64

// Handler serves the routes of one cluster.
type Handler struct {
	cluster *realtime.Cluster
	token   string
	mux     *http.ServeMux
	scripts chan struct{} // has a value for each that runs

	followed atomic.Int64 // when the feed was last read, in Unix nanoseconds
}

// New returns a handler. Pages serves the site. If it is nil, there is no feed either.
func New(c *realtime.Cluster, token string, pages http.Handler) *Handler {
	h := &Handler{cluster: c, token: token, mux: http.NewServeMux(), scripts: make(chan struct{}, scriptsMax)}
	h.mux.HandleFunc(CommandsPath, h.guarded(http.MethodPost, h.run))
	if pages == nil {
		pages = http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			http.Error(w, "To see this cluster on a page, start it with --open.", http.StatusNotFound)
		})
	} else {
		h.mux.HandleFunc(FeedPath, h.guarded(http.MethodGet, h.feed))
	}
	h.mux.Handle("/", pages)
	return h
}

func (h *Handler) ServeHTTP(w http.ResponseWriter, r *http.Request) { h.mux.ServeHTTP(w, r) }

func (h *Handler) guarded(method string, serve http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		w.Header().Set("X-Content-Type-Options", "nosniff")
		w.Header().Set("Cache-Control", "no-store")

		origin, token := r.Header.Get("Origin"), r.URL.Query().Get("token")
		switch {
		case origin != "" && origin != "http://"+r.Host:
			http.Error(w, "Requests from other sites are refused.", http.StatusForbidden)
		case subtle.ConstantTimeCompare([]byte(token), []byte(h.token)) != 1:
			http.Error(w, "The token is missing or wrong. Use the URL that etcdscope cluster printed.", http.StatusUnauthorized)
		case r.Method != method:
			w.Header().Set("Allow", method)
			http.Error(w, "Use "+method+".", http.StatusMethodNotAllowed)
		default:
			serve(w, r)
		}
	}
}

func (h *Handler) run(w http.ResponseWriter, r *http.Request) {
	select {
	case h.scripts <- struct{}{}:
		defer func() { <-h.scripts }()
	default:
		http.Error(w, fmt.Sprintf("%d scripts are already running.", scriptsMax), http.StatusTooManyRequests)
		return
	}

	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, script.ScriptBytesMax))
	if err != nil {
		http.Error(w, "A script can have at most 1 MiB.", http.StatusRequestEntityTooLarge)
		return
	}
	if answerHelp(w, string(body)) {
		return
	}
	job, err := h.start(string(body), r.URL.Query().Get("output") != "false")
	if mistakes, is := errors.AsType[script.Errors](err); is && !strings.Contains(strings.TrimSpace(string(body)), "\n") {
		err = errors.New(mistakes[0].Sentence())
	}
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}

	var output limitedBuffer
	err = job.Wait(r.Context(), &output)
	switch {
	case errors.Is(err, realtime.ErrStopped):
		http.Error(w, "The cluster has stopped.", http.StatusServiceUnavailable)
	case err != nil:
		http.Error(w, output.String()+err.Error(), http.StatusConflict)
	default:
		_, _ = io.WriteString(w, output.String())
	}
}

// answerHelp reports whether the body has asked for help.
func answerHelp(w http.ResponseWriter, body string) bool {
	answer, isHelp, err := Help(body)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
	} else if isHelp {
		_, _ = io.WriteString(w, answer)
	}
	return isHelp
}

func (h *Handler) start(body string, output realtime.Output) (*realtime.Job, error) {
	list, err := realtime.Parse(body)
	if err != nil {
		return nil, err
	}
	if len(list) == 0 {
		return nil, errors.New(`the request has no command. Send one as its body, such as "crash leader"`)
	}
	return h.cluster.Start(list, output)
}

// limitedBuffer keeps the beginning of an output that may never end.
type limitedBuffer struct{ text strings.Builder }

func (b *limitedBuffer) Write(p []byte) (int, error) {
	const most = 4 << 20
	if b.text.Len() < most {
		b.text.Write(p)
		if b.text.Len() >= most {
			b.text.WriteString("\n(The rest of the output was dropped.)\n")
		}
	}
	return len(p), nil
}

func (b *limitedBuffer) String() string { return b.text.String() }

func (h *Handler) feed(w http.ResponseWriter, r *http.Request) {
	from, _ := strconv.Atoi(r.URL.Query().Get("from"))
	text, next, err := h.cluster.Feed(from)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	h.followed.Store(time.Now().UnixNano())
	w.Header().Set(nextHeader, strconv.Itoa(next))
	_, _ = w.Write(text)
}

// Linger gives pages that follow a cluster the time to read its end, once it has stopped. A page stops asking when it
// has. A hidden tab may ask only once a second.
func (h *Handler) Linger() {
	const quiet, longest = 1200 * time.Millisecond, 5 * time.Second
	for start := time.Now(); time.Since(start) < longest; time.Sleep(quiet / 10) {
		if time.Since(time.Unix(0, h.followed.Load())) > quiet {
			return
		}
	}
}
