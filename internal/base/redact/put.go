package redact

import (
	"slices"
	"strings"
)

// flagsWithValues are those of etcdctl's that tell Diagnose something, or could be mistaken for a put's key.
var flagsWithValues = []string{"--endpoints", "--cacert", "--cert", "--key", "--lease", "--command-timeout",
	"--dial-timeout", "--write-out", "-w"}

// withoutPutValue hides the value that an etcdctl command writes, because applications keep passwords in etcd.
func withoutPutValue(line string) string {
	program := strings.Index(line, "etcdctl")
	if program < 0 {
		return line
	}
	before, arguments, isPut := strings.Cut(line[program:], " put ")
	if !isPut {
		return line
	}

	start := line[:program]
	if prompt, piped, isEchoed := strings.Cut(start, "echo "); isEchoed && strings.Contains(piped, "|") {
		start = prompt + "echo " + StandIn + " " + piped[strings.LastIndexByte(piped, '|'):]
	}
	return start + before + " put " + withoutOperands(arguments)
}

// withoutOperands keeps the flags and the first operand of each put.
func withoutOperands(arguments string) string {
	var out strings.Builder
	previous, hasKey, isPut := "", false, true
	for at := 0; at < len(arguments); {
		start := skipSpaces(arguments, at)
		end := shellWordEnd(arguments, start)
		word := arguments[start:end]
		out.WriteString(arguments[at:start])

		switch {
		case word == "put" && !isPut:
			isPut, hasKey = true, false
		case word == "|", word == "||", word == "&&", word == ";":
			isPut = false
		case !isPut, word == "", word == `\`, hasPrefix(word, "--", "-w"), slices.Contains(flagsWithValues, previous):
		case !hasKey:
			hasKey = true
		default:
			word = StandIn
		}
		out.WriteString(word)
		previous, at = word, end
	}
	return out.String()
}

func shellWordEnd(s string, at int) int {
	for at < len(s) && s[at] != ' ' && s[at] != '\t' {
		if quote := quoteAt(s, at); quote != "" {
			at = closingQuote(s, at+len(quote), quote) + len(quote)
		} else {
			at++
		}
	}
	return min(at, len(s))
}
