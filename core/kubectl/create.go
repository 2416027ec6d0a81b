package kubectl

import (
	"encoding/base64"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// create is kubectl create -f (pkg/cmd/create/create.go).
func (p *Process) create() {
	if len(p.line.Args) > 0 {
		p.usage("Unexpected args: [" + strings.Join(p.line.Args, " ") + "]")
		return
	}
	if p.line.Text("raw") != "" {
		p.raw()
		return
	}
	items, ok := p.manifest()
	if !ok {
		return
	}
	if len(items) == 0 {
		p.fail("no objects passed to create")
		return
	}
	p.each(items, func(p *Process, i item, then func(p *Process, err error)) {
		if p.line.Bool("save-config") {
			i.object = applied(i.object)
		}
		if p.dry() {
			if p.report(i.target, i.object, "created") {
				then(p, nil)
			}
			return
		}
		p.post(i, "kubectl-create", func(p *Process, o *kubeapi.Object, err error) {
			if err != nil {
				then(p, addSource("creating", i.source, err))
			} else if p.report(itemOf(o).target, o.JSON(), "created") {
				then(p, nil)
			}
		})
	}, func(p *Process) { p.finish() })
}

// post creates an object.
func (p *Process) post(i item, manager string, then func(p *Process, o *kubeapi.Object, err error)) {
	r := i.request(kubeapi.Create)
	r.Name, r.Manager = "", manager
	r.Body = i.object.Without("metadata", "resourceVersion").Compact()
	p.ask(r, func(p *Process, a *kubeapi.Response, err error) {
		if err != nil {
			then(p, nil, err)
			return
		}
		then(p, a.Object, nil)
	})
}

// filling adds to an object what the line says.
type filling func(p *Process, o json.Value) (json.Value, error)

// generate creates an object that the flags of a line describe. what is how an error calls it; "": not at all.
func generate(r kubeapi.Resource, manager, what string, fill filling) func(p *Process) {
	return func(p *Process) {
		if n := len(p.line.Args) - len(p.afterDashes()); n != 1 && manager != runner {
			p.usage("exactly one NAME is required, got " + strconv.Itoa(n))
			return
		}
		meta := json.Object([]string{"name"}, json.String(p.line.Args[0]))
		if p.explicit && !r.Names().Cluster {
			meta = meta.With(json.String(p.namespace), "namespace")
		}
		o, err := fill(p, json.Object([]string{"kind", "apiVersion", "metadata"}, json.String(r.Names().Kind),
			json.String(r.APIVersion()), meta))
		if err != nil {
			p.finish(err)
			return
		}
		if p.line.Bool("save-config") {
			o = o.With(json.String(unhtml(o.Compact())+"\n"), "metadata", "annotations", lastApplied)
		}
		i := item{target: p.target(r.Type(), p.line.Args[0]), object: o}
		if err := p.checkMirrors([]item{i}); err != nil {
			p.finish(err)
			return
		}
		if p.dry() {
			if p.report(i.target, withEmptyStructs(r, o).Sorted(), "created") {
				p.finish()
			}
			return
		}
		p.post(i, manager, func(p *Process, o *kubeapi.Object, err error) {
			if err != nil && what != "" {
				err = errors.New("failed to create " + what + err.Error())
			}
			if err != nil {
				p.finish(err)
			} else if p.report(i.target, o.JSON(), "created") {
				p.finish()
			}
		})
	}
}

// afterDashes returns the arguments after "--".
func (p *Process) afterDashes() []string {
	if i := slices.Index(p.line.Raw, "--"); i >= 0 && len(p.line.Raw)-i-1 <= len(p.line.Args) {
		return p.line.Raw[i+1:]
	}
	return nil
}

// withEmptyStructs adds the empty fields that Go's types print for a generated object.
func withEmptyStructs(r kubeapi.Resource, o json.Value) json.Value {
	empty, path := json.Object(nil), []string{"spec", "containers"}
	switch r {
	case kubeapi.Namespaces:
		return o.With(empty, "spec").With(empty, "status")
	case kubeapi.Deployments:
		o, path = o.With(empty, "spec", "strategy"), []string{"spec", "template", "spec", "containers"}
	case kubeapi.Pods:
	default:
		return o
	}
	containers := slices.Clone(o.Get(path...).List)
	for i := range containers {
		containers[i] = containers[i].With(empty, "resources")
	}
	return o.With(json.Array(containers...), path...).With(empty, "status")
}

// values returns what a ConfigMap or a Secret is to hold.
func values(p *Process, kind string) (json.Value, error) {
	data := json.Object(nil)
	add := func(key, value string) error {
		if !validKey(key) {
			return errors.New(strconv.Quote(key) + " is not a valid key name for a " + kind + ": a valid config key must " +
				"consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex " +
				"used for validation is '[-._a-zA-Z0-9]+')")
		}
		if data.Has(key) {
			return errors.New("cannot add key " + strconv.Quote(key) + ", another key by that name already exists in Data for " +
				kind + " " + strconv.Quote(p.line.Args[0]))
		}
		data = data.With(json.String(value), key)
		return nil
	}
	if size := p.line.Text("size"); size != "" {
		n, ok := bytesOf(size)
		if !ok {
			return data, errors.New("a size is a number of bytes, Ki or Mi, up to 64Mi: not " + strconv.Quote(size))
		}
		if err := add("data", strings.Repeat("x", n)); err != nil {
			return data, err
		}
	}
	for _, literal := range p.line.List("from-literal") {
		key, value, ok := strings.Cut(literal, "=")
		if !ok || key == "" {
			return data, errors.New("invalid literal source " + literal + ", expected key=value")
		}
		if err := add(key, strings.Trim(value, `'"`)); err != nil {
			return data, err
		}
	}
	return data, nil
}

func validKey(key string) bool {
	return key != "" && strings.Trim(key, "-._0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ") == ""
}

// largest bounds what --size makes.
const largest = 64 << 20

// bytesOf reads a size: 300Ki, 10Mi, 5.
func bytesOf(s string) (n int, ok bool) {
	unit := 1
	if number, ok := strings.CutSuffix(s, "Ki"); ok {
		s, unit = number, 1<<10
	} else if number, ok := strings.CutSuffix(s, "Mi"); ok {
		s, unit = number, 1<<20
	}
	n, err := strconv.Atoi(s)
	return n * unit, err == nil && n >= 0 && n <= largest/unit
}

func newConfigMap(p *Process, o json.Value) (json.Value, error) {
	data, err := values(p, "ConfigMap")
	if err == nil && len(data.Keys) > 0 {
		o = o.With(data, "data")
	}
	return o, err
}

func newSecret(p *Process, o json.Value) (json.Value, error) {
	data, err := values(p, "Secret")
	if err != nil {
		return o, err
	}
	for i, v := range data.List {
		data.List[i] = json.String(base64.StdEncoding.EncodeToString([]byte(v.Text)))
	}
	if len(data.Keys) > 0 {
		o = o.With(data, "data")
	}
	if t := p.line.Text("type"); t != "" {
		o = o.With(json.String(t), "type")
	}
	return o, nil
}

func newNamespace(_ *Process, o json.Value) (json.Value, error) { return o, nil }

func newDeployment(p *Process, o json.Value) (json.Value, error) {
	name := p.line.Args[0]
	labels := json.Object([]string{"app"}, json.String(name))
	containers, command := json.Array(), p.afterDashes()
	if len(command) > 0 && len(p.line.List("image")) > 1 {
		return o, errors.New("cannot specify multiple --image options and command")
	}
	for i, image := range p.line.List("image") {
		c := image[strings.LastIndexByte(image, '/')+1:]
		c, _, _ = strings.Cut(c, "@")
		c, _, _ = strings.Cut(c, ":")
		port := int64(-1)
		if i == 0 {
			port = p.line.Number("port")
		}
		container := containerOf(c, image, port)
		if len(command) > 0 {
			container = container.With(stringList(command), "command")
		}
		containers.List = append(containers.List, container)
	}
	return o.With(labels, "metadata", "labels").
		With(json.Int(p.line.Number("replicas")), "spec", "replicas").
		With(labels, "spec", "selector", "matchLabels").
		With(labels, "spec", "template", "metadata", "labels").
		With(containers, "spec", "template", "spec", "containers"), nil
}

func stringList(list []string) json.Value {
	array := json.Array()
	for _, s := range list {
		array.List = append(array.List, json.String(s))
	}
	return array
}

// containerOf returns a container; port below 0: it has none.
func containerOf(name, image string, port int64) json.Value {
	c := json.Object([]string{"name", "image"}, json.String(name), json.String(image))
	if port < 0 {
		return c
	}
	return c.With(json.Array(json.Object([]string{"containerPort"}, json.Int(port))), "ports")
}
