package kubectl

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/cobra"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/yaml"
)

// command returns how a command is carried out, by the name that the line has.
func command(name string) func(p *Process) {
	switch name {
	case "annotate":
		return annotations.mark
	case "api-resources":
		return (*Process).resources
	case "apply":
		return (*Process).apply
	case "create":
		return (*Process).create
	case "create configmap":
		return generate(kubeapi.ConfigMaps, "kubectl-create", "configmap: ", newConfigMap)
	case "create deployment":
		return generate(kubeapi.Deployments, "kubectl-create", "deployment: ", newDeployment)
	case "create namespace":
		return generate(kubeapi.Namespaces, "kubectl-create", "", newNamespace)
	case "create secret":
		return (*Process).secretKind
	case "create secret generic":
		return generate(kubeapi.Secrets, "kubectl-create", "secret ", newSecret)
	case "delete":
		return (*Process).delete
	case "describe":
		return (*Process).describe
	case "events":
		return (*Process).listEvents
	case "expose":
		return (*Process).expose
	case "get":
		return (*Process).get
	case "label":
		return labels.mark
	case "patch":
		return (*Process).patch
	case "replace":
		return (*Process).replace
	case "rollout pause", "rollout restart", "rollout resume":
		return rollout(rolloutPatch)
	case "rollout status":
		return rollout(rolloutStatus)
	case "run":
		return (*Process).run
	case "scale":
		return (*Process).scale
	case "wait":
		return (*Process).wait
	}
	return (*Process).version
}

// secretKind is kubectl create secret without a kind that is known.
func (p *Process) secretKind() {
	if len(p.line.Args) > 0 {
		p.usage("unknown command \"" + strings.Join(p.line.Args, " ") + "\"")
		return
	}
	p.fail("want kubectl create secret generic NAME")
}

// version is kubectl version.
func (p *Process) version() {
	const kustomize = "v5.8.1"
	output := p.line.Text("output")
	switch {
	case len(p.line.Args) > 0:
		p.fail("extra arguments: [" + strings.Join(p.line.Args, " ") + "]")
		return
	case output != "" && output != "json" && output != "yaml":
		p.fail("--output must be 'yaml' or 'json'")
		return
	}
	numbers := strings.Split(strings.TrimPrefix(cobra.KubectlVersion, "v"), ".")
	versions := json.Filled(`{"clientVersion":{"major":$,"minor":$,"gitVersion":$,"platform":"linux/amd64"},`+
		`"kustomizeVersion":$}`, numbers[0], numbers[1], cobra.KubectlVersion, kustomize)
	show := func(p *Process, versions json.Value) {
		switch output {
		case "json":
			p.print(versions.Indent("  ") + "\n")
		case "yaml":
			p.print(yaml.Format(versions) + "\n")
		default:
			p.print("Client Version: " + cobra.KubectlVersion + "\nKustomize Version: " + kustomize + "\n")
			if versions.Has("serverVersion") {
				p.print("Server Version: " + versions.Get("serverVersion", "gitVersion").Text + "\n")
			}
		}
		p.finish()
	}
	if p.line.Bool("client") {
		show(p, versions)
		return
	}
	p.ask(kubeapi.Request{Name: "/version"}, func(p *Process, a *kubeapi.Response, err error) {
		var server json.Value
		if err == nil {
			server, err = json.Parse(a.Status.Message)
		}
		if err != nil {
			p.addError(err)
			show(p, versions)
			return
		}
		show(p, versions.With(server, "serverVersion"))
	})
}
