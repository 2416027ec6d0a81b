package cli

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/mdp/qrterminal/v3"
	"github.com/pkg/browser"
	"golang.org/x/term"

	"github.com/etcdscope/etcdscope/web/site"
)

// welcome is what `etcdscope serve` tells the person who started it.
type welcome struct {
	at        location
	database  string
	encrypted bool
	class     *site.Class // nil without --classroom
}

// ownLink is the address that this person should open.
func (w welcome) ownLink() string {
	if w.class != nil {
		return w.at.home + "#class=" + w.class.Code + "&key=" + w.class.Key
	}
	return w.at.home
}

func (w welcome) print(out io.Writer) {
	var b strings.Builder
	fmt.Fprintf(&b, "etcdscope is at %s\n", w.at.home)
	if w.at.public != nil || !w.at.bound.IP.IsLoopback() {
		fmt.Fprintf(&b, "Listening on %s\n", w.at.bound)
	}
	fmt.Fprintf(&b, "Shared runs and classes are stored in %s\n", w.database)
	if !w.at.bound.IP.IsLoopback() {
		b.WriteString("\nAnyone who can reach this computer can use the simulator, store shared runs\n" +
			"(up to 1 GiB), open classes, join a class whose code they know, and read\n" +
			"/metrics. They cannot read your files.")
		if !w.encrypted {
			b.WriteString(" Traffic is not encrypted.")
		}
		b.WriteString("\n")
	}
	if len(w.at.others) > 0 {
		b.WriteString("\nThis computer is on several networks. If phones cannot connect, restart with:\n")
		for _, other := range w.at.others {
			fmt.Fprintf(&b, "  --public-url %s\n", other)
		}
	}
	if w.class != nil {
		fmt.Fprintf(&b, "\nTeacher link (keep it private):\n  %s\n\n", w.ownLink())
		fmt.Fprintf(&b, "Students scan this code or open %s\n", w.class.URL)
		b.WriteString(qrCode(w.class.URL, isTerminal(out)))
	}
	_, _ = fmt.Fprintln(unescaped(out), b.String())
}

// qrCode draws a link in half blocks. With colors it sets its own, so it is also right on a light background.
func qrCode(link string, colors bool) string {
	var b strings.Builder
	qrterminal.GenerateWithConfig(link, qrterminal.Config{Level: qrterminal.L, Writer: &b, HalfBlocks: true, QuietZone: 2})
	if !colors {
		return b.String()
	}
	var colored strings.Builder
	for line := range strings.Lines(b.String()) {
		colored.WriteString("\x1b[97;40m" + strings.TrimSuffix(line, "\n") + "\x1b[0m\n")
	}
	return colored.String()
}

// offerBrowser opens the browser now, or each time that Enter is pressed at a terminal. It does not block.
func (w welcome) offerBrowser(now bool, s Streams) {
	open := func() {
		if err := browser.OpenURL(w.ownLink()); err != nil {
			_, _ = fmt.Fprintf(s.Err, "Could not start a browser. Open %s yourself.\n", w.ownLink())
		}
	}
	if now {
		go open()
	}
	if now || !isTerminal(s.In) || !isTerminal(s.Out) {
		_, _ = fmt.Fprintln(s.Out, "Press Ctrl+C to stop.")
		return
	}
	_, _ = fmt.Fprintln(s.Out, "Press Enter to open it in your browser, or Ctrl+C to stop.")
	keepRunningInBackground()
	go func() {
		for lines := bufio.NewScanner(s.In); lines.Scan(); {
			open()
		}
	}()
}

func isTerminal(stream any) bool {
	if _, is := stream.(*terminalWriter); is {
		return true
	}
	f, isFile := stream.(*os.File)
	return isFile && term.IsTerminal(int(f.Fd()))
}
