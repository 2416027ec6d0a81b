package readings

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
)

// Legible is a key or a value as a sentence has it: whole, unless nobody would read that.
func Legible(s string) string {
	const most = 200 // bytes
	if len(s) > most {
		return membernames.Verbatim(api.Shorten(s))
	}
	return membernames.Verbatim(s)
}

// Excerpt keeps a text to what fits on a line.
func Excerpt(s string) string {
	const most = 60
	if len(s) <= most {
		return membernames.Verbatim(s)
	}
	return membernames.Verbatim(strings.ToValidUTF8(s[:most], "")) + "…"
}

// Range writes a range as a command does.
func Range(key, end string) string {
	switch {
	case end == "":
		return Legible(key)
	case end == mvcc.FromKey && key == mvcc.FromKey:
		return `"" --prefix`
	case end == mvcc.FromKey:
		return Legible(key) + " --from-key"
	case end == mvcc.PrefixEnd(key):
		return Legible(key) + " --prefix"
	}
	return Legible(key) + " " + Legible(end)
}

// ObjectName is the name of the object that a request is about; "" if it is about none or the server is to find one.
func ObjectName(r *kubeapi.Request) string {
	if r.Name != "" || r.Body == "" {
		return r.Name
	}
	v, _ := json.Parse(r.Body) // of what is no JSON nothing is known
	return v.Get("metadata", "name").Text
}
