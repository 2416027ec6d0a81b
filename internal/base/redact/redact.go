// Package redact removes secrets from text that an operator has pasted: logs, manifests, variables and command lines.
//
// It is applied to the input rather than to a report, so that nothing derived from the input can have a secret either.
// The text must then still parse and mean the same, which is why only the value is replaced, with a plain word:
//
//	ETCD_ROOT_PASSWORD=tulip                 ETCD_ROOT_PASSWORD=REDACTED
//	etcdctl --user root:tulip put /db pw     etcdctl --user root:REDACTED put /db REDACTED
//	https://root:tulip@cp-1:2379             https://cp-1:2379
//
// It sees every line of logs that can have hundreds of megabytes, so it scans by hand instead of with package regexp.
package redact

import (
	"slices"
	"strconv"
	"strings"
)

// StandIn is what replaces a secret.
const StandIn = "REDACTED"

// Text removes the secrets from a whole text. Its lines keep their numbers.
func Text(text string) string {
	var f Filter
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = f.Line(line)
	}
	return strings.Join(lines, "\n")
}

// Filter removes the secrets from consecutive lines. The zero value is ready for use.
type Filter struct {
	next        continuation
	blockIndent int      // of the key whose block follows
	followsName bool     // the last word was "name"
	namesSecret bool     // the last "name" field was a secret's, so the next "value" field is that secret
	tokens      []string // the cluster tokens so far
}

// continuation is what the last line has announced.
type continuation uint8

const (
	nothing    continuation = iota
	flagValue               // after a flag such as --password
	loginValue              // after --user
	yamlBlock               // after "password: |"
	privateKey              // after "-----BEGIN PRIVATE KEY-----"
)

// Line returns a line without its secrets.
func (f *Filter) Line(line string) string {
	line = f.continued(line)
	line = f.withoutPrivateKey(line)
	line = withoutURLSecrets(line)
	line = f.withoutNamedSecrets(line)
	return withoutPutValue(line)
}

// continued hides a secret that the previous line has announced.
func (f *Filter) continued(line string) string {
	if f.next == nothing {
		return line
	}
	content := strings.TrimSpace(line)
	start := len(line) - len(strings.TrimLeft(line, " \t"))
	if content == "" {
		return line
	}

	announced := f.next
	f.next = nothing
	switch {
	case announced == yamlBlock && start > f.blockIndent, announced == privateKey && isBase64(content):
		f.next = announced
		return line[:start] + StandIn
	case announced == flagValue, announced == loginValue:
		if strings.HasPrefix(content, "- ") {
			start += len("- ")
		}
		v := valueAt(line, start, false)
		if announced == loginValue {
			v = v.password(line)
		}
		if !v.isEmpty() && line[v.start] != '-' {
			return line[:v.start] + StandIn + line[v.end:]
		}
	}
	return line
}

func isBase64(s string) bool {
	return !strings.ContainsFunc(s, func(r rune) bool { return !isAlphanumeric(r) && !strings.ContainsRune("+/=", r) })
}

// withoutPrivateKey hides a PEM key that is on one line, as in JSON, or notes that it is on the next ones.
func (f *Filter) withoutPrivateKey(line string) string {
	const marker = "PRIVATE KEY-----"
	before, rest, found := strings.Cut(line, marker)
	if !found || !strings.Contains(before, "-----BEGIN") {
		return line
	}
	if strings.TrimSpace(rest) == "" {
		f.next = privateKey
		return line
	}
	_, after, _ := strings.Cut(rest, marker)
	return before + marker + StandIn + after
}

// clusterToken returns the stand-in for a value of --initial-cluster-token. Members with different tokens do not form
// a cluster, so different tokens get different stand-ins, and etcd's default stays.
func (f *Filter) clusterToken(token string) string {
	const maxTokens = 16
	if token == "etcd-cluster" {
		return token
	}
	i := slices.Index(f.tokens, token)
	if i < 0 && len(f.tokens) < maxTokens {
		i = len(f.tokens)
		f.tokens = append(f.tokens, strings.Clone(token))
	}
	if i <= 0 {
		return StandIn
	}
	return StandIn + "-" + strconv.Itoa(i+1)
}
