// Package server is the HTTP server behind `etcdscope serve` and cmd/devserver. It puts the page, shared runs
// (web/site) and classes (web/class) on one address and stores the last two in one SQLite file.
package server

import (
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/still"
)

const (
	// requestsPerMinute limits what one client address may store or have drawn. A school often has a single address,
	// so it allows two requests each from 300 students. Loading the page and joining a class are not limited.
	requestsPerMinute = 600

	// shutdownGrace is how long requests in progress may take once the server is told to stop.
	shutdownGrace = 5 * time.Second
)

// pictureBudget allows a preview image a few seconds of CPU and 1 GiB of memory.
var pictureBudget = still.Budget{Turns: 5_000_000, Bytes: 1 << 30}

// Config describes a server.
type Config struct {
	Database       string         // path of the SQLite file, which is created if needed
	ShareDatabase  bool           // allow other servers with this setting to use the same file
	Pages          http.Handler   // serves the site's static files
	PublicURL      *url.URL       // from ParsePublicURL; if nil, links use the host of each request
	TrustedProxies []netip.Prefix // whose X-Forwarded-For header is believed
	Log            *slog.Logger
}

// Server is an http.Handler with an open database. Call Close when it is no longer served.
type Server struct {
	http.Handler
	config  Config
	db      *database
	classes *classes
}

// New opens the database, migrating it if needed, and returns the server.
func New(ctx context.Context, c Config) (*Server, error) {
	db, err := openDatabase(ctx, c.Database, c.ShareDatabase)
	if err != nil {
		return nil, err
	}
	rooms, err := newClasses(ctx, db.DB, c.Log)
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	siteConfig := site.Config{DB: db.DB, Now: time.Now, Minute: requestsPerMinute, Still: pictureBudget, Log: c.Log,
		Rooms: rooms, FullAt: databaseLimits.runsBytes,
		Address: func(r *http.Request) string { return clientAddress(r, c.TrustedProxies) }}
	if c.PublicURL != nil {
		siteConfig.Home, rooms.origins = c.PublicURL.String(), []string{c.PublicURL.Host}
	}
	metrics := newMetrics(rooms)
	api := metrics.instrument(site.New(siteConfig))

	mux := http.NewServeMux()
	for _, path := range site.Paths() {
		mux.Handle(path, api)
	}
	mux.Handle("GET /api/classes/{code}/live", rooms)
	mux.Handle("/metrics", metrics.handler())
	mux.Handle("/", c.Pages)
	return &Server{Handler: underPublicPath(c.PublicURL, mux), config: c, db: db, classes: rooms}, nil
}

// Serve answers requests on l, with TLS if a certificate is given. When ctx ends, it lets requests in progress finish
// and returns nil.
func (s *Server) Serve(ctx context.Context, l net.Listener, certificate *tls.Certificate) error {
	server := &http.Server{Handler: s, ReadHeaderTimeout: 10 * time.Second, IdleTimeout: 2 * time.Minute,
		ErrorLog: slog.NewLogLogger(s.config.Log.Handler(), slog.LevelInfo)}
	stopped := make(chan error, 1)
	go func() {
		if certificate == nil {
			stopped <- server.Serve(l)
			return
		}
		server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{*certificate}}
		stopped <- server.ServeTLS(l, "", "")
	}()
	select {
	case err := <-stopped:
		return err
	case <-ctx.Done():
	}
	grace, cancel := context.WithTimeout(context.Background(), shutdownGrace)
	defer cancel()
	if server.Shutdown(grace) != nil {
		return server.Close()
	}
	return nil
}

// Close saves all classes and closes the database. Their pages reconnect when a server is back.
func (s *Server) Close() error {
	s.classes.close()
	return s.db.Close()
}
