package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/publish/build"
	"github.com/etcdscope/etcdscope/internal/publish/build/optimized"
)

// packagesPerLine is how often the terminal gets a line of progress. Open pages get an update for every package.
const packagesPerLine = 20

// builder builds the browser binary, now and whenever a file changes.
type builder struct {
	root, out string
	debug     bool // skip the optimizer, which drops the line numbers
	status    *assets.Status
}

func (b builder) start(ctx context.Context, watch bool) {
	b.build(ctx)
	if !watch {
		return
	}
	ticker := time.NewTicker(300 * time.Millisecond)
	defer ticker.Stop()
	build.Watch(ctx, b.root, ticker.C, func(c build.Change) {
		if !c.Code {
			b.status.Touch()
			return
		}
		b.status.Begin()
		b.build(ctx)
	})
}

func (b builder) build(ctx context.Context) {
	began := time.Now()
	err := b.compile(ctx)
	for errors.Is(err, optimized.ErrSourcesChanged) {
		err = b.compile(ctx)
	}
	if ctx.Err() != nil {
		return
	}

	if err != nil {
		fmt.Fprintf(os.Stderr, "\n%v\n\n", err)
	} else {
		fmt.Printf("The simulator is ready (built in %.1f s).\n", time.Since(began).Seconds())
	}
	b.status.End(err)
}

func (b builder) compile(ctx context.Context) error {
	b.announce("Building the simulator. The first build takes a minute or two.")
	toolchain, err := build.FindToolchain(ctx, b.root, os.Stderr)
	if err != nil {
		return err
	}
	if err := toolchain.Precompile(ctx, b.countPackage); err != nil {
		return err
	}

	if b.debug {
		b.announce("Linking the debugging build")
		return toolchain.Compile(ctx, b.out)
	}
	b.announce("Linking and optimizing the simulator")
	return optimized.BuildWith(ctx, toolchain, b.out)
}

// announce shows a step of the build in the terminal and on open pages.
func (b builder) announce(step string) {
	fmt.Println(step)
	b.status.Progress(step)
}

func (b builder) countPackage(started, total int) {
	step := fmt.Sprintf("Compiling the simulator: package %d of %d", started, total)
	b.status.Progress(step)
	if started%packagesPerLine == 0 {
		fmt.Println(step)
	}
}
