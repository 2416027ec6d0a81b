package actors

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

const (
	hashLabel = "pod-template-hash"
	revision  = "deployment.kubernetes.io/revision"
)

// deployments keeps a ReplicaSet for each template that a Deployment has had, and moves the replicas to the newest, no
// faster than the strategy allows (pkg/controller/deployment/sync.go and rolling.go).
type deployments struct {
	sets index // ReplicaSets by owner
}

func (c *deployments) changed(v *view, r kubeapi.Resource, ch informer.Change, q *informer.Queue) {
	if r == kubeapi.ReplicaSets {
		c.sets.move(ch, claimantOf)
		if ch.New != nil && ch.New.Owner.UID == "" {
			claimants(v, kubeapi.Deployments, ch.New, q)
		}
	}
	for _, o := range [...]*kubeapi.Object{ch.Old, ch.New} {
		switch {
		case o == nil:
		case r == kubeapi.Deployments:
			q.Add(nameOf(o))
		case r == kubeapi.ReplicaSets && o.Owner.Kind == "Deployment":
			q.Add(o.Namespace + "/" + o.Owner.Name)
		}
	}
}

// set is a ReplicaSet of a Deployment.
type set struct {
	*kubeapi.Object
	is                                   json.Value
	wants, has, ready, available, ending int // replicas: as its spec wants them, and as its status counts them
	revision                             int
}

// rollout is what a plan for a Deployment goes by.
type rollout struct {
	deployment     *kubeapi.Object
	is             json.Value
	wants          int
	surge, missing int  // how many pods there may be more, and fewer
	recreate       bool // the old ones go first
	sets           []set
	newest         int // of sets: the one with the Deployment's template; -1: there is none
	revision       int // the last one
}

func (c *deployments) plan(v *view, key string) plan {
	d := v.objects(kubeapi.Deployments).Get(split(key))
	if d == nil || d.Deleting {
		return plan{}
	}
	r := rollout{deployment: d, is: d.JSON(), newest: -1}
	r.wants = whole(r.is.Get("spec", "replicas"))
	r.recreate = r.is.Get("spec", "strategy", "type").Text == "Recreate"
	rolling := r.is.Get("spec", "strategy", "rollingUpdate")
	r.surge, r.missing = share(rolling.Get("maxSurge"), r.wants, 99), share(rolling.Get("maxUnavailable"), r.wants, 0)
	if r.surge == 0 && r.missing == 0 {
		r.missing = 1
	}
	mine, claims := c.sets.claim(d, r.is.Get("spec", "selector"))
	if len(claims) > 0 {
		return plan{calls: claims}
	}
	template := bare(r.is.Get("spec", "template"))
	for _, entry := range mine {
		o := v.objects(kubeapi.ReplicaSets).Get(split(entry.Name))
		is := o.JSON()
		status := is.Get("status")
		if r.newest < 0 && bare(is.Get("spec", "template")).Equal(template) {
			r.newest = len(r.sets)
		}
		n, _ := strconv.Atoi(is.Get("metadata", "annotations", revision).Text)
		r.revision = max(r.revision, n)
		r.sets = append(r.sets, set{Object: o, is: is, revision: n, wants: whole(is.Get("spec", "replicas")),
			has: whole(status.Get("replicas")), ready: whole(status.Get("readyReplicas")),
			available: whole(status.Get("availableReplicas")), ending: whole(status.Get("terminatingReplicas"))})
	}
	return plan{calls: r.calls(), last: writeStatus(d, r.is, r.status(v))}
}

// share returns a number of pods, or the part of all that is given in percent; round is what is added before it is cut.
func share(v json.Value, of, round int) int {
	percent, ok := strings.CutSuffix(v.Text, "%")
	n, _ := strconv.Atoi(percent)
	if ok {
		return (of*n + round) / 100
	}
	return n
}

// bare is a template without the label by which ReplicaSets differ.
func bare(template json.Value) json.Value { return template.Without("metadata", "labels", hashLabel) }

