package cli

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"net/netip"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"github.com/etcdscope/etcdscope/internal/publish/server"
)

// serveOptions holds the checked flags of `etcdscope serve`.
type serveOptions struct {
	listen              string
	publicURL           *url.URL // nil if not given
	database            string
	tlsCert, tlsKey     string
	proxies             []netip.Prefix
	classroom, open     bool
	site                string
	logFormat, logLevel string
}

var logLevels = map[string]slog.Level{"info": slog.LevelInfo, "warn": slog.LevelWarn, "error": slog.LevelError}

func parseServeOptions(args []string, s Streams) (*serveOptions, error) {
	var o serveOptions
	f := flags("serve", s)
	f.BoolVar(&o.classroom, "classroom", false, "open a class on the local network and print its QR code")
	f.BoolVar(&o.open, "open", false, "open the browser without asking")
	f.StringVar(&o.listen, "listen", "", "`HOST:PORT` to listen on (default 127.0.0.1:8080)")
	f.Func("public-url", "the `URL` that visitors use, with any sub-path", func(text string) (err error) {
		o.publicURL, err = server.ParsePublicURL(text)
		return err
	})
	f.Func("trusted-proxy", "trust X-Forwarded-For from these `IPS` or CIDR ranges", func(text string) error {
		proxies, err := server.ParseProxies(text)
		o.proxies = append(o.proxies, proxies...)
		return err
	})
	data := dataFlag(f)
	f.StringVar(&o.tlsCert, "tls-cert", "", "PEM `FILE` with the certificate, to serve HTTPS")
	f.StringVar(&o.tlsKey, "tls-key", "", "PEM `FILE` with the certificate's private key")
	f.StringVar(&o.site, "site", "", "serve the site in `DIR` instead of the built-in one")
	f.StringVar(&o.logFormat, "log-format", "text", "log `FORMAT`: text or json")
	f.StringVar(&o.logLevel, "log-level", "", "lowest `LEVEL` to log: info, warn or error")
	rest, err := parseWithEnvironment(f, args, s)
	switch _, knownLevel := logLevels[o.logLevel]; {
	case err != nil:
		return nil, err
	case len(rest) > 0:
		return nil, fmt.Errorf("unexpected argument %q", rest[0])
	case (o.tlsCert == "") != (o.tlsKey == ""):
		return nil, errors.New("--tls-cert and --tls-key must be given together")
	case o.logFormat != "text" && o.logFormat != "json":
		return nil, fmt.Errorf("--log-format must be text or json, not %q", o.logFormat)
	case o.logLevel != "" && !knownLevel:
		return nil, fmt.Errorf("--log-level must be info, warn or error, not %q", o.logLevel)
	}
	o.database, err = databaseFile(*data)
	return &o, err
}

// parseWithEnvironment parses flags, takes those not given from ETCDSCOPE_* variables, and returns the other
// arguments. For --help it prints the usage and returns flag.ErrHelp.
func parseWithEnvironment(f *flag.FlagSet, args []string, s Streams) ([]string, error) {
	f.SetOutput(io.Discard) // The caller reports errors.
	var rest []string
	err := f.Parse(args)
	for ; err == nil && f.NArg() > 0; err = f.Parse(f.Args()[1:]) {
		rest = append(rest, f.Arg(0))
	}
	if errors.Is(err, flag.ErrHelp) {
		f.SetOutput(s.Out)
		f.Usage()
	}
	given := map[string]bool{}
	f.Visit(func(fl *flag.Flag) { given[fl.Name] = true })
	f.VisitAll(func(fl *flag.Flag) {
		variable := "ETCDSCOPE_" + strings.ToUpper(strings.ReplaceAll(fl.Name, "-", "_"))
		if value := os.Getenv(variable); err == nil && value != "" && !given[fl.Name] {
			err = f.Set(fl.Name, value)
			if err != nil {
				err = fmt.Errorf("invalid value %q for %s: %w", value, variable, err)
			}
		}
	})
	return rest, err
}

func usageError(command string, err error, s Streams) int {
	if errors.Is(err, flag.ErrHelp) {
		return ok
	}
	_, _ = fmt.Fprintf(s.Err, "etcdscope %s: %v\nRun \"etcdscope %[1]s --help\" for usage.\n", command, err)
	return usage
}

func failure(command string, err error, s Streams) int {
	_, _ = fmt.Fprintf(s.Err, "etcdscope %s: %v\n", command, err)
	return bad
}

func dataFlag(f *flag.FlagSet) *string {
	return f.String("data", "", "the `DIR` or .db file that holds shared runs and classes")
}

// databaseFile returns the path of the database for a value of --data.
func databaseFile(data string) (string, error) {
	if data == "" {
		dir, err := userDataDir()
		if err != nil {
			return "", fmt.Errorf("cannot find your data directory (%w); pass --data", err)
		}
		data = filepath.Join(dir, "etcdscope")
	}
	info, err := os.Stat(data)
	// If the path does not exist yet, only its extension can tell a file from a directory.
	isFile := err == nil && !info.IsDir() || err != nil && filepath.Ext(data) == ".db"
	if !isFile {
		data = filepath.Join(data, "etcdscope.db")
	}
	return filepath.Abs(data)
}

// userDataDir is the counterpart of os.UserConfigDir for data, which the standard library lacks.
func userDataDir() (string, error) {
	if dir := os.Getenv("XDG_DATA_HOME"); filepath.IsAbs(dir) {
		return dir, nil
	}
	switch runtime.GOOS {
	case "windows":
		return os.UserCacheDir() // %LocalAppData%: SQLite should not be in the roaming profile.
	case "darwin":
		return os.UserConfigDir() // ~/Library/Application Support
	}
	home, err := os.UserHomeDir()
	return filepath.Join(home, ".local", "share"), err
}
