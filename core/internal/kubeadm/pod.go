package kubeadm

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/yaml"
)

// ContainerRoot is where a node keeps what etcd's container writes outside its volumes. It goes with the container.
const ContainerRoot = "/run/containerd/etcd/rootfs"

// Pod is a static pod. It never changes.
type Pod struct {
	Component Component
	Manifest  json.Value
	Hash      uint64 // a manifest with another hash is another pod
	Args, Env []string
	Mounts    []Mount

	Startup, Liveness, Readiness Probe
}

// Mount is a directory of the node that the container sees.
type Mount struct {
	Volume         string
	Path, HostPath string
	Type           string // of the hostPath volume
	ReadOnly       bool
}

// Probe is an HTTP check of the container. The zero value is no check, which always succeeds.
type Probe struct {
	Address, Path string
	TLS           bool
	Patience      sim.Time // how long it may keep failing
}

// ReadPod reads a manifest. Its error is an *unsupported.Error, or else the one with which the kubelet skips the file.
func (n Node) ReadPod(text string) (*Pod, error) {
	manifest, err := yaml.Parse(text)
	if err != nil {
		return nil, unparsable(err.Error())
	}
	if manifest.Get("kind").Text != "Pod" || manifest.Get("apiVersion").Text != "v1" {
		return nil, unparsable("the file does not have kind Pod and apiVersion v1")
	}
	list := manifest.Get("spec", "containers")
	if list.Kind != json.IsArray || len(list.List) == 0 {
		return nil, errors.New("invalid pod: [spec.containers: Required value]")
	}

	container := list.List[0]
	p := &Pod{
		Manifest:  manifest,
		Hash:      rng.Name(manifest.Compact()),
		Startup:   n.probeOf(container, "startupProbe"),
		Liveness:  n.probeOf(container, "livenessProbe"),
		Readiness: n.probeOf(container, "readinessProbe"),
	}
	if err := cmp.Or(p.readCommand(container), p.readMounts(container)); err != nil {
		return nil, err
	}
	if refusal := n.checkSupport(p, container); refusal != nil {
		return nil, refusal
	}
	return p, nil
}

func unparsable(why string) error {
	return fmt.Errorf("couldn't parse as pod(%s), please check config file", why)
}

func (p *Pod) readCommand(container json.Value) error {
	var command []string
	for _, word := range slices.Concat(container.Get("command").List, container.Get("args").List) {
		if word.Kind != json.IsString {
			return unparsable("the command has " + word.Compact() + ", which is not a string")
		}
		command = append(command, word.Text)
	}
	for _, variable := range container.Get("env").List {
		name, value := variable.Get("name").Text, variable.Get("value")
		if value.Kind != json.IsString && value.Kind != json.IsNull {
			return unparsable("the value of " + name + " is not a string")
		}
		p.Env = append(p.Env, name+"="+value.Text)
		for i := range command {
			command[i] = strings.ReplaceAll(command[i], "$("+name+")", value.Text)
		}
	}

	name := p.Manifest.Get("metadata", "name").Text
	for c := range Components {
		if name == c.String() && len(command) > 0 && path.Base(command[0]) == name {
			p.Component = c
			p.Args = command[1:]
			return nil
		}
	}
	return &unsupported.Error{What: "the static pod " + strconv.Quote(name) + " with this command",
		Instead: "Only kubeadm's four pods run, each under the name of its program."}
}

func (p *Pod) readMounts(container json.Value) error {
	volumes := p.Manifest.Get("spec", "volumes").List
	for i, mount := range container.Get("volumeMounts").List {
		name := mount.Get("name").Text
		at := slices.IndexFunc(volumes, func(v json.Value) bool { return v.Get("name").Text == name })
		if at < 0 {
			return fmt.Errorf("invalid pod: [spec.containers[0].volumeMounts[%d].name: Not found: %q]", i, name)
		}
		host := volumes[at].Get("hostPath")
		m := Mount{Volume: name, Path: mount.Get("mountPath").Text, HostPath: host.Get("path").Text,
			Type: host.Get("type").Text, ReadOnly: mount.Get("readOnly").Kind == json.IsTrue}
		if !path.IsAbs(m.HostPath) || !path.IsAbs(m.Path) {
			return &unsupported.Error{What: "the volume " + name + " without an absolute hostPath.path and mountPath",
				Instead: "Give it both, and check their indentation."}
		}
		m.Path = path.Clean(m.Path)
		m.HostPath = path.Join(m.HostPath, mount.Get("subPath").Text)
		p.Mounts = append(p.Mounts, m)
	}
	return nil
}

func (n Node) probeOf(container json.Value, field string) Probe {
	if !container.Has(field) {
		return Probe{}
	}
	get := container.Get(field, "httpGet")
	port := get.Get("port").Text
	for _, named := range container.Get("ports").List {
		if named.Get("name").Text == port {
			port = named.Get("containerPort").Text
		}
	}

	const defaultPeriod, defaultFailures, most = 10, 3, 100_000
	number := func(name string, otherwise int64) sim.Time {
		value, _ := container.Get(field, name).Number()
		return sim.Time(cmp.Or(min(max(value, 0), most), otherwise))
	}
	return Probe{
		Address:  cmp.Or(get.Get("host").Text, n.IP()) + ":" + port,
		Path:     get.Get("path").Text,
		TLS:      get.Get("scheme").Text == "HTTPS",
		Patience: number("periodSeconds", defaultPeriod) * number("failureThreshold", defaultFailures) * sim.Second,
	}
}

// Locate returns where a path in the container is on the node, and the mount that it is in.
func (p *Pod) Locate(name string) (string, Mount) {
	name = path.Join("/", name)
	best := Mount{HostPath: ContainerRoot}
	for _, m := range p.Mounts {
		if strings.HasPrefix(name+"/", m.Path+"/") && len(m.Path) > len(best.Path) {
			best = m
		}
	}
	return path.Join(best.HostPath, name[len(best.Path):]), best
}

// Flag returns the last value that the command line has for --name=VALUE.
func (p *Pod) Flag(name string) string {
	for _, arg := range slices.Backward(p.Args) {
		if value, ok := strings.CutPrefix(arg, "--"+name+"="); ok {
			return value
		}
	}
	return ""
}
