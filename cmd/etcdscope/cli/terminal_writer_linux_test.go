package cli

import (
	"fmt"
	"io"
	"os"
	"strings"
	"syscall"
	"testing"
	"unsafe"
)

// onTerminal runs a command on a pseudo-terminal, and returns what the terminal has received.
func onTerminal(t *testing.T, input string, args ...string) string {
	t.Helper()
	screen, err := os.OpenFile("/dev/ptmx", os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = screen.Close() }()
	var locked, number uint32
	for request, argument := range map[uintptr]*uint32{syscall.TIOCSPTLCK: &locked, syscall.TIOCGPTN: &number} {
		_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, screen.Fd(), request, uintptr(unsafe.Pointer(argument)))
		if errno != 0 {
			t.Fatal(errno)
		}
	}
	device, err := os.OpenFile(fmt.Sprint("/dev/pts/", number), os.O_RDWR|syscall.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}

	go func() {
		Main(args, Streams{In: strings.NewReader(input), Out: device, Err: device})
		_ = device.Close()
	}()
	received, _ := io.ReadAll(screen) // It ends with EIO when the device is closed.
	return string(received)
}

func TestNoCommandSendsAValuesEscapesToATerminal(t *testing.T) {
	const script = "run until leader within 5s\nput a $'\\x1b[2Jboo'\nrun until value a != none\nget a\nrun 100ms\n" +
		"expect value a == other\n"
	for _, command := range []string{"run -", "hash -", "export --as story -", "cluster --port 0"} {
		input := script
		if strings.HasPrefix(command, "cluster") {
			input += "quit\n"
		}
		got := onTerminal(t, input, strings.Fields(command)...)
		if strings.Contains(got, "\x1b") || !strings.Contains(got, "[2Jboo") {
			t.Errorf("%s: %q", command, got)
		}
	}
	if _, piped, _ := terminal(script, "run", "-"); !strings.Contains(piped, "\x1b[2Jboo") {
		t.Errorf("a pipe does not get the value's own bytes: %q", piped)
	}
}

func TestAProgramKeepsItsTerminal(t *testing.T) {
	got := onTerminal(t, "", "cluster", "--port", "0", "--", "sh", "-c", `test -t 1 -a -t 2 && printf '\033[1mbold'`)
	if !strings.Contains(got, "\x1b[1mbold") {
		t.Errorf("got %q", got)
	}
}
