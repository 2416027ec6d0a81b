package kubectl

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// runner is the manager of fields that kubectl run sets. Behind the name stand arguments for its container.
const runner = "kubectl-run"

// run is kubectl run (pkg/cmd/run/run.go): it creates a pod.
func (p *Process) run() {
	port, err := strconv.ParseInt(cmp.Or(p.line.Text("port"), "-1"), 10, 32)
	switch {
	case len(p.line.Args) == 0:
		p.fail("NAME is required for run")
	case !isImageName(p.line.Text("image")):
		p.fail("invalid image name " + strconv.Quote(p.line.Text("image")) + ": invalid reference format")
	case err != nil:
		p.fail("--port must be a number")
	case !slices.Contains([]string{"Always", "OnFailure", "Never"}, p.line.Text("restart")):
		p.fail("invalid restart policy: " + p.line.Text("restart") + ", valid values are: Always, OnFailure, Never")
	case !slices.Contains([]string{"", "Always", "IfNotPresent", "Never"}, p.line.Text("image-pull-policy")):
		p.fail("invalid image pull policy: " + p.line.Text("image-pull-policy") +
			", valid values are: Always, IfNotPresent, Never")
	default:
		generate(kubeapi.Pods, runner, "", func(p *Process, o json.Value) (json.Value, error) {
			return newPod(p, o, containerOf(p.line.Args[0], p.line.Text("image"), port))
		})(p)
	}
}

// isImageName reports whether the last part of an image's name, before its tag or digest, is valid.
func isImageName(image string) bool {
	name, _, _ := strings.Cut(image, "@")
	name, _, _ = strings.Cut(name[strings.LastIndexByte(name, '/')+1:], ":")
	return name != "" && !strings.Contains(image, " ") &&
		strings.Trim(name, "abcdefghijklmnopqrstuvwxyz0123456789._-") == ""
}

func newPod(p *Process, o, container json.Value) (json.Value, error) {
	labels := json.Object([]string{"run"}, o.Get("metadata", "name"))
	if list := p.line.Text("labels"); list != "" {
		labels = json.Object(nil)
		for pair := range strings.SplitSeq(list, ",") {
			key, value, ok := strings.Cut(pair, "=")
			if !ok {
				return o, errors.New("unexpected label spec: " + pair)
			}
			labels = labels.With(json.String(value), key)
		}
	}
	var env, words []json.Value
	for _, pair := range p.line.List("env") {
		key, value, ok := strings.Cut(pair, "=")
		if !ok || key == "" {
			return o, errors.New("invalid env: " + pair)
		}
		env = append(env, json.Object([]string{"name", "value"}, json.String(key), json.String(value)))
	}
	for _, arg := range p.line.Args[1:] {
		words = append(words, json.String(arg))
	}
	for _, pair := range p.line.List("annotations") {
		key, value, ok := strings.Cut(pair, "=")
		if !ok || key == "" {
			return o, errors.New("invalid annotations format: " + pair)
		}
		o = o.With(json.String(value), "metadata", "annotations", key)
	}
	if policy := p.line.Text("image-pull-policy"); policy != "" {
		container = container.With(json.String(policy), "imagePullPolicy")
	}
	if p.line.Bool("privileged") {
		container = container.With(json.Bool(true), "securityContext", "privileged")
	}
	if len(env) > 0 {
		container = container.With(json.Array(env...), "env")
	}
	if as := "args"; len(words) > 0 {
		if p.line.Bool("command") {
			as = "command"
		}
		container = container.With(json.Array(words...), as)
	}
	return o.With(labels, "metadata", "labels").With(json.Array(container), "spec", "containers").
		With(json.String("ClusterFirst"), "spec", "dnsPolicy").
		With(json.String(p.line.Text("restart")), "spec", "restartPolicy"), nil
}
