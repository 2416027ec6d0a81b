package kubectl

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/kubeapi"
)

// Flags that many commands share, and the flags that are refused. Every flag in core/cobra's tables is carried out, is
// in refusedFlags, or has no effect here; TestEveryFlag checks that.

const (
	useStdin    = "Pass the manifest on standard input, with -f -."
	useLiterals = "Give the values with --from-literal, or generate one with --size."
	useRunAlone = "Containers do not run here. To create the pod, leave the flag out."
)

// refusedFlags lists the flags that are not simulated, unless they are set to their harmless value.
var refusedFlags = [...]struct {
	commands string // separated by commas; "": all that have the flag
	names    string // separated by spaces
	harmless string
	instead  string
}{
	{"", "as as-group as-uid as-user-extra", "", "There is no authorization here, so leave the flag out."},
	{"", "context cluster", "", "There is one cluster. To choose an API server, use --server a2."},
	{"", "profile", "none", "Leave the flag out."},
	{"", "v", "0", "The event log shows each request."},
	{"", "vmodule", "", "The event log shows each request."},
	{"", "kustomize", "", useStdin},
	{"", "record", "false", "Set the annotation kubernetes.io/change-cause with kubectl annotate."},
	{"", "from-file from-env-file", "", useLiterals},
	{"", "append-hash", "false", "Leave the flag out, and choose the whole name yourself."},
	{"apply", "prune", "false", "Remove objects with kubectl delete."},
	{"apply", "prune-allowlist", "", "Remove objects with kubectl delete."},
	{"apply", "overwrite", "true", "To detect conflicts, use --server-side."},
	{"apply,replace", "subresource", "", "Use kubectl patch --subresource."},
	{"create", "edit", "false", "Change the manifest first, and pass it with -f -."},
	{"delete", "interactive", "false", "To see what would be deleted, use --dry-run=client."},
	{"events", "watch", "false", "To follow Events, run: kubectl get events --watch"},
	{"get", "server-print", "true", "To choose the columns, use -o custom-columns."},
	{"patch", "patch-file", "", "Give the patch itself with -p."},
	{"rollout status", "revision", "0", "Leave the flag out to follow the latest rollout."},
	{"run", "attach rm stdin tty", "false", useRunAlone},
	{"run", "expose", "false", "Create the pod without the flag, and then use kubectl expose."},
	{"run,expose", "overrides", "", "Write the object as a manifest, and pass it to: kubectl apply -f -"},
	{"wait", "local", "false", "Leave the flag out to wait for the object in the cluster."},
}

// checkFlags returns an error if the line has a flag that is not simulated, or an invalid value for a shared flag.
func (p *Process) checkFlags() error {
	for _, f := range refusedFlags {
		if f.commands != "" && !slices.Contains(strings.Split(f.commands, ","), p.line.Name) {
			continue
		}
		for name := range strings.FieldsSeq(f.names) {
			if p.line.Changed(name) && normalized(p.line.Text(name)) != normalized(f.harmless) {
				what := "kubectl " + p.line.Name + " --" + name
				if f.harmless == "true" {
					what += "=false"
				}
				return notSimulated(what, f.instead)
			}
		}
	}
	if how := p.dryRun(); !slices.Contains([]string{"none", "client", "server"}, how) {
		return textError("Invalid dry-run value (" + how + `). Must be "none", "server", or "client".`)
	}
	if how := p.validates(); p.line.Changed("validate") && !slices.Contains([]string{"strict", "warn", "ignore"}, how) {
		return textError("invalid - validate option " + strconv.Quote(how) +
			"; must be one of: strict (or true), warn, ignore (or false)")
	}
	if p.line.Bool("local") && p.dryRun() == "server" {
		return textError("cannot specify --local and --dry-run=server - did you mean --dry-run=client?")
	}
	err := p.checkOutput()
	if _, refused := errors.AsType[*notSimulatedError](err); p.line.Name == "get" && !p.watches() && !refused {
		return nil // kubectl get reports a bad format when it has the objects
	}
	return err
}

// normalized returns "true" or "false" for each spelling of a boolean, and any other text as it is.
func normalized(value string) string {
	if b, err := strconv.ParseBool(value); err == nil {
		return strconv.FormatBool(b)
	}
	return value
}

// dryRun returns the value of --dry-run, with its deprecated spellings replaced by none or client.
func (p *Process) dryRun() string {
	switch how := normalized(p.line.Text("dry-run")); {
	case how == "false" || !p.line.Changed("dry-run"):
		return "none"
	case how == "true" || how == "unchanged": // what the flag is set to without a value
		return "client"
	default:
		return how
	}
}

// dry reports whether no write is to be sent.
func (p *Process) dry() bool { return p.dryRun() == "client" || p.line.Bool("local") }

// dryRunNote returns what follows the report of an action that was a dry run.
func (p *Process) dryRunNote() string {
	switch p.dryRun() {
	case "client":
		return " (dry run)"
	case "server":
		return " (server dry run)"
	}
	return ""
}

// validates returns what is done about unknown fields: strict, warn or ignore. It is "" if the command has no say.
func (p *Process) validates() string {
	switch how := normalized(p.line.Text("validate")); how {
	case "true":
		return "strict"
	case "false":
		return "ignore"
	default:
		return how
	}
}

// ignoresUnknownFields reports whether the API server is asked not to warn about unknown fields.
func (p *Process) ignoresUnknownFields() bool {
	_, query, _ := strings.Cut(p.line.Text("raw"), "?")
	return p.validates() == "ignore" || slices.Contains(queryValues(query, "fieldValidation"), "Ignore")
}

// withFlags returns a request with the options that the line sets for all of its requests.
func (p *Process) withFlags(r kubeapi.Request) kubeapi.Request {
	r.Strict = p.validates() == "strict"
	if r.Verb >= kubeapi.Create && p.dryRun() == "server" {
		r.DryRun = kubeapi.DryRunAll
	}
	if r.Manager != "" {
		r.Manager = cmp.Or(p.line.Text("field-manager"), r.Manager)
	}
	return r
}
