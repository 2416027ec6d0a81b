// Command screenshot takes a picture of the running page at the moment of a link. `make screenshot` retakes the
// README's pictures with it, and `make pictures` takes one of each state of the page.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// The runs of the README's pictures. The simulator may have changed since they were chosen, so look at the result.
const (
	moment = "#v=1&members=5&clients=2&preset=etcd&seed=1&a=100000+timeout+n1;1000000+put+replicas+3;" +
		"2000000+put+image+v1;3000000+split+n1,n2,c1+%7C+n3,n4,n5,c2;3005000+put+image+v2+--client+c1+--endpoint+n1;" +
		"5500000+put+image+v3+--client+c2+--endpoint+n3&t=6100000&panel=cluster"
	compacted = "#v=1&members=3&clients=2&preset=article&seed=8&a=400000+watch+%22%22+--prefix+--client+c2;" +
		"1000000+put+image+v1;1500000+put+replicas+3;2000000+put+image+v2;2500000+put+owner+web;3000000+del+owner;" +
		"3500000+put+image+v3;4000000+put+replicas+5;4500000+compaction+7&t=5000000"
)

func main() {
	out := flag.String("o", "screenshot.png", "`file` to write")
	dark := flag.Bool("dark", false, "in the dark")
	phone := flag.Bool("phone", false, "on a phone")
	fragment := flag.String("run", moment, "the `link` to open")
	all := flag.String("all", "", "take pictures of all states into this `folder` instead")
	only := flag.String("only", "", "with -all: of those whose name has this `text` in it")
	frames := flag.String("frames", "", "write the frames of the README's animation into this `folder` instead")
	flag.Parse()
	s := state{link: *fragment, setting: drive.Setting{Dark: *dark, Phone: *phone}}
	if *frames != "" {
		s, *out = animation(*frames), filepath.Join(*frames, "last.png")
	}
	if err := run(*all, *only, *out, s); err != nil {
		fmt.Fprintln(os.Stderr, "screenshot:", err)
		os.Exit(1)
	}
}

func run(all, only, out string, s state) error {
	ctx := context.Background()
	site, err := drive.Serve(ctx)
	if err != nil {
		return err
	}
	defer site.Close()
	browser, err := drive.Start(ctx, ".")
	if err != nil {
		return err
	}
	defer browser.Close()
	if all != "" {
		return takeAll(browser, site.URL, all, only)
	}
	return take(browser, site.URL, out, s)
}

var instant = regexp.MustCompile(`&t=(\d+)`)

func take(browser *drive.Browser, site, out string, s state) (err error) {
	var r reporter
	defer r.close(&err)
	p := browser.Open(&r, site+s.link, s.setting)
	p.Wait("the page to work",
		`document.querySelector('#app[data-state=ready], .first-screen[data-live], .tool-page, .course')`)
	if m := instant.FindStringSubmatch(s.link); m != nil {
		micros, _ := strconv.Atoi(m[1]) // digits
		p.Wait("the moment of the link", fmt.Sprintf(`document.querySelector('#transport .time').textContent === '%.3f s' &&
			!document.getElementById('transport').textContent.includes('computing')`, float64(micros)/1e6))
	}
	if strings.Contains(s.link, "&select=") {
		p.See("#why h4", "")
	}
	if s.do != nil {
		s.do(p)
	}
	p.Wait("what opens to be open", `document.getAnimations().every((a) =>
		a.playState !== 'running' || a.effect.getTiming().iterations === Infinity)`)
	p.Picture(out)
	return nil
}

// reporter ends the program where a test would fail.
type reporter struct{ cleanups []func() }

type failure struct{ error }

func (r *reporter) Helper()                        {}
func (r *reporter) Fatalf(format string, a ...any) { panic(failure{fmt.Errorf(format, a...)}) }
func (r *reporter) Errorf(format string, a ...any) { r.Fatalf(format, a...) }
func (r *reporter) Cleanup(f func())               { r.cleanups = append(r.cleanups, f) }

// close runs the cleanups, also after a failure, and turns that into an error.
func (r *reporter) close(err *error) {
	caught := recover()
	defer func() {
		if caught == nil {
			caught = recover() // a cleanup may report a complaint of the page
		}
		if f, ok := caught.(failure); ok {
			*err = f
		} else if caught != nil {
			panic(caught)
		}
	}()
	for _, f := range slices.Backward(r.cleanups) {
		f()
	}
}
