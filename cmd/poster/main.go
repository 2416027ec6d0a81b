// Command poster writes what `make dist` publishes beside the simulator: the first picture into index.html, so that the
// cluster is seen before the simulator has arrived, and a page of links to all scripts of a folder.
//
//	poster dist/index.html
//	poster -scripts test/scripts dist/gallery.html
package main

import (
	"flag"
	"fmt"
	"os"

	"github.com/etcdscope/etcdscope/cmd/internal/helptext"
	"github.com/etcdscope/etcdscope/internal/publish/bundle"
)

var help = helptext.Command{
	Name:     "poster",
	Operands: "FILE",
	About: "Draws the first picture of the cluster into the HTML page in FILE, so that visitors see it while the " +
		"simulator loads. With --scripts, it writes a page of links to example runs instead.",
	Examples: []string{"go run ./cmd/poster dist/index.html",
		"go run ./cmd/poster --scripts test/scripts dist/gallery.html"},
}

var scripts = flag.String("scripts", "", "link to the scripts in `DIR`, and write scenarios.json next to FILE")

func main() {
	flag.Usage = func() { help.Print(os.Stderr, flag.CommandLine) }
	flag.Parse()
	if flag.NArg() != 1 {
		flag.Usage()
		os.Exit(2)
	}
	if err := write(flag.Arg(0), *scripts); err != nil {
		fmt.Fprintln(os.Stderr, "poster:", err)
		os.Exit(1)
	}
}

func write(file, scripts string) error {
	if scripts == "" {
		return bundle.WritePoster(file)
	}
	return bundle.WriteScenarios(scripts, file)
}
