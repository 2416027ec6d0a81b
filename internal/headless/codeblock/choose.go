package codeblock

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// Which blocks of a page can be run. A page decides that before the engine has loaded, so the rule is a few regular
// expressions that mean the same in Go and in JavaScript. A block's language is ignored, because it is often wrong.

const (
	anyPrompt = `^[ \t]*(?:[^\n]{0,80}?[$#%>❯➜✗] *)?`
	launcher  = `(?:(?:sudo|-E|env|exec|nohup|time|[A-Z_0-9]+=\S*) +)*(?:[^\s=]*[/\\])?`

	// comment leaves out the lines that may be a command at a root prompt.
	comment = `#(?: *[^ ekE\n][^\n]*| *(?:etcd[^cu\n]|k[^u\n]|e[^t\n]|E[^T\n])[^\n]*)?\n`

	// toolCall includes the common misspellings, so that they are reported.
	toolCall = `(?:^|[\s/\\|(;&$#>"'\x60])(?:e[tcd]{2,3}(?:ctl|clt|utl)|kubectl)(?:\.exe)?[ \t]+[-a-z$\\<]`
	etcdCall = anyPrompt + launcher + `etcd(?:\.exe)?(?:[ \t]*$|[ \t]+(?:[-\\&>#]|gateway|grpc-proxy))`
	curlCall = `curl [^\n]*(?:\\\n[^\n]*){0,6}(?::[0-9]?23(?:79|81)|/v3(?:beta|alpha)?/)`
	etcdRun  = `(?:docker|podman) +run [^\n]*(?:\\\n[^\n]*){0,30}etcd|systemctl [^\n]*etcd`

	relatedPrograms = `alias|cat|cd|cfssl|cp|crictl|curl|docker|docker-compose|du|echo|exit|export|goreman|grep|` +
		`hostname|issue-cert|journalctl|k|kill|kubeadm|ls|mkdir|mv|nano|openssl|pkill|podman|ps|rm|scp|sed|sleep|` +
		`source|ss|ssh|systemctl|tee|touch|unset|vi|vim|` + faultPrograms
	// Most of these are not simulated, but the blocks after them have to carry a warning.
	faultPrograms = `dd|fallocate|firewall-cmd|gunzip|gzip|ifdown|ip link|iptables|killall|nft|poweroff|reboot|rsync|` +
		`service etcd|shutdown|stress-ng|tar|tc qdisc|truncate|ufw|umount`
)

// Patterns are the expressions that Choose uses. All but Foreign match line by line.
var Patterns = struct{ Etcd, Related, Printed, Foreign, Prompted, Defines string }{
	Etcd:    toolCall + "|" + etcdCall + "|" + curlCall + "|" + etcdRun,
	Related: anyPrompt + launcher + `(?:(?:` + relatedPrograms + `)(?:[ \t]+[-\w$"'./~<>%\\]|[ \t]*$)|[A-Z][A-Z_0-9]*=)`,
	Printed: `^[ \t]*(?:etcd(?:ctl|utl)? [vV]ersion:|.*etcdctl[ \t]+etcdutl).*`,
	// The start of YAML, JSON, a unit file, a program, a Dockerfile, a help text, a list of flags or a crontab.
	Foreign: `^\s*(?:` + comment + `\s*){0,20}` +
		`(?:[A-Za-z][\w-]*:(?: [^$#\n]*)?(?:\n|$)|--|- |\{\s*"|\[\w+\]\s*\n|(?:package|import|func|FROM) |` +
		`(?:[\d*][\d*/,-]* +){4}\*)`,
	// A block with such a line is a terminal's, however it starts.
	Prompted: `^[ \t]*\$ +` + launcher + `etcd`,
	// An alias or a function for one of the tools. The first or the second group is its name.
	Defines: `^[ \t]*(?:\$ +)?(?:alias +([\w-]+)=|(?:function +)?([\w-]+) *\(\) *\{\s*)[^\n]*(?:etcd[cu]tl|kubectl)`,
}

var (
	usesEtcd   = lazy.Regexp("(?m)" + Patterns.Etcd)
	isRelated  = lazy.Regexp("(?m)" + Patterns.Related)
	isPrinted  = lazy.Regexp("(?m)" + Patterns.Printed)
	isForeign  = lazy.Regexp(Patterns.Foreign)
	defines    = lazy.Regexp("(?m)" + Patterns.Defines)
	isPrompted = lazy.Regexp("(?m)" + Patterns.Prompted)
)

// Aliases returns the names that a page gives to the tools.
func Aliases(blocks ...string) (names []string) {
	for _, text := range blocks {
		for _, m := range defines().FindAllStringSubmatch(text, -1) {
			names = append(names, m[1]+m[2])
		}
	}
	return names
}

func usesAlias(text string, aliases []string) bool {
	for line := range strings.Lines(text) {
		name, _, found := strings.Cut(strings.TrimPrefix(strings.TrimLeft(line, " \t"), "$ "), " ")
		if found && slices.Contains(aliases, name) {
			return true
		}
	}
	return false
}

// Choose reports which of a page's blocks can be run. Those that only prepare something, such as variables or
// certificates, count if another block uses etcd. static/runnable/choose.js does the same.
func Choose(blocks []string) []bool {
	chosen := make([]bool, len(blocks))
	aliases := Aliases(blocks...)
	found := false
	for i, text := range blocks {
		if isForeign().MatchString(text) && !isPrompted().MatchString(text) {
			continue
		}
		text = isPrinted().ReplaceAllString(text, "")
		direct := usesEtcd().MatchString(text) || defines().MatchString(text) || usesAlias(text, aliases)
		chosen[i] = direct || isRelated().MatchString(text)
		found = found || direct
	}
	if !found {
		clear(chosen)
	}
	return chosen
}
