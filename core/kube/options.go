package kube

import (
	"encoding/base64"
	"errors"
	"path"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// options are the parameters of a request, understood.
type options struct {
	cache.Selector
	version int64 // resourceVersion
	given   bool  // there is one
	exact   bool  // what was there at that very version; else what is at least as new
	limit   int64
	from    place // continue: where the list goes on
	again   bool  // it goes on, and is no longer consistent with what came before
	state   bool  // sendInitialEvents
}

// place is a position among the keys of a resource. The zero place is before all.
type place struct{ namespace, name string }

// key returns what the place is in etcd. Without a name it is behind a namespace that is none: tokens may say anything.
func (p place) key(r kubeapi.Type) string {
	if p.name == "" {
		return r.Prefix() + p.namespace
	}
	return r.Key(p.namespace, p.name)
}

// Values of resourceVersionMatch.
const (
	matchExact    = "Exact"
	matchNotOlder = "NotOlderThan"
)

// single reports whether one object is read as a list: that is a get for etcd.
func (o *options) single(r kubeapi.Type) bool {
	return o.Name != "" && o.from == place{} && (o.Namespace != "" || r.Names().Cluster)
}

// parseVersion reads a resourceVersion (apiserver pkg/storage/api_object_versioner.go).
func parseVersion(text string) (int64, error) {
	if text == "" || text == "0" {
		return 0, nil
	}
	n, err := strconv.ParseUint(text, 10, 64)
	if err != nil {
		return 0, errors.New("resourceVersion: Invalid value: " + strconv.Quote(text) + ": " + err.Error())
	}
	return int64(min(n, 1<<63-1)), nil
}

// checkOptions finds what does not go together (apimachinery pkg/apis/meta/internalversion/validation).
func checkOptions(o *kubeapi.Options, watches bool) *kubeapi.Status {
	var causes []string
	forbid := func(broken bool, field, why string) {
		if broken {
			causes = append(causes, field+": Forbidden: "+why)
		}
	}
	const match, initial = "resourceVersionMatch", "sendInitialEvents"
	unknown := func(values string) {
		causes = append(causes, match+": Unsupported value: "+strconv.Quote(o.Match)+": supported values: "+values)
	}
	if watches {
		forbid(o.SendInitialEvents != "" && o.Match != matchNotOlder, match,
			"sendInitialEvents requires setting resourceVersionMatch to NotOlderThan")
		if o.Match != "" {
			forbid(o.SendInitialEvents == "", match, match+" is forbidden for watch unless sendInitialEvents is provided")
			if o.Match != matchNotOlder {
				unknown(`"NotOlderThan"`)
			}
			forbid(o.Continue != "", match, match+" is forbidden when continue is provided")
		}
	} else {
		if o.Match != "" {
			forbid(o.ResourceVersion == "", match, match+" is forbidden unless resourceVersion is provided")
			forbid(o.Continue != "", match, match+" is forbidden when continue is provided")
			if o.Match != matchExact && o.Match != matchNotOlder {
				unknown(`"Exact", "NotOlderThan", ""`)
			}
			forbid(o.Match == matchExact && o.ResourceVersion == "0", match,
				match+` "exact" is forbidden for resourceVersion "0"`)
		}
		forbid(o.SendInitialEvents != "", initial, initial+" is forbidden for list")
	}
	if len(causes) == 0 {
		return nil
	}
	return strategy.Invalid(kubeapi.NoResource, "ListOptions.meta.k8s.io", "", causes...)
}

// listOptions reads the parameters of a list or a watch. A watch that does not say where it begins gets the state
// first.
func listOptions(r *kubeapi.Request) (options, *kubeapi.Status) {
	o, watches := r.Options, r.Verb == kubeapi.Watch
	if watches && o.SendInitialEvents == "" && o.Match == "" && (o.ResourceVersion == "" || o.ResourceVersion == "0") {
		o.SendInitialEvents, o.Match = "true", matchNotOlder
	}
	if status := checkOptions(&o, watches); status != nil {
		return options{}, status
	}
	selector, err := cache.Select(r.Resource, r.Namespace, r.Name, o.Labels, o.Fields)
	if err != nil {
		return options{}, strategy.BadRequest(err.Error())
	}
	all := options{Selector: selector, given: o.ResourceVersion != "", limit: o.Limit,
		state: o.SendInitialEvents == "true"}
	if all.version, err = parseVersion(o.ResourceVersion); err != nil && watches {
		return all, strategy.Internal(err.Error())
	}
	if watches {
		return all, nil
	}
	if o.Continue != "" {
		all.Namespace = r.Namespace // one that only a field selects is no root now (selection_predicate.go)
		return all, all.goOn(r.Type(), &o)
	}
	if err != nil {
		return all, strategy.BadRequest("invalid resource version: " + err.Error())
	}
	all.exact = o.Match == matchExact || o.Match == "" && o.Limit > 0 && all.version > 0
	return all, nil
}

// goOn reads a continue token. Its version is that of the list that it goes on with, or -1.
func (o *options) goOn(of kubeapi.Type, r *kubeapi.Options) *kubeapi.Status {
	from, version, err := readToken(r.Continue, of, o.Namespace)
	if err != nil {
		return strategy.BadRequest("invalid continue token: " + err.Error())
	}
	if o.version != 0 || r.ResourceVersion != "" && r.ResourceVersion != "0" {
		return strategy.BadRequest("specifying resource version is not allowed when using continue")
	}
	if o.from, o.again = from, version < 0; !o.again {
		o.exact, o.version = true, version
	}
	return nil
}

const tokenForm = "meta.k8s.io/v1"

// writeToken makes the continue token for what comes behind a key, which is written as it lies below the list's root
// (apiserver pkg/storage/continue.go). With -1 the rest of the list is the newest.
func writeToken(version int64, key string) string {
	v := json.Object([]string{"v", "rv", "start"}, json.String(tokenForm), json.Int(version), json.String(key+"\x00"))
	return base64.RawURLEncoding.EncodeToString([]byte(v.Compact()))
}

func readToken(token string, r kubeapi.Type, namespace string) (from place, version int64, err error) {
	const bad = "continue key is not valid"
	text, err := base64.RawURLEncoding.DecodeString(token)
	if err != nil {
		return from, 0, errors.New(bad + ": " + err.Error())
	}
	v, err := json.Parse(string(text))
	if err != nil {
		return from, 0, errors.New(bad + ": " + syntaxError(string(text), err))
	}
	version, _ = v.Get("rv").Number()
	start := v.Get("start").Text
	switch form := v.Get("v").Text; {
	case form != tokenForm:
		return from, 0, errors.New(bad + ": server does not recognize this encoded version " + form)
	case version == 0:
		return from, 0, errors.New(bad + ": incorrect encoded start resourceVersion (version " + tokenForm + ")")
	case start == "":
		return from, 0, errors.New(bad + ": encoded start key empty (version " + tokenForm + ")")
	}
	key := "/" + strings.TrimPrefix(start, "/")
	if path.Clean(key) != key {
		return from, 0, errors.New(bad + ": " + start)
	}
	if namespace != "" || r.Names().Cluster {
		return place{namespace, key[1:]}, version, nil
	}
	from.namespace, from.name, _ = strings.Cut(key[1:], "/")
	return from, version, nil
}
