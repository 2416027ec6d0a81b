package shell

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// dd, and the endless devices that it and head -c can read.

const (
	zeroDevice = "/dev/zero"

	deviceBytesMost = 32 << 20 // for one item: twice the quota that etcd's documentation fills
	sizeMost        = 1 << 30  // larger sizes are all beyond the limits, and must not overflow
	largeRead       = 64 << 10
	ddBlockBytes    = 512
	ddNanosPerByte  = 4 // the speed that dd reports; it takes no simulated time
)

func isDevice(name string) bool {
	return name == zeroDevice || name == "/dev/urandom" || name == "/dev/random"
}

func (c *carrier) readDevice(name string, size int) (data string, ended bool) {
	if size > deviceBytesMost-c.deviceBytes {
		c.refuse(&unsupported.Error{
			What:    fmt.Sprintf("reading more than %d MiB from %s in one command", deviceBytesMost>>20, name),
			Instead: "To fill a large quota, run: load 10/s --val-size 1048576"})
		return "", true
	}
	c.deviceBytes += size
	if c.loops > 0 && size >= largeRead {
		c.addNote(msg.New("Programs start instantly here, so this loop writes faster than a real one and can go further " +
			"past a quota. To slow it down, add: sleep 0.1"))
	}
	if name == zeroDevice {
		return strings.Repeat("\x00", size), true
	}
	a := c.ask(probe.Question{Topic: probe.Random, Size: size})
	if a == nil {
		return "", false
	}
	return a.Random, true
}

// parseSize reads a number of bytes such as 512, 4K or 1MB.
func parseSize(size string) (n int, ok bool) {
	digits, suffix := text.Digits(size)
	unit := map[string]int64{"": 1, "k": 1 << 10, "K": 1 << 10, "KiB": 1 << 10, "M": 1 << 20, "MiB": 1 << 20,
		"G": 1 << 30, "GiB": 1 << 30, "kB": 1000, "KB": 1000, "MB": 1_000_000, "GB": 1_000_000_000}[suffix]
	count, err := strconv.ParseInt(digits, 10, 32)
	return int(min(count*unit, sizeMost)), err == nil && unit != 0
}

// ddCommand is a command line of dd.
type ddCommand struct {
	from, to     string
	block, count int // count is -1 for all of the input
	quiet        bool
}

func parseDD(args []string) (ddCommand, *unsupported.Error) {
	d := ddCommand{from: standardInput, to: standardOutput, block: ddBlockBytes, count: -1}
	for _, arg := range args {
		key, value, _ := strings.Cut(arg, "=")
		switch size, isSize := parseSize(value); {
		case key == "if":
			d.from = value
		case key == "of":
			d.to = value
		case key == "bs" && isSize && size > 0:
			d.block = size
		case key == "count" && isSize:
			d.count = size
		case arg == "status=none":
			d.quiet = true
		case arg != "iflag=fullblock" && arg != "status=progress":
			return d, &unsupported.Error{What: "dd " + arg,
				Instead: "Use: dd [if=FILE] [of=FILE] [bs=SIZE] [count=N] [status=none]"}
		}
	}
	return d, nil
}

func (c *carrier) dd(args []string, s streams) (ended bool) {
	d, refusal := parseDD(args)
	if refusal != nil {
		c.refuse(refusal)
		return true
	}
	data, problem, ended := c.ddInput(d, s.in)
	if !ended || c.abandoned != 0 {
		return ended
	}
	if problem != "" {
		c.complain(&s, 1, "dd: failed to open '"+d.from+"': "+problem)
		return true
	}

	first := len(c.outputs)
	to, problem, ended := c.openOutput(d.to, false, s)
	if problem != "" {
		c.complain(&s, 1, "dd: failed to open '"+d.to+"': "+problem)
	}
	if !ended || to == nil {
		return ended
	}
	to.WriteString(data)
	if !c.closeOutputs(first) {
		return false
	}

	c.status = c.abandoned
	if !d.quiet && c.abandoned == 0 {
		s.err.WriteString(d.report(len(data)))
	}
	return true
}

func (c *carrier) ddInput(d ddCommand, in input) (data, problem string, ended bool) {
	size := sizeMost
	if d.count >= 0 && d.count < sizeMost/d.block {
		size = d.count * d.block
	}
	switch {
	case isDevice(d.from):
		data, ended = c.readDevice(d.from, size)
		return data, "", ended
	case d.from != standardInput:
		data, problem, ended = c.load(d.from)
	case !in.given:
		c.refuse(readingTerminal("dd"))
		return "", "", true
	default:
		data = in.take()
		ended = !in.open
	}
	return c.bounded(data[:min(size, len(data))]), problem, ended
}

func (d ddCommand) report(size int) string {
	amount := strconv.Itoa(size) + " bytes"
	switch decimal := roundedSize(size, 1000, "kB", "MB"); {
	case size == 1:
		amount = "1 byte"
	case size >= 1024:
		amount += " (" + decimal + ", " + roundedSize(size, 1024, "KiB", "MiB") + ")"
	case size >= 1000:
		amount += " (" + decimal + ")"
	}
	records := fmt.Sprintf("%d+%d records", size/d.block, signum(size%d.block))
	return fmt.Sprintf("%s in\n%s out\n%s copied, 0.%09d s, %d MB/s\n", records, records, amount,
		size*ddNanosPerByte, 1000/ddNanosPerByte)
}

func roundedSize(size, unit int, name, largerName string) string {
	if size+unit/2 >= unit*unit {
		unit *= unit
		name = largerName
	}
	if tenths := (10*size + unit/2) / unit; tenths < 100 {
		return fmt.Sprintf("%d.%d %s", tenths/10, tenths%10, name)
	}
	return fmt.Sprintf("%d %s", (size+unit/2)/unit, name)
}
