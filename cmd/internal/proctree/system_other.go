//go:build !unix

package proctree

import (
	"os"
	"os/exec"
	"strconv"
)

// signalRoot ends the whole tree, because Windows can only kill another process. Its console has already given an
// interrupt to all of them.
func signalRoot(root *os.Process, s os.Signal) {
	if s == os.Interrupt {
		return
	}
	if exec.Command("taskkill", "/T", "/F", "/PID", strconv.Itoa(root.Pid)).Run() != nil {
		_ = root.Kill() // It may have exited.
	}
}

// list returns nothing, since taskkill finds the descendants.
func list() []process { return nil }
