// Package output holds what the recipes' blocks print on a real cluster. test/oracle/runbook records and checks the
// samples. They have a package of their own so that the browser binary does not carry them.
package output

import (
	"embed"
	"strings"
)

//go:embed samples/*.txt
var samples embed.FS

// Of returns what a block prints, without log lines and retries, or "" if it prints nothing or the tests cannot run it.
func Of(block string) string {
	text, _ := samples.ReadFile("samples/" + block + ".txt") // Such a block has no file.
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}
