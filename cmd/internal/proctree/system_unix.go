//go:build unix

package proctree

import (
	"bytes"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
)

func signalRoot(root *os.Process, s os.Signal) { _ = root.Signal(s) } // It may have exited.

// list returns the running processes. It leaves out zombies, which linger in a container that has no init.
func list() []process {
	if runtime.GOOS == "linux" { // Many images have no ps.
		return listFromProc()
	}
	return listFromPS()
}

func listFromProc() (running []process) {
	// These count from the field after the program's name, which may itself contain spaces and parentheses.
	const state, parent, startTime = 0, 1, 19

	entries, _ := os.ReadDir("/proc") // Without a list, only the program itself is signaled.
	for _, entry := range entries {
		id, err := strconv.Atoi(entry.Name())
		if err != nil {
			continue
		}
		stat, _ := os.ReadFile("/proc/" + entry.Name() + "/stat") // It may have exited.
		fields := strings.Fields(string(stat[bytes.LastIndexByte(stat, ')')+1:]))
		if len(fields) > startTime && fields[state] != "Z" {
			running = append(running, process{id: id, parent: number(fields[parent]), started: fields[startTime]})
		}
	}
	return running
}

func listFromPS() (running []process) {
	const id, parent, state, startTime = 0, 1, 2, 3

	// Without a list, only the program itself is signaled.
	out, _ := exec.Command("ps", "-A", "-o", "pid=", "-o", "ppid=", "-o", "stat=", "-o", "lstart=").Output()
	for line := range strings.Lines(string(out)) {
		fields := strings.Fields(line)
		if len(fields) > startTime && fields[state][0] != 'Z' {
			started := strings.Join(fields[startTime:], " ")
			running = append(running, process{id: number(fields[id]), parent: number(fields[parent]), started: started})
		}
	}
	return running
}

// number returns 0 for anything else, which is no child's ID and no program's.
func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}
