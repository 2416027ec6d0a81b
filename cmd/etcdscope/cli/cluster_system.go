package cli

import (
	"errors"
	"strings"
	"syscall"

	"github.com/etcdscope/etcdscope/core/script"
)

// What `etcdscope cluster` does differently on Windows. The system is an argument, so that any system can test it.

// assignments returns the lines that set some variables, given as NAME=VALUE, in the user's shell.
func assignments(variables []string, goos string, getenv func(string) string) string {
	// Git Bash, MSYS2 and Cygwin set one of these, and PowerShell sets neither.
	isPowerShell := goos == "windows" && getenv("SHELL") == "" && getenv("MSYSTEM") == ""

	var lines strings.Builder
	for _, variable := range variables {
		name, value, _ := strings.Cut(variable, "=")
		if isPowerShell {
			lines.WriteString("$env:" + name + " = '" + strings.ReplaceAll(value, "'", "''") + "'\n")
		} else {
			lines.WriteString("export " + name + "=" + script.Word(value) + "\n")
		}
	}
	return lines.String()
}

// Winsock has its own error numbers, and Go's syscall.EADDRINUSE matches none of them.
const (
	winsockAccessDenied = syscall.Errno(10013) // Another program has exclusive use of the port, or Hyper-V reserves it.
	winsockAddressInUse = syscall.Errno(10048)
)

// isPortBusy reports whether listening has failed because something else has the port.
func isPortBusy(err error, goos string) bool {
	if goos == "windows" {
		return errors.Is(err, winsockAddressInUse) || errors.Is(err, winsockAccessDenied)
	}
	return errors.Is(err, syscall.EADDRINUSE)
}

// isTerminated reports whether an exit code is that of a program that we have ended with SIGTERM. Windows has no such
// signal, and a program that it kills exits with 1.
func isTerminated(code int, goos string) bool {
	if goos == "windows" {
		return code == 1
	}
	return code == signaled+int(syscall.SIGTERM)
}
