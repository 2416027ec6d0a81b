package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/etcdflag"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// etcd rejects a flag before it has a logger, with the same words as every other Go program. So the line shows that it
// is etcd's only by its journal tag, by the name of the flag, or by the usage text after it.

const (
	undefinedFlag = "flag provided but not defined: -"
	invalidFlag   = " for flag -"
	usageLine     = "etcd [flags]"
)

var flagRules = []Rule{
	{ID: "removed-flag", Points: Points{Upgrade: decisive}, Local: true, When: isRemovedFlag, Detail: describeRemoval,
		Source: "etcdmain/config.go, parse", Messages: []string{undefinedFlag},
		Says: msg.Mark("etcd rejected a flag that earlier versions had.")},
	{ID: "gateway-off", Points: Points{BadFlags: 10, V2API: -5}, Ambiguous: true, When: isGatewayMissing,
		Source: "embed/serve.go, serve", Messages: []string{"404 page not found", "object has no attribute 'get'"},
		Says: msg.Mark("etcd answered a request for its `/v3` HTTP API with 404.")},
}

var flagForms = []form{
	{cause: Upgrade, applies: citing("removed-flag"), checks: []string{"log"},
		title:    msg.Mark("A new version of etcd has removed a flag"),
		sentence: msg.Mark("etcd refuses to start, because it is given a flag that its version no longer has."),
		explanation: msg.Mark("Usually an upgrade has replaced etcd but kept its old arguments. A snap or an " +
			"image tag such as `latest` can upgrade by itself. etcd exits before it opens its data, so that is " +
			"unchanged."),
		tellApart: msg.Mark("A version that is too old for a flag prints the same error, so check `etcd --version`."),
		look:      msg.Mark("etcd names only the first flag that it rejects, so there may be more."),
		fix: msg.Mark("Remove or replace the flag in the unit, manifest or arguments file. If you did not mean " +
			"to upgrade, or if clients still need the v2 API, go back to the previous version instead."),
		risks: msg.Mark("Copy the data directory before the new version first starts. Upgrade by one minor version " +
			"at a time, and one member at a time.")},
	{cause: BadFlags, applies: citing("gateway-off"), checks: []string{"version"},
		title:    msg.Mark("etcd's HTTP gateway is off"),
		sentence: msg.Mark("A client needs etcd's HTTP gateway, which seems to be turned off."),
		explanation: msg.Mark("Patroni's `etcd3` and other HTTP clients reach the v3 API through the gRPC gateway at " +
			"`/v3`. In etcd 3.4, a config file that does not mention the gateway turns it off."),
		tellApart: msg.Mark("etcdctl works, because it uses gRPC. The client already asks for `/v3`, so this is not " +
			"about the v2 API."),
		look: msg.Mark("The version must be 3.4 or later, because older ones have no `/v3` path."),
		fix: msg.Mark("Set `enable-grpc-gateway: true` in each member's config file, or remove " +
			"`--enable-grpc-gateway=false` from its flags, and restart it.")},
}

// removal returns the flag that a line calls undefined, and the first minor version from 3.6 on that does not have it.
// The version is 0 if etcd still has the flag, or never had it.
func removal(message string) (flag string, minor int64) {
	const oldest, newest = 6, 7
	_, rest, _ := strings.Cut(message, undefinedFlag)
	flag, _, _ = strings.Cut(strings.TrimLeft(rest, "-"), " ")
	flag = strings.TrimRight(flag, `".`)

	has := func(minor int64) bool {
		known, _ := etcdflag.Lookup(flag, minor)
		return known
	}
	switch {
	case flag == "" || !has(0) || has(newest):
		return flag, 0
	case has(oldest):
		return flag, newest
	}
	return flag, oldest
}

func isRemovedFlag(e *input.Entry) bool {
	_, minor := removal(problem(e))
	return minor != 0 && concernsEtcd(e)
}

func isWrongFlag(e *input.Entry) bool { return concernsEtcd(e) && !isRemovedFlag(e) }

// namesEtcdsFlag reports whether a line rejects a flag that hardly any other program has, unlike --debug or --proxy.
func namesEtcdsFlag(e *input.Entry) bool {
	if !strings.HasPrefix(e.Message, undefinedFlag) {
		return false
	}
	flag, minor := removal(e.Message)
	return minor != 0 && (flag == "enable-v2" || strings.HasPrefix(flag, "experimental-"))
}

func describeRemoval(e *input.Entry) msg.Text {
	flag, minor := removal(problem(e))
	flag = strings.Clone(flag)
	successor := strings.TrimPrefix(flag, "experimental-")
	hasSuccessor, _ := etcdflag.Lookup(successor, minor)
	if etcdflag.GateOf(flag) != "" {
		successor = "feature-gates=" + etcdflag.GateOf(flag) + "=…"
		hasSuccessor = true
	}
	if !hasSuccessor {
		return msg.New("`--%s` is gone as of etcd 3.%d", flag, minor)
	}
	return msg.New("`--%s` is gone as of etcd 3.%d; use `--%s`", flag, minor, successor)
}

// usageBlock finds a flag's error above etcd's usage text, in lines that were not recognized one by one.
func (a *Analysis) usageBlock(block string, first input.Line) (found bool) {
	above, _, hasUsage := strings.Cut(block, usageLine)
	if !hasUsage {
		return false
	}
	for i, text := range strings.Split(above, "\n") {
		at := max(strings.Index(text, undefinedFlag), strings.Index(text, invalidFlag))
		if at >= 0 {
			line := input.Line{File: first.File, Number: first.Number + i, Text: text}
			a.entry(&input.Entry{Line: line, Message: strings.TrimSpace(text[at:]), Server: true})
			found = true
		}
	}
	return found
}

// isGatewayMissing recognizes the plain 404 of an HTTP server without the path. The gateway's own 404 is in JSON.
// Patroni parses the start of that text as the number 404, and then fails on its type.
func isGatewayMissing(e *input.Entry) bool {
	isPatroni := strings.Contains(e.Message, "'int' object") && strings.Contains(e.Message, "/v3:")
	request := e.Message + e.Command
	isPlain404 := strings.Contains(e.Message, "404 page") && strings.Contains(request, "/v3/") && mentionsEtcd(request)
	return isPatroni || isPlain404
}
