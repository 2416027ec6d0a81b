package kubectl

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// The real kubectl learns which types exist from the discovery API. This one knows the built-in types, and lists the
// CustomResourceDefinitions when a command might be about one of theirs.

// discover starts a command, after listing the definitions if it needs them.
func (p *Process) discover(command func(p *Process)) {
	if !p.controlPlane.InUse.Has(kubeapi.CustomResourceDefinitions) || !p.mayNameCustomType() {
		command(p)
		return
	}
	list := kubeapi.Request{Verb: kubeapi.List, Resource: kubeapi.CustomResourceDefinitions}
	p.send(list, func(p *Process, a *kubeapi.Response, err error) {
		if err != nil {
			p.finish(err)
			return
		}
		for _, crd := range a.List.Items {
			if d := kubeapi.DefinitionOf(crd); d.Version != "" {
				p.customTypes = append(p.customTypes, d.Type())
			}
		}
		command(p)
	})
}

// mayNameCustomType reports whether the line or its manifest has a name that is not that of a built-in type.
func (p *Process) mayNameCustomType() bool {
	switch name := p.line.Name; {
	case name == "api-resources" || p.line.Text("for") != "" && name == "events":
		return true
	case p.line.Text("raw") != "":
		return strings.HasPrefix(p.line.Text("raw"), "/apis/")
	case len(p.line.List("filename")) > 0:
		return slices.ContainsFunc(p.documents(), func(d document) bool {
			_, builtIn := p.typeOfKind(d.object.Get("apiVersion").Text, d.object.Get("kind").Text)
			return !builtIn
		})
	case name == "run" || strings.HasPrefix(name, "create"):
		return false
	}
	for i, arg := range p.line.Args {
		kinds, _, isPair := strings.Cut(arg, "/")
		for kind := range strings.SplitSeq(kinds, ",") {
			// A type is named by the first argument, or by one of the form TYPE/NAME. The others name objects.
			if _, builtIn := kubeapi.ResourceOf(kind); !builtIn && (i == 0 || isPair) {
				return true
			}
		}
	}
	return false
}

// types returns the built-in types and the custom ones that have been discovered.
func (p *Process) types() (all []kubeapi.Type) {
	for _, r := range kubeapi.AllResources() {
		all = append(all, r.Type())
	}
	return append(all, p.customTypes...)
}

// typeOfKind finds the type of an object in a manifest.
func (p *Process) typeOfKind(apiVersion, kind string) (kubeapi.Type, bool) {
	return findType(p.types(), func(t kubeapi.Type) bool { return t.Names().Kind == kind && t.Serves(apiVersion) })
}

// customTypeNamed finds a custom type by a name such as widget, wd, widgets.example.com or widgets.v1.example.com.
func (p *Process) customTypeNamed(arg string) (kubeapi.Type, bool) {
	name, group, _ := strings.Cut(strings.ToLower(arg), ".")
	return findType(p.customTypes, func(t kubeapi.Type) bool {
		n := t.Names()
		inGroup := strings.HasPrefix(n.Group, group) || t.Serves(withVersionLast(group))
		return inGroup && (name == n.Plural || name == n.Singular || name == strings.ToLower(n.Kind) ||
			slices.Contains(t.Custom.ShortNames, name))
	})
}

// withVersionLast turns v1.example.com into example.com/v1.
func withVersionLast(qualifier string) string {
	version, group, _ := strings.Cut(qualifier, ".")
	return group + "/" + version
}

func findType(list []kubeapi.Type, match func(kubeapi.Type) bool) (kubeapi.Type, bool) {
	if i := slices.IndexFunc(list, match); i >= 0 {
		return list[i], true
	}
	return kubeapi.Type{}, false
}

// expanded replaces each category in a list of types by its members. Services count only once they are in use, so that
// "get all" does not start them.
func (p *Process) expanded(arg string) string {
	var parts []string
	for part := range strings.SplitSeq(arg, ",") {
		var members []string
		if part == "all" {
			members = []string{"pods", "deployments.apps", "replicasets.apps"}
			if p.controlPlane.InUse.Has(kubeapi.Services) {
				members = slices.Insert(members, 1, "services")
			}
		}
		for _, t := range p.customTypes {
			if slices.Contains(t.Custom.Categories, part) {
				members = append(members, t.String())
			}
		}
		parts = append(parts, members...)
		if len(members) == 0 {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, ",")
}
