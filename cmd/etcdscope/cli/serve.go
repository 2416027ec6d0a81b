package cli

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"syscall"

	"github.com/etcdscope/etcdscope/internal/publish/bundle"
	"github.com/etcdscope/etcdscope/internal/publish/server"
)

// serveSite runs the server until it is interrupted.
func serveSite(args []string, s Streams) int {
	o, err := parseServeOptions(args, s)
	if err != nil {
		return usageError("serve", err, s)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, stop) // A second interrupt ends the program at once.
	if err := runServer(ctx, o, s); err != nil {
		return failure("serve", err, s)
	}
	return ok
}

// runServer does everything that can fail quickly before it builds the site, which can take a minute.
func runServer(ctx context.Context, o *serveOptions, s Streams) (err error) {
	var certificate *tls.Certificate
	if o.tlsCert != "" {
		pair, err := tls.LoadX509KeyPair(o.tlsCert, o.tlsKey)
		if err != nil {
			return fmt.Errorf("cannot load --tls-cert and --tls-key: %w", err)
		}
		certificate = &pair
	}
	listener, err := listen(o)
	if err != nil {
		return err
	}
	defer func() { _ = listener.Close() }() // Serve has usually closed it.
	at, err := locate(o, listener.Addr().(*net.TCPAddr), lanAddresses())
	if err != nil {
		return err
	}
	files, err := siteFiles(ctx, o.site, s)
	if ctx.Err() != nil {
		return errors.New("interrupted before the simulator was built")
	} else if err != nil {
		return err
	}
	log := newLogger(o, s)
	srv, err := server.New(ctx, server.Config{Database: o.database, Pages: server.Pages(files, at.public),
		PublicURL: at.public, TrustedProxies: o.proxies, Log: log})
	if errors.Is(err, server.ErrInUse) {
		return fmt.Errorf("%w\nStop that server first, or choose another --data directory", err)
	} else if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, srv.Close()) }()

	greeting := welcome{at: at, database: o.database, encrypted: certificate != nil}
	if o.classroom {
		class, err := srv.Classroom(ctx, at.home)
		if err != nil {
			return err
		}
		greeting.class = &class
	}
	greeting.print(s.Out)
	greeting.offerBrowser(o.open, s)
	context.AfterFunc(ctx, func() { log.Info("shutting down") })
	return srv.Serve(ctx, listener, certificate)
}

func siteFiles(ctx context.Context, dir string, s Streams) (fs.FS, error) {
	if dir == "" {
		return bundle.Site(ctx, s.Err)
	}
	files := os.DirFS(dir)
	if _, err := fs.Stat(files, "index.html"); err != nil {
		return nil, fmt.Errorf("--site: %s has no index.html", dir)
	}
	return files, nil
}

func newLogger(o *serveOptions, s Streams) *slog.Logger {
	defaultLevel := "info"
	if o.classroom {
		defaultLevel = "warn" // A line for each student would scroll the QR code away.
	}
	options := &slog.HandlerOptions{Level: logLevels[cmp.Or(o.logLevel, defaultLevel)]}
	if o.logFormat == "json" {
		return slog.New(slog.NewJSONHandler(s.Err, options))
	}
	return slog.New(slog.NewTextHandler(s.Err, options))
}
