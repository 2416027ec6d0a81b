package kubectl

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

const useServedPaths = "The simulated paths are /readyz, /livez, /healthz, /version, /metrics and those of objects, " +
	"such as /api/v1/pods."

// Address returns the request that a GET of an API server's address is. What is not below /api and /apis is about the
// server itself.
func Address(address string) (r kubeapi.Request, err error) {
	return addressOf(address, new(Process).types())
}

// addressOf is Address for a server that has the given types.
func addressOf(address string, types []kubeapi.Type) (r kubeapi.Request, err error) {
	path, query, _ := strings.Cut(address, "?")
	parts := strings.Split(strings.Trim(path, "/"), "/")
	switch parts[0] {
	case "api", "apis":
		r, err = resourcePath(path, parts, types)
		if err != nil {
			return r, err
		}
		return parameters(r, query)
	case "healthz", "livez", "readyz":
		return kubeapi.Request{Name: path + healthQuery(query)}, nil
	case "", "openapi", "logs", "debug", "flagz", "statusz", "configz", "openid", ".well-known":
		return r, notSimulated("the path "+path, useServedPaths)
	case "version":
		path = strings.TrimSuffix(path, "/")
	}
	if path == "/metrics/slis" {
		return r, notSimulated("the path "+path, useServedPaths)
	}
	return kubeapi.Request{Name: path}, nil
}

// healthQuery keeps the parameters that health endpoints read, in a fixed order.
func healthQuery(query string) string {
	var kept []string
	for _, check := range queryValues(query, "exclude") {
		kept = append(kept, "exclude="+check)
	}
	if len(queryValues(query, "verbose")) > 0 {
		kept = append(kept, "verbose")
	}
	return strings.TrimSuffix("?"+strings.Join(kept, "&"), "?")
}

// queryValues returns the values of one parameter.
func queryValues(query, name string) (values []string) {
	for pair := range strings.SplitSeq(query, "&") {
		if key, value, _ := strings.Cut(pair, "="); key == name {
			values = append(values, unescaped(value))
		}
	}
	return values
}

func errNoSuchPath() error {
	return errorFor(&kubeapi.Status{Code: 404, Reason: kubeapi.NotFound,
		Message: "the server could not find the requested resource"})
}

// resourcePath reads a path below /api or /apis, given also as its segments.
func resourcePath(path string, parts []string, types []kubeapi.Type) (r kubeapi.Request, err error) {
	const corePrefix, groupPrefix = 2, 3 // the segments of api/VERSION and of apis/GROUP/VERSION
	prefix := corePrefix
	if parts[0] == "apis" {
		prefix = groupPrefix
	}
	apiVersion := strings.Join(parts[1:min(prefix, len(parts))], "/")
	if len(parts) <= prefix || parts[prefix] == "watch" {
		if !isRealAPI(apiVersion, types) {
			return r, errNoSuchPath()
		}
		return r, notSimulated("the path "+path, useServedPaths)
	}
	parts = parts[prefix:]
	// finalize and status are subresources of the namespace itself, not resources in it.
	if parts[0] == "namespaces" && len(parts) > 2 && parts[2] != "finalize" && parts[2] != "status" {
		r.Namespace, parts = parts[1], parts[2:]
	}
	if t, ok := findAbsent(func(t *absentType) bool { return t.plural == parts[0] && t.servedAs(apiVersion) }); ok {
		return r, t.refusal()
	}
	t, ok := findType(types, func(t kubeapi.Type) bool { return t.Names().Plural == parts[0] && t.Serves(apiVersion) })
	if !ok {
		return r, errNoSuchPath()
	}
	r.Verb, r.Resource, r.Custom = kubeapi.List, t.Resource, t.Custom
	if len(parts) > 1 {
		r.Verb, r.Name = kubeapi.Get, parts[1]
	}
	if len(parts) > 2 {
		r.Sub = parts[2]
	}
	if err := checkSubresource(r.Resource, r.Sub); err != nil {
		return r, err
	}

	const maxParts = 3 // RESOURCE/NAME/SUBRESOURCE
	cluster := t.Names().Cluster
	strayNamespace := cluster && r.Namespace != ""
	lacksNamespace := !cluster && r.Name != "" && r.Namespace == ""
	if len(parts) > maxParts || strayNamespace || lacksNamespace {
		return r, errNoSuchPath()
	}
	return r, nil
}

