// Command mksite builds the static site of the checkout into an empty directory. `make dist` runs it.
//
//	mksite [-cloudflare] [-url URL] DIR
//	mksite -single FILE DIR
//
// The URL is where the site will be published. Without it, the guide has no sitemap entries or preview images.
// With -single it writes the one file of `make single`, from the browser binaries in DIR.
// With -cloudflare it fails if the site exceeds one of Cloudflare's limits.
package main

import (
	"context"
	"flag"
	"log"
	"net/url"
	"os"
	"strings"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/bundle"
)

// bestQuality is Brotli's highest level.
const bestQuality = 11

func main() {
	log.SetFlags(0)
	single := flag.String("single", "", "write everything into this `FILE`")
	cloudflare := flag.Bool("cloudflare", false, "fail if the site exceeds one of Cloudflare's limits")
	home := flag.String("url", "", "the site's public `URL`")
	flag.Parse()
	if flag.NArg() != 1 {
		log.Fatal("usage: mksite [-single FILE] [-cloudflare] [-url URL] DIR")
	}
	if *home != "" {
		if u, err := url.Parse(*home); err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https" {
			log.Fatalf("mksite: %q is not a URL such as https://example.com/etcd/", *home)
		}
		*home = strings.TrimSuffix(*home, "/") + "/"
	}
	root, err := build.FindRoot(".")
	if err == nil && *single != "" {
		err = writeSingle(root, flag.Arg(0), *single)
	} else if err == nil {
		err = bundle.Build(context.Background(), root, flag.Arg(0), *home, bestQuality, os.Stderr)
	}
	if err != nil {
		log.Fatal("mksite: ", err)
	}

	if *cloudflare {
		if err := checkCloudflare(root, flag.Arg(0)); err != nil {
			log.Fatalf("mksite: %v\nTo build for another host, run: make dist CLOUDFLARE=false", err)
		}
	}
}

func checkCloudflare(root, dir string) error {
	workerServed, err := bundle.WorkerServed(root)
	if err != nil {
		return err
	}
	return bundle.CheckCloudflare(os.DirFS(dir), workerServed, os.Stderr)
}

func writeSingle(root, binaries, file string) error {
	page, err := bundle.Single(root, binaries)
	if err != nil {
		return err
	}
	log.Printf("%s: %.1f MB", file, float64(len(page))/1e6)
	return os.WriteFile(file, page, 0o644)
}
