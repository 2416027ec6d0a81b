package fact

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// ofServer looks into an API server.
func ofServer(w *world.World, h sim.Host, f script.Fact) (string, bool) {
	s, paused := w.Console().Server(h)
	switch {
	case f.Name == "up":
		return strconv.FormatBool(s.Running()), true
	case f.Name == "paused":
		return strconv.FormatBool(paused), true
	case !s.Running():
		return "", false
	case f.Name == "fallbacks":
		return strconv.FormatInt(s.Counts().Fallbacks, 10), true
	case f.Key != "":
		r, known := kubeapi.ResourceOf(f.Key)
		if !known {
			return "", false
		}
		if ring := s.Cache(r).Ring(); f.Name == "oldest" {
			return strconv.FormatInt(ring.Oldest, 10), true
		}
		return strconv.FormatInt(s.Cache(r).Version(), 10), true
	}
	// what is created before there is a namespace is refused
	ready, watches := s.Cache(kubeapi.Namespaces).Objects().Get("", "default") != nil, 0
	for _, r := range kubeapi.AllResources() {
		_, filled := s.Cache(r).Ready()
		ready = ready && (filled || r.OnDemand())
		for _, x := range s.Cache(r).Watchers() {
			if !x.Closing {
				watches += max(x.Clients, 1)
			}
		}
	}
	if f.Name == "ready" {
		return strconv.FormatBool(ready), true
	}
	return strconv.Itoa(watches), true
}

// ofInformers looks at the informers of a client; at the newest, if several follow the resource that is meant.
func ofInformers(list []*console.Informer, f script.Fact) (string, bool) {
	synced := true
	r, _ := kubeapi.ResourceOf(f.Key)
	for i := len(list) - 1; i >= 0; i-- {
		of := list[i].Of().Resource
		switch {
		case f.Name == "synced":
			synced = synced && list[i].Synced()
		case of == r && f.Name == "objects":
			return strconv.Itoa(list[i].Objects().Len()), true
		case of == r && f.Name == "states":
			return strconv.FormatInt(list[i].Counts().States, 10), true
		case of == r && f.Name == "requests":
			return strconv.FormatInt(list[i].Counts().Requests, 10), true
		case of == r:
			return strconv.FormatInt(list[i].Version(), 10), true
		}
	}
	return strconv.FormatBool(synced), f.Name == "synced" && len(list) > 0
}

// ofControllers counts those that work.
func ofControllers(list []*console.Controller) string {
	n := 0
	for _, a := range list {
		if a.Works() {
			n++
		}
	}
	return strconv.Itoa(n)
}

// ofRequests counts what has become of all requests, or looks at the newest load.
func ofRequests(list []*console.Requests, name string) (string, bool) {
	answered, failed, took := int64(0), int64(0), sim.Time(0)
	for _, r := range list {
		n := r.Counts()
		answered, failed, took = answered+n.Answered, failed+n.Failed, n.Newest
	}
	all := map[string]int64{"answered": answered, "failed": failed, "took": int64(took / sim.Millisecond)}
	return strconv.FormatInt(all[name], 10), len(list) > 0
}
