package site

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"encoding/json"
	"errors"
	"io"
	"mime"
	"net/http"

	"github.com/etcdscope/etcdscope/web/link"
)

// idBytes is how much of a run's hash its address has: with 12 bytes, a billion runs collide once in 10¹⁰ sites.
const idBytes = 12

// idOf is the address of a run, given as the fragment that link.Encode makes of it.
func idOf(fragment string) string {
	sum := sha256.Sum256([]byte(fragment))
	return base64.RawURLEncoding.EncodeToString(sum[:idBytes])
}

// Kept is what a program is answered that shares a run.
type Kept struct {
	ID      string `json:"id"`
	URL     string `json:"url"`     // opens the run
	Picture string `json:"picture"` // a still of it
}

// keep stores a run that is sent as a link's fragment: as text, or as {"run": "…"}.
func (s *site) keep(w http.ResponseWriter, r *http.Request) error {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return err
	}
	fragment := string(body)
	if kind, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); kind == "application/json" {
		var sent struct{ Run string }
		if err := json.Unmarshal(body, &sent); err != nil {
			return &Failure{http.StatusBadRequest, "no_json", "The body must be a JSON object with a run field.", "", err}
		}
		fragment = sent.Run
	}
	run, err := link.Decode(fragment, nil)
	if err != nil {
		return err
	}
	if fragment, err = canonical(run); err != nil {
		return err
	}
	id := idOf(fragment)
	created, err := s.insert(r.Context(), id, fragment)
	if err != nil {
		return err
	}
	url := s.home(r) + "r/" + id
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Location", url)
	if created {
		w.WriteHeader(http.StatusCreated)
	}
	return json.NewEncoder(w).Encode(Kept{id, url, url + ".svg"})
}

// insert stores a run, and reports whether it is new.
func (s *site) insert(ctx context.Context, id, fragment string) (created bool, err error) {
	statement, args := "INSERT INTO runs (id, run, made) VALUES (?, ?, ?)", []any{id, fragment, s.Now().Unix()}
	if s.FullAt > 0 { // One statement checks and inserts, so concurrent requests cannot pass the limit together.
		statement = "INSERT INTO runs (id, run, made) SELECT ?, ?, ? " +
			"FROM pragma_page_count, pragma_freelist_count, pragma_page_size " +
			"WHERE (page_count - freelist_count) * page_size <= ?"
		args = append(args, s.FullAt-int64(len(fragment)))
	}
	done, err := s.DB.ExecContext(ctx, statement+" ON CONFLICT (id) DO NOTHING", args...)
	if err != nil {
		return false, storage(err)
	}
	if n, err := done.RowsAffected(); err != nil || n > 0 || s.FullAt <= 0 {
		return err != nil || n > 0, nil
	}
	if _, err = s.find(ctx, id); errors.Is(err, errNoRun) {
		err = storage(errors.New("the space for shared runs is full"))
	}
	return false, err
}

// canonical is the one text of a run, whoever wrote it: its settings as Config.Pairs gives them.
func canonical(r link.Run) (string, error) {
	cfg, err := r.Settings()
	if err != nil {
		return "", err
	}
	r.Config = link.ConfigOf(cfg)
	return link.Encode(r)
}

// find returns the fragment of a kept run.
func (s *site) find(ctx context.Context, id string) (string, error) {
	var fragment string
	err := s.DB.QueryRowContext(ctx, "SELECT run FROM runs WHERE id = ?", id).Scan(&fragment)
	switch {
	case errors.Is(err, sql.ErrNoRows):
		return "", errNoRun
	case err != nil:
		return "", storage(err)
	}
	return fragment, nil
}

// fragment answers with a run as text.
func (s *site) fragment(w http.ResponseWriter, r *http.Request) error {
	id := r.PathValue("id")
	fragment, err := s.find(r.Context(), id)
	if err != nil {
		return err
	}
	w.Header().Set("Cache-Control", "public, max-age=31536000, immutable")
	if same(w, r, id) {
		return nil
	}
	return plain(w, fragment)
}
