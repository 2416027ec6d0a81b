package server

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/site"
)

// classes stores all classes in the database and keeps those with connected pages in memory.
type classes struct {
	db           *sql.DB
	log          *slog.Logger
	origins      []string // hosts whose pages may connect, besides the host of the request
	saveFailures atomic.Int64

	mu      sync.Mutex
	rooms   map[string]*room // in memory, each with a goroutine
	closing chan struct{}
	running sync.WaitGroup // the rooms' goroutines
}

// newClasses creates the table if needed. It is not among web/site's migrations because Cloudflare keeps classes in
// Durable Objects.
func newClasses(ctx context.Context, db *sql.DB, log *slog.Logger) (*classes, error) {
	_, err := db.ExecContext(ctx, `CREATE TABLE IF NOT EXISTS classes (
		code    TEXT PRIMARY KEY,
		teacher BLOB NOT NULL,   -- the hash of the key
		room    BLOB NOT NULL,   -- as web/class saves it
		ends    INTEGER NOT NULL -- seconds since 1970
	)`)
	if err != nil {
		return nil, err
	}
	c := &classes{db: db, log: log, rooms: map[string]*room{}, closing: make(chan struct{})}
	return c, c.deleteExpired(ctx)
}

func (c *classes) deleteExpired(ctx context.Context) error {
	_, err := c.db.ExecContext(ctx, "DELETE FROM classes WHERE ends < ?", time.Now().Add(-class.ResultsKept).Unix())
	return err
}

// Open creates an empty class. It implements site.Rooms.
func (c *classes) Open(ctx context.Context, code string, teacher site.KeyHash) error {
	if err := c.deleteExpired(ctx); err != nil {
		return err
	}
	r := class.New(time.Now(), teacher.Is)
	result, err := c.db.ExecContext(ctx,
		"INSERT INTO classes (code, teacher, room, ends) VALUES (?, ?, ?, ?) ON CONFLICT (code) DO NOTHING",
		code, teacher[:], r.Save(), r.Ends().Unix())
	if err != nil {
		return err
	}
	if n, err := result.RowsAffected(); err != nil || n == 0 {
		return errors.Join(err, site.ErrTaken)
	}
	return nil
}

// load reads a class from the database. The room is nil if there is no such class or it has expired.
func (c *classes) load(ctx context.Context, code string) (*class.Room, site.KeyHash, error) {
	var teacher site.KeyHash
	var hash, saved []byte
	err := c.db.QueryRowContext(ctx, "SELECT teacher, room FROM classes WHERE code = ?", code).Scan(&hash, &saved)
	if errors.Is(err, sql.ErrNoRows) {
		return nil, teacher, nil
	} else if err != nil {
		return nil, teacher, err
	}
	copy(teacher[:], hash)
	now := time.Now()
	r, err := class.Restore(now, saved, teacher.Is)
	if err != nil || now.After(r.Expires()) {
		return nil, teacher, err
	}
	if !r.Over() && !now.Before(r.Ends()) {
		r.End(func(int, []byte) {})
	}
	return r, teacher, nil
}

func (c *classes) store(code string, saved []byte, ends time.Time) error {
	_, err := c.db.Exec("UPDATE classes SET room = ?, ends = ? WHERE code = ?", saved, ends.Unix(), code)
	if err != nil {
		c.saveFailures.Add(1)
		c.log.Error("cannot store a class", "error", err)
	}
	return err
}

// close stores all rooms and stops their goroutines.
func (c *classes) close() {
	c.mu.Lock()
	close(c.closing)
	c.mu.Unlock()
	c.running.Wait()
}

// acquire returns a room for a new connection, or nil if there is no such class. The caller must release it.
func (c *classes) acquire(ctx context.Context, code string) (*room, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case <-c.closing:
		return nil, http.ErrServerClosed
	default:
	}
	r := c.rooms[code]
	if r == nil {
		loaded, _, err := c.load(ctx, code)
		if loaded == nil {
			return nil, err
		}
		r = newRoom(c, code, loaded)
		c.rooms[code] = r
		c.running.Go(r.run)
	}
	r.users++
	return r, nil
}

func (c *classes) release(r *room) {
	c.mu.Lock()
	defer c.mu.Unlock()
	r.users--
}

// evict removes a room from memory unless a connection is using it.
func (c *classes) evict(r *room) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if r.users == 0 {
		delete(c.rooms, r.code)
	}
	return r.users == 0
}

func (c *classes) connections() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	for _, r := range c.rooms {
		n += r.users
	}
	return n
}

// ServeHTTP connects a page to its class over a WebSocket.
func (c *classes) ServeHTTP(w http.ResponseWriter, req *http.Request) {
	socket, err := websocket.Accept(w, req, &websocket.AcceptOptions{OriginPatterns: c.origins})
	if err != nil {
		return // Accept has written the error response.
	}
	defer func() { _ = socket.CloseNow() }()
	r, err := c.acquire(req.Context(), strings.ToUpper(req.PathValue("code")))
	if err != nil {
		c.log.Error("cannot load a class", "error", err)
		_ = socket.Close(websocket.StatusTryAgainLater, "")
		return
	}
	if r != nil {
		defer c.release(r)
		if r.admits(req.URL.Query().Has("results")) {
			r.connect(req.Context(), socket)
			return
		}
	}
	if socket.Write(req.Context(), websocket.MessageBinary, class.Missing()) == nil {
		_ = socket.Close(websocket.StatusNormalClosure, "")
	}
}
