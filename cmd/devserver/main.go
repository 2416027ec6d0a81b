// Command devserver is `etcdscope serve` for a checkout: it compiles the browser binary, serves it with static/, and
// when a file changes compiles again and lets the open pages reload. A build error is printed here and shown on the
// page. The binary is the optimized one that ships, unless -debug is given.
//
//	devserver [-addr 127.0.0.1:8080] [-debug] [-no-watch] [-build=false] [-runs build/runs.db]
//
// It listens on the loopback interface only. internal/publish/build compiles and watches, and internal/publish/server
// answers requests.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"

	"github.com/etcdscope/etcdscope/cmd/internal/helptext"
	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/guide"
	"github.com/etcdscope/etcdscope/internal/publish/server"
	"github.com/etcdscope/etcdscope/internal/publish/styles"
	"github.com/etcdscope/etcdscope/web/poster"
)

var help = helptext.Command{
	Name: "devserver",
	About: "Serves the simulator from this checkout. When a file changes, it rebuilds the browser binary and reloads " +
		"the open pages. It listens only on a loopback address.",
	Examples: []string{"go run ./cmd/devserver", "go run ./cmd/devserver --debug",
		"go run ./cmd/devserver --addr 127.0.0.1:9000 --no-watch"},
}

var (
	addr    = flag.String("addr", "", "loopback `ADDRESS` to listen on (default 127.0.0.1:8080, or any free port)")
	debug   = flag.Bool("debug", false, "serve the debugging build: it runs slower, but its panics have line numbers")
	noWatch = flag.Bool("no-watch", false, "do not rebuild or reload when a file changes")
	compile = flag.Bool("build", true, "compile first; --build=false serves build/ as it is")
	runs    = flag.String("runs", "", "SQLite `FILE` with the shared runs and classes (default build/runs.db)")
)

func main() {
	flag.Usage = func() { help.Print(os.Stderr, flag.CommandLine) }
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if err := run(ctx); err != nil {
		fmt.Fprintln(os.Stderr, "devserver:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	root, err := build.FindRoot(".")
	if err != nil {
		return err
	}
	listener, err := assets.Listen(*addr)
	if err != nil {
		return err
	}
	out := filepath.Join(root, "build")
	status := assets.NewStatus()
	// While developing the first picture is made at each request, by the code with which the server was started.
	pages := assets.New(assets.Config{Static: filepath.Join(root, "static"), Lessons: filepath.Join(root, "lessons"),
		Build: out, Status: status, Reload: !*noWatch, Fill: poster.Into, Styles: styles.Of(root).Bundle,
		Guide: func(name string) ([]byte, error) { return guide.File(os.DirFS(root), name) }})
	context.AfterFunc(ctx, status.Stop)
	s, err := server.New(ctx, server.Config{Database: cmp.Or(*runs, filepath.Join(out, "runs.db")), ShareDatabase: true,
		Pages: pages, Log: slog.New(slog.NewTextHandler(os.Stderr, nil))})
	if err != nil {
		return err
	}
	fmt.Printf("etcdscope is at http://%s/\n", listener.Addr())
	if *compile {
		status.Begin()
		go builder{root: root, out: out, debug: *debug, status: status}.start(ctx, !*noWatch)
	}
	return errors.Join(s.Serve(ctx, listener, nil), s.Close())
}
