package plan

import (
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// kind tells what a blank is, by the words before it or else by its name.
type kind struct {
	kind         string
	before, name func() *regexp.Regexp
}

func newKind(of, before, name string) kind {
	return kind{of, lazy.Regexp(`(?:` + before + `)$`), lazy.Regexp(name)}
}

// kinds are in order of precedence.
var kinds = []kind{
	newKind("lease", `--lease|lease (?:revoke|timetolive|keep-alive)(?: --\w+)?|lease_?id`, `lease`),
	newKind("member", `member (?:remove|update|promote)|move-leader|member_?id`, `member.?id`),
	newKind("ca", `--cacert`, `ca.?(?:file|cert|crt)`),
	newKind("cert", `--cert`, `cert`),
	newKind("key file", `--key`, `key.?file`),
	newKind("directory", `--data-dir`, `data.?dir`),
	newKind("snapshot", `snapshot (?:save|status|restore)`, `snapshot|backup`),
	newKind("host", `://`, `\b(?:ip|host)\b|_ip|ip_|_host`),
	newKind("endpoint", `--endpoints`, `endpoint|client.?url`),
	newKind("node", `etcd-`, `node.?name`),
	newKind("pod", `exec(?: -\w+)*`, `pod`),
	newKind("revision", `--rev|compact(?:ion)?`, `^\W*rev`),
	newKind("password", `--password|--user[= ]\S+:|user add \S+:`, `passw`),
	newKind("user", `user (?:add|get|delete|passwd|grant-role)`, `user`),
	newKind("role", `role (?:add|get|delete|grant-permission)`, `role`),
	newKind("ttl", `lease grant`, `ttl`),
	newKind("key", `\b(?:put|get|del|watch)`, `key|prefix`),
	newKind("value", `$^`, `value`),
}

func kindOf(b Blank) string {
	if byPlace := kindByPlace(b); byPlace != "" {
		return byPlace
	}
	return kindByName(b)
}

func kindByPlace(b Blank) string {
	const nearby = 60
	before := strings.ToLower(strings.Join(strings.Fields(b.Before[max(len(b.Before)-nearby, 0):]), " "))
	before = strings.TrimRight(before, `="' `)
	if strings.HasPrefix(b.After, ":23") {
		return "host"
	}
	for _, k := range kinds {
		if before != "" && k.before().MatchString(before) {
			return k.kind
		}
	}
	return ""
}

func kindByName(b Blank) string {
	for _, k := range kinds {
		if k.name().MatchString(strings.ToLower(b.Written)) {
			return k.kind
		}
	}
	return ""
}