// isRealAPI reports whether a real server has a group, or a version of a group. "" stands for the list of groups.
func isRealAPI(name string, types []kubeapi.Type) bool {
	_, absent := findAbsent(func(t *absentType) bool { return t.group == name || t.servedAs(name) })
	return absent || slices.ContainsFunc(types, func(t kubeapi.Type) bool {
		return name == t.Names().Group || t.Serves(name)
	})
}

// checkSubresource refuses the subresources that only a real API server has.
func checkSubresource(r kubeapi.Resource, sub string) error {
	if r == kubeapi.Pods && slices.Contains(strings.Fields("attach ephemeralcontainers eviction exec log portforward "+
		"proxy resize"), sub) {
		return notSimulated("the subresource pods/"+sub, "The simulated subresources of a pod are status and binding.")
	}
	if sub == "proxy" && (r == kubeapi.Nodes || r == kubeapi.Services) {
		return notSimulated("the subresource "+r.String()+"/proxy", "There is no network behind Nodes and Services here.")
	}
	return nil
}

// parameters adds those of an address. Like the real server, it ignores names that it does not know.
func parameters(r kubeapi.Request, query string) (kubeapi.Request, error) {
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		value = unescaped(value)
		n, err := strconv.ParseInt(value, 10, 64)
		if err != nil && (name == "limit" || name == "timeoutSeconds" || name == "gracePeriodSeconds") {
			return r, errorFor(&kubeapi.Status{Code: 400, Reason: kubeapi.BadRequest, Message: err.Error()})
		}
		yes := value != "0" && !strings.EqualFold(value, "false")
		switch name {
		case "resourceVersion":
			r.ResourceVersion = value
		case "resourceVersionMatch":
			r.Match = value
		case "limit":
			r.Limit = n
		case "continue":
			r.Continue = value
		case "labelSelector":
			r.Labels = value
		case "fieldSelector":
			r.Fields = value
		case "sendInitialEvents":
			r.SendInitialEvents = strconv.FormatBool(yes)
		case "allowWatchBookmarks":
			r.Bookmarks = yes
		case "timeoutSeconds":
			r.Timeout = sim.Time(min(max(n, 0), int64(week/sim.Second))) * sim.Second
		case "watch":
			if yes && r.Name == "" {
				r.Verb = kubeapi.Watch
			}
		case "dryRun":
			r.DryRun = cmp.Or(value, " ") // an empty value is invalid, and must not pass for no dry run
		case "fieldManager":
			r.Manager = value
		case "fieldValidation":
			r.Strict = value == "Strict"
		case "gracePeriodSeconds":
			r.Grace = value
		case "propagationPolicy":
			r.Propagation = value
		case "orphanDependents":
			r.Propagation = propagationOf(yes)
		}
	}
	return r, nil
}

// propagationOf translates the deprecated option orphanDependents.
func propagationOf(orphan bool) string {
	if orphan {
		return "Orphan"
	}
	return background
}

// unescaped reads %2F and the like.
func unescaped(s string) string {
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] == '%' && i+2 < len(s) {
			if n, err := strconv.ParseUint(s[i+1:i+3], 16, 8); err == nil {
				b.WriteByte(byte(n))
				i += 2
				continue
			}
		}
		if s[i] == '+' {
			b.WriteByte(' ')
		} else {
			b.WriteByte(s[i])
		}
	}
	return b.String()
}
