package kubectl

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// target is what arguments mean: an object by its name, or all of a resource.
type target struct {
	resource  kubeapi.Type
	namespace string // "": all
	name      string // "": all
}

// choice is how a command takes its arguments (cli-runtime pkg/resource/builder.go).
type choice struct {
	args      []string
	bare      bool // a resource alone means all of its objects
	only      bool // of one resource
	selected  bool // there is a selector, or --all
	everybody bool // --all-namespaces
}

// errNothing is the error when there are no arguments at all.
const errNothing = textError(`You must provide one or more resources by argument or filename.
Example resource specifications include:
   '-f rsrc.yaml'
   '--filename=rsrc.json'
   '<resource> <name>'
   '<resource>'`)

// targets finds out what the arguments or the manifest mean. alone is true if they can only mean one object.
func (p *Process) targets(c choice) (list []target, alone bool, err error) {
	if len(p.line.List("filename")) > 0 {
		list, err = p.targetsOfManifest(c)
		alone = len(list) == 1
	} else {
		list, alone, err = p.targetsOfArgs(c)
	}
	for _, t := range list {
		err = cmp.Or(err, checkSubresource(t.resource.Resource, p.line.Text("subresource")), p.checkMirrorTarget(t))
	}
	return list, alone, err
}

const errFileAndArgs = textError("when paths, URLs, or stdin is provided as input, you may not specify resource " +
	"arguments as well")

func (p *Process) targetsOfManifest(c choice) (list []target, err error) {
	if len(c.args) > 0 {
		return nil, errFileAndArgs
	}
	items, err := p.readManifest()
	for _, i := range items {
		switch {
		case i.wrong != nil:
			return nil, i.wrong
		case i.name == "": // it would stand for all objects
			return nil, errNoName
		}
		list = append(list, i.target)
	}
	return list, err
}

func (p *Process) targetsOfArgs(c choice) (list []target, alone bool, err error) {
	args := c.args
	if len(args) > 1 { // a,b c d is a/c a/d b/c b/d
		if kinds := unique(args[0]); len(kinds) > 1 {
			args = nil
			for _, kind := range kinds {
				for _, name := range c.args[1:] {
					args = append(args, kind+"/"+name)
				}
			}
		}
	}
	slashes := 0
	for _, a := range args {
		if strings.Contains(a, "/") {
			slashes++
		}
	}
	switch {
	case slashes > 0 && slashes != len(args):
		return nil, false, errors.New("there is no need to specify a resource type as a separate argument when passing " +
			"arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource " +
			"resource/<resource_name>'")
	case slashes > 0:
		return p.pairs(c, args)
	case len(args) == 0:
		return nil, false, errNothing
	}
	return p.ofKind(c, unique(p.expanded(args[0])), args[1:])
}

// unique splits at commas.
func unique(arg string) (list []string) {
	for s := range strings.SplitSeq(arg, ",") {
		if !slices.Contains(list, s) {
			list = append(list, s)
		}
	}
	return list
}

// pairs reads arguments such as pod/web.
func (p *Process) pairs(c choice, args []string) (list []target, alone bool, err error) {
	for _, a := range args {
		kind, name, _ := strings.Cut(a, "/")
		if strings.Contains(name, "/") {
			return nil, false, errors.New("arguments in resource/name form may not have more than one slash")
		}
		if kind == "" || name == "" || strings.Contains(kind, ",") {
			return nil, false, errors.New("arguments in resource/name form must have a single resource and name")
		}
	}
	if c.selected {
		return nil, false, errors.New("selectors and the all flag cannot be used when passing resource/name arguments")
	}
	for _, a := range args {
		kind, name, _ := strings.Cut(a, "/")
		r, err := p.typeNamed(kind)
		if err != nil {
			return nil, false, err
		}
		if c.only && len(list) > 0 && list[0].resource != r {
			return nil, false, errSeveral
		}
		list = append(list, p.target(r, name))
	}
	return p.placed(c, list)
}

var errSeveral = errors.New("you may only specify a single resource type")

// ofKind reads a resource, or several, and names.
func (p *Process) ofKind(c choice, kinds, names []string) (list []target, alone bool, err error) {
	if c.selected && len(names) > 0 {
		return nil, false, errors.New("name cannot be provided when a selector is specified")
	}
	if c.only && len(kinds) > 1 {
		return nil, false, errSeveral
	}
	for _, kind := range kinds {
		r, err := p.typeNamed(kind)
		if err != nil {
			return nil, false, err
		}
		if slices.ContainsFunc(list, func(t target) bool { return t.resource == r }) {
			continue
		}
		if len(names) == 0 {
			all := p.target(r, "")
			if c.everybody {
				all.namespace = ""
			}
			list = append(list, all)
		}
		for _, name := range names {
			list = append(list, p.target(r, name))
		}
	}
	if len(names) == 0 && !c.selected && !c.bare {
		return nil, false, errors.New("resource(s) were provided, but no name was specified")
	}
	if len(names) == 0 {
		return list, false, nil
	}
	return p.placed(c, list)
}

// placed refuses names in all namespaces.
func (p *Process) placed(c choice, list []target) ([]target, bool, error) {
	if c.everybody && slices.ContainsFunc(list, func(t target) bool { return !t.resource.Names().Cluster }) {
		return nil, false, errors.New("a resource cannot be retrieved by name across all namespaces")
	}
	return list, len(list) == 1, nil
}

func (p *Process) target(r kubeapi.Type, name string) target {
	if r.Names().Cluster {
		return target{resource: r, name: name}
	}
	return target{resource: r, namespace: p.namespace, name: name}
}

// typeNamed finds a type by a name such as deploy, deployments.apps or deployments.v1.apps.
func (p *Process) typeNamed(arg string) (kubeapi.Type, error) {
	name, group, _ := strings.Cut(arg, ".")
	if r, ok := kubeapi.ResourceOf(strings.TrimSuffix(strings.Replace(arg+".", ".v1.", ".", 1), ".")); ok {
		return r.Type(), nil
	}
	if t, ok := p.customTypeNamed(arg); ok {
		return t, nil
	}
	if t, ok := absentByName(arg); ok {
		return kubeapi.Type{}, t.refusal()
	}
	text := "the server doesn't have a resource type " + strconv.Quote(name)
	if group != "" {
		text += " in group " + strconv.Quote(group)
	}
	return kubeapi.Type{}, errors.New(text)
}
