// Command mksite builds the static site of the checkout into an empty directory. `make dist` runs it.
//
//	mksite DIR
package main

import (
	"context"
	"log"
	"os"

	"github.com/etcdscope/etcdscope/internal/build"
	"github.com/etcdscope/etcdscope/internal/bundle"
)

const bestQuality = 11

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: mksite DIR")
	}
	root, err := build.FindRoot(".")
	if err == nil {
		err = bundle.Build(context.Background(), root, os.Args[1], bestQuality, os.Stderr)
	}
	if err != nil {
		log.Fatal("mksite: ", err)
	}
}
