// Command mkwasm builds the checkout's browser binary for the Makefile.
//
//	mkwasm DIR          writes the binaries, as compiled, and wasm_exec.js into DIR
//	mkwasm -strip DIR   writes them as they ship, after internal/publish/wasmstrip
//	mkwasm -toolchain   prints the GOTOOLCHAIN that other WebAssembly builds should use, if any
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"

	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
)

func main() {
	log.SetFlags(0)
	strip := flag.Bool("strip", false, "optimize the binary with internal/publish/wasmstrip")
	toolchain := flag.Bool("toolchain", false, "only print the GOTOOLCHAIN setting that selects a tested toolchain")
	flag.Parse()
	if err := run(context.Background(), *strip, *toolchain); err != nil {
		log.Fatal("mkwasm: ", err)
	}
}

func run(ctx context.Context, strip, printToolchain bool) error {
	root, err := build.FindRoot(".")
	switch {
	case err != nil:
		return err
	case printToolchain:
		toolchain, err := build.FindToolchain(ctx, root, os.Stderr)
		if err == nil {
			fmt.Println(toolchain.Setting())
		}
		return err
	case flag.NArg() != 1:
		return errors.New("usage: mkwasm [-strip] DIR, or mkwasm -toolchain")
	case strip:
		return optimized.Build(ctx, root, flag.Arg(0), os.Stderr)
	}
	return build.Compile(ctx, root, flag.Arg(0))
}