func (r *rollout) total() (wants, available int) {
	for i := range r.sets {
		wants += r.sets[i].wants
		available += r.sets[i].available
	}
	return wants, available
}

// calls is the next step of the rollout.
func (r *rollout) calls() []kubeapi.Request {
	if r.paused() {
		return r.scalePaused()
	}
	all, available := r.total()
	old := all
	if r.newest >= 0 {
		old -= r.sets[r.newest].wants
	}
	if r.recreate && (old > 0 || r.oldRuns()) {
		return r.shrink(old)
	}
	if r.newest < 0 {
		return []kubeapi.Request{r.create(r.grown(0, all))}
	}
	s := &r.sets[r.newest]
	if minReady := r.is.Get("spec", "minReadySeconds"); whole(minReady) != whole(s.is.Get("spec", "minReadySeconds")) {
		return []kubeapi.Request{update(s.Object, s.is.With(minReady, "spec", "minReadySeconds"))}
	}
	if to := r.grown(s.wants, all); to != s.wants {
		return []kubeapi.Request{scale(s, to)}
	}
	most := all - (r.wants - r.missing) - (s.wants - s.available)
	if old == 0 && s.available == r.wants {
		return r.trimHistory()
	}
	if old == 0 || most <= 0 {
		return nil
	}
	unhealthy := 0
	for i := range r.sets {
		if i != r.newest {
			unhealthy += r.sets[i].wants - r.sets[i].available
		}
	}
	unhealthy = min(unhealthy, most)
	return r.shrink(unhealthy + max(min(available-(r.wants-r.missing), old-unhealthy), 0))
}

func (r *rollout) paused() bool { return r.is.Get("spec", "paused").Kind == json.IsTrue }

// scalePaused follows spec.replicas without rolling anything out: it resizes the latest ReplicaSet that has replicas,
// or else the latest of all.
func (r *rollout) scalePaused() []kubeapi.Request {
	if len(r.sets) == 0 {
		return nil
	}
	s := slices.MaxFunc(r.sets, func(a, b set) int {
		return cmp.Or(min(a.wants, 1)-min(b.wants, 1), a.revision-b.revision)
	})
	all, _ := r.total()
	if all > s.wants && all >= r.wants && all <= r.wants+r.surge {
		return nil // it was paused in the middle of a rollout
	}
	if to := max(s.wants+r.wants-all, 0); to != s.wants {
		return []kubeapi.Request{scale(&s, to)}
	}
	return nil
}

// trimHistory deletes the oldest empty ReplicaSets beyond spec.revisionHistoryLimit.
func (r *rollout) trimHistory() (calls []kubeapi.Request) {
	old := slices.Delete(slices.Clone(r.sets), r.newest, r.newest+1)
	order.Stable(old, func(a, b set) int { return a.revision - b.revision })
	keep := min(max(whole(r.is.Get("spec", "revisionHistoryLimit")), 0), len(old))
	for _, s := range old[:len(old)-keep] {
		if s.has == 0 && !s.Deleting {
			calls = append(calls, kubeapi.Request{Verb: kubeapi.Delete, Resource: kubeapi.ReplicaSets,
				Namespace: s.Namespace, Name: s.Name})
		}
	}
	return calls
}

// oldRuns reports whether there are pods of old ReplicaSets, even if they are ending.
func (r *rollout) oldRuns() bool {
	for i := range r.sets {
		if i != r.newest && r.sets[i].has+r.sets[i].ending > 0 {
			return true
		}
	}
	return false
}

// grown returns how many replicas the newest ReplicaSet may want.
func (r *rollout) grown(has, all int) int {
	if has >= r.wants || r.recreate {
		return r.wants
	}
	return has + max(min(r.wants+r.surge-all, r.wants-has), 0)
}

// shrink takes replicas from the old ReplicaSets, first those that are not available.
func (r *rollout) shrink(n int) (calls []kubeapi.Request) {
	for i := range r.sets {
		s := &r.sets[i]
		if part := min(n, s.wants); i != r.newest && part > 0 {
			calls = append(calls, scale(s, s.wants-part))
			n -= part
		}
	}
	return calls
}

