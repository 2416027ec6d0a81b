//go:build unix

package cli

import (
	"os/signal"
	"syscall"
)

// keepRunningInBackground makes reading the terminal fail instead of suspending a server started with "&".
func keepRunningInBackground() { signal.Ignore(syscall.SIGTTIN) }
