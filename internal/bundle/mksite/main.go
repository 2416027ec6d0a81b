// Command mksite builds the static site of the checkout into an empty directory. `make dist` runs it.
//
//	mksite [-page] DIR
//
// With -page it writes only the page and the lessons, under their own names, as `make single` needs them.
package main

import (
	"context"
	"flag"
	"log"
	"os"

	"github.com/etcdscope/etcdscope/internal/build"
	"github.com/etcdscope/etcdscope/internal/bundle"
)

const bestQuality = 11

func main() {
	log.SetFlags(0)
	page := flag.Bool("page", false, "write only the page and the lessons")
	if flag.Parse(); flag.NArg() != 1 {
		log.Fatal("usage: mksite [-page] DIR")
	}
	root, err := build.FindRoot(".")
	if err == nil && *page {
		err = bundle.AddPage(root, flag.Arg(0))
	} else if err == nil {
		err = bundle.Build(context.Background(), root, flag.Arg(0), bestQuality, os.Stderr)
	}
	if err != nil {
		log.Fatal("mksite: ", err)
	}
}
