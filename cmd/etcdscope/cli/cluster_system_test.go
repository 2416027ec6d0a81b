package cli

import (
	"net"
	"os"
	"runtime"
	"syscall"
	"testing"
)

func TestAssignmentsSuitTheShell(t *testing.T) {
	const posix = "export ETCDSCOPE_CONTROL=\"http://127.0.0.1:2378/?token=it's\"\n"
	const powerShell = "$env:ETCDSCOPE_CONTROL = 'http://127.0.0.1:2378/?token=it''s'\n"
	for _, c := range []struct{ goos, variable, want string }{
		{"linux", "", posix},
		{"windows", "", powerShell},
		{"windows", "MSYSTEM", posix},
		{"windows", "SHELL", posix},
	} {
		getenv := func(name string) string { return map[string]string{c.variable: "set"}[name] }
		got := assignments([]string{"ETCDSCOPE_CONTROL=http://127.0.0.1:2378/?token=it's"}, c.goos, getenv)
		if got != c.want {
			t.Errorf("%s with %q: got %s", c.goos, c.variable, got)
		}
	}
}

func TestABusyPortIsRecognized(t *testing.T) {
	first, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = first.Close() }()
	if _, err := net.Listen("tcp", first.Addr().String()); !isPortBusy(err, runtime.GOOS) {
		t.Errorf("%v is not recognized", err)
	}

	const addressNotAvailable = 10049
	for number, want := range map[syscall.Errno]bool{10048: true, 10013: true, addressNotAvailable: false} {
		err := &net.OpError{Op: "listen", Err: os.NewSyscallError("bind", number)}
		if isPortBusy(err, "windows") != want {
			t.Errorf("Winsock's error %d: want %v", number, want)
		}
	}
}

func TestAProgramThatWasTerminatedIsRecognized(t *testing.T) {
	if !isTerminated(143, "linux") || isTerminated(1, "linux") || !isTerminated(1, "windows") {
		t.Error("143 means SIGTERM, and 1 does only on Windows")
	}
}
