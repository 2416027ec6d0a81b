// Command mknotices prints the license notices of the etcdscope program, including those of the site that it embeds.
// The release archives and the container image contain them.
package main

import (
	"context"
	"log"
	"os"

	"github.com/etcdscope/etcdscope/internal/publish/build"
)

func main() {
	log.SetFlags(0)
	if err := run(context.Background()); err != nil {
		log.Fatal("mknotices: ", err)
	}
}

func run(ctx context.Context) error {
	root, err := build.FindRoot(".")
	if err != nil {
		return err
	}
	notices, err := build.ProgramNotices(ctx, root)
	if err != nil {
		return err
	}
	_, err = os.Stdout.Write(notices)
	return err
}
