package site

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/json"
	"errors"
	"net/http"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/classlimit"
)

// Rooms is where a host has classes (web/class). Pages reach them at /api/classes/{code}/live, by a WebSocket, which is
// the host's own matter: only it can keep a connection.
type Rooms interface {
	// Open makes an empty room. It returns ErrTaken if there is one with this code.
	Open(ctx context.Context, code string, teacher KeyHash) error
}

// ErrTaken is the error of a code that another class has.
var ErrTaken = errors.New("site: another class has this code")

// KeyHash is what is kept of a teacher's key.
type KeyHash [sha256.Size]byte

// Is reports whether a key is the one of the hash.
func (h KeyHash) Is(key string) bool {
	sum := sha256.Sum256([]byte(key))
	return subtle.ConstantTimeCompare(sum[:], h[:]) == 1
}

func newCode() string {
	var code []byte
	for len(code) < classlimit.CodeLength {
		var b [1]byte
		_, _ = rand.Read(b[:]) // it never fails
		if n := int(b[0]); n < 256-256%len(classlimit.CodeLetters) {
			code = append(code, classlimit.CodeLetters[n%len(classlimit.CodeLetters)])
		}
	}
	return string(code)
}

// Class is what a program is answered that opens a class.
type Class struct {
	Code string `json:"code"`
	Key  string `json:"key"` // makes a page the teacher's; it is nowhere else
	URL  string `json:"url"` // takes a student there
}

// OpenClass makes a room with an unused code. The class's URL starts with home.
func OpenClass(ctx context.Context, rooms Rooms, home string) (Class, error) {
	for {
		code, key := newCode(), rand.Text()
		if err := rooms.Open(ctx, code, sha256.Sum256([]byte(key))); !errors.Is(err, ErrTaken) {
			return Class{code, key, home + "c/" + code}, err
		}
	}
}

func (s *site) openClass(w http.ResponseWriter, r *http.Request) error {
	c, err := OpenClass(r.Context(), s.Rooms, s.home(r))
	if err != nil {
		return &Failure{http.StatusServiceUnavailable, "storage", "A class cannot be opened right now. Try again later.", "",
			err}
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(http.StatusCreated)
	return json.NewEncoder(w).Encode(c)
}

// joinClass leads to the page, which finds the code in its address.
func (s *site) joinClass(w http.ResponseWriter, r *http.Request) error {
	code := strings.ToUpper(r.PathValue("code"))
	if len(code) != classlimit.CodeLength || strings.Trim(code, classlimit.CodeLetters) != "" {
		return &Failure{Status: http.StatusNotFound, Code: "no_class", Message: "This is not a valid class code."}
	}
	http.Redirect(w, r, s.home(r)+"#class="+code, http.StatusFound)
	return nil
}
