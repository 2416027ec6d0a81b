package site

import (
	"context"
	"encoding/json"
	"errors"
	"html"
	"net/http"
	"strings"

	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/still"
)

// Failure is why a request was refused, in words for a person and with a code for a program.
type Failure struct {
	Status  int    `json:"-"`
	Code    string `json:"code"`
	Message string `json:"message"`
	Where   string `json:"where,omitempty"` // the part of the run that is wrong
	cause   error  // for the log; strangers need not know it
}

// Error returns the message.
func (f *Failure) Error() string { return f.Message }

// The failures that are not about one run's text.
var (
	errNoRun   = &Failure{Status: http.StatusNotFound, Code: "no_run", Message: "There is no run at this address."}
	errTooMany = &Failure{Status: http.StatusTooManyRequests, Code: "too_many",
		Message: "Too many requests from this address. Try again in a minute."}
)

// storage is a failure of the database. A full one is told apart, since to try again would be in vain.
func storage(err error) error {
	if text := err.Error(); strings.Contains(text, "is full") || strings.Contains(text, "maximum DB size") { // SQLite, D1
		return &Failure{http.StatusInsufficientStorage, "full",
			"This server has no room for more runs. Your run is still on the page, so copy its link or save it as a file.", "",
			err}
	}
	return &Failure{http.StatusServiceUnavailable, "storage", "The database is not responding. Try again later.", "", err}
}

// known returns what an error is to those who asked.
func known(err error) *Failure {
	var f *Failure
	var bad *link.Error
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &f):
		return f
	case errors.As(err, &large), errors.Is(err, link.ErrTooLarge):
		return &Failure{http.StatusRequestEntityTooLarge, "too_large",
			"This run is too long to store on the server. Save it as a file instead.", "", err}
	case errors.As(err, &bad):
		return &Failure{http.StatusBadRequest, "no_such_run", "This is not a valid run: " + bad.Msg + ".", bad.Where, err}
	case errors.Is(err, still.ErrBudget):
		return &Failure{http.StatusUnprocessableEntity, "too_long",
			"This moment is too far into the run for the server to draw. Open the run and save the picture there.", "t", err}
	case errors.Is(err, context.Canceled):
		return &Failure{499, "gone", "The client closed the connection.", "", err} // as nginx calls it
	}
	return &Failure{http.StatusBadRequest, "refused", "The request failed: " + err.Error() + ".", "", err}
}

// fail writes a failure: as a page for people, as JSON for programs.
func fail(w http.ResponseWriter, r *http.Request, home string, err error) {
	f := known(err)
	w.Header().Del("ETag")
	w.Header().Set("Cache-Control", "no-store")
	if f == errTooMany {
		w.Header().Set("Retry-After", "60")
	}
	if strings.Contains(r.Header.Get("Accept"), "text/html") {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		w.WriteHeader(f.Status)
		_, _ = w.Write([]byte(page("etcdscope", "", "<p>"+html.EscapeString(f.Message)+`</p><p><a href="`+
			html.EscapeString(home)+`">Open etcdscope</a></p>`)))
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(f.Status)
	_ = json.NewEncoder(w).Encode(map[string]*Failure{"error": f})
}

// cause is what the log has of an error: what strangers are not shown, too.
func cause(err error) string {
	if err == nil {
		return ""
	}
	f := known(err)
	if f.cause != nil {
		return f.Code + ": " + f.cause.Error()
	}
	return f.Code
}