func scale(s *set, to int) kubeapi.Request {
	return update(s.Object, s.is.With(json.Int(int64(to)), "spec", "replicas"))
}

// create makes the ReplicaSet of the newest template.
func (r *rollout) create(replicas int) kubeapi.Request {
	spec := r.is.Get("spec")
	hash := hashOf(bare(spec.Get("template")))
	template := spec.Get("template").With(json.String(hash), "metadata", "labels", hashLabel)
	selector := spec.Get("selector").With(json.String(hash), "matchLabels", hashLabel)
	minReady := ""
	if n := spec.Get("minReadySeconds"); whole(n) > 0 {
		minReady = `"minReadySeconds":` + n.Text + ","
	}
	return kubeapi.Request{Verb: kubeapi.Create, Resource: kubeapi.ReplicaSets, Namespace: r.deployment.Namespace,
		Body: json.Fill(`{"apiVersion":"apps/v1","kind":"ReplicaSet","metadata":{"name":$,"namespace":$,"labels":#,`+
			`"annotations":{$:$},"ownerReferences":[#]},"spec":{`+minReady+`"replicas":#,"selector":#,"template":#}}`,
			r.deployment.Name+"-"+hash, r.deployment.Namespace, template.Get("metadata", "labels").Compact(), revision,
			strconv.Itoa(r.revision+1), reference(r.deployment), strconv.Itoa(replicas), selector.Compact(), template.Compact())}
}

// hashOf writes a digest as Kubernetes does: without vowels, so that it is no word.
func hashOf(template json.Value) string {
	const letters = "bcdfghjklmnpqrstvwxz2456789"
	digits := []byte(strconv.FormatUint(rng.Name(template.Sorted().Compact())>>32, 10))
	for i, d := range digits {
		digits[i] = letters[int(d)%len(letters)]
	}
	return string(digits)
}

// status counts the pods of all ReplicaSets.
func (r *rollout) status(v *view) json.Value {
	wants, available := r.total()
	has, ready, updated, ending := 0, 0, 0, 0
	for i := range r.sets {
		has += r.sets[i].has
		ready += r.sets[i].ready
		ending += r.sets[i].ending
	}
	if r.newest >= 0 {
		updated = r.sets[r.newest].has
	}
	old := r.is.Get("status")
	list := old.Get("conditions").List
	if available >= r.wants-r.missing {
		list = condition(list, v.now, "Available", "True", "MinimumReplicasAvailable",
			"Deployment has minimum availability.")
	} else {
		list = condition(list, v.now, "Available", "False", "MinimumReplicasUnavailable",
			"Deployment does not have minimum availability.")
	}
	if r.paused() {
		list = condition(list, v.now, "Progressing", "Unknown", "DeploymentPaused", "Deployment is paused")
	} else if r.newest >= 0 {
		name := `ReplicaSet "` + r.sets[r.newest].Name + `" `
		if updated == r.wants && has == r.wants && available == r.wants {
			list = condition(list, v.now, "Progressing", "True", "NewReplicaSetAvailable", name+"has successfully progressed.")
		} else {
			list = condition(list, v.now, "Progressing", "True", "ReplicaSetUpdated", name+"is progressing.")
		}
	}
	return counted(old, count{"observedGeneration", whole(r.is.Get("metadata", "generation")), false},
		count{"replicas", has, false}, count{"updatedReplicas", updated, false}, count{"readyReplicas", ready, false},
		count{"availableReplicas", available, false}, count{"unavailableReplicas", max(wants-available, 0), false},
		count{"terminatingReplicas", ending, true}).With(json.Array(list...), "conditions")
}

func (c *deployments) failed(string, *kubeapi.Request) {}

func (c *deployments) Clone() controller {
	n := *c
	return &n
}

func (c *deployments) Fold(h uint64) uint64 { return rng.Mix(h, c.sets.Hash()) }
