package kubectl

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/testkit/kubetest"
	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// Manifests. All but the first name objects that newCluster creates.
const (
	newMap = `{apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {color: blue}}`
	oldMap = `{apiVersion: v1, kind: ConfigMap, metadata: {name: conf}, data: {color: blue}}`
	frozen = `{apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}, data: {color: blue}}`
	stuck  = `{apiVersion: v1, kind: ConfigMap, metadata: {name: stuck}, data: {color: blue}}`
	oldApp = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}}`
	paused = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: paused}}`
	stray  = `{apiVersion: v1, kind: ConfigMap, metadata: {name: conf2}, stray: 1}`
)

// newCluster returns an API server with a few objects.
func newCluster(t *testing.T) *kubetest.Cluster {
	t.Helper()
	c := kubetest.New(1)
	c.Start()
	c.Advance(5 * sim.Second)
	c.Do(kubeapi.Request{Verb: kubeapi.List, Resource: kubeapi.Services}) // the server creates service/kubernetes
	const spec = `"selector":{"matchLabels":{"a":"b"}},"template":{"metadata":{"labels":{"a":"b"}},` +
		`"spec":{"containers":[{"name":"c","image":"nginx"}]}}`
	for _, o := range []struct {
		resource kubeapi.Resource
		body     string
	}{
		{kubeapi.ConfigMaps, `{"metadata":{"name":"conf","labels":{"tier":"web"},"annotations":{"team":"a"}},` +
			`"data":{"color":"red"}}`},
		{kubeapi.ConfigMaps, `{"metadata":{"name":"frozen"},"immutable":true,"data":{"color":"green"}}`},
		{kubeapi.ConfigMaps, `{"metadata":{"name":"stuck","finalizers":["a.io/b"]},"immutable":true}`},
		{kubeapi.Deployments, `{"metadata":{"name":"app","labels":{"tier":"web"}},"spec":{` + spec + `}}`},
		{kubeapi.Deployments, `{"metadata":{"name":"paused"},"spec":{"paused":true,` + spec + `}}`},
		{kubeapi.Events, `{"metadata":{"name":"app.1"},"involvedObject":{"kind":"Pod","namespace":"default"},"type":"Normal"}`},
	} {
		a := c.Do(kubeapi.Request{Verb: kubeapi.Create, Resource: o.resource, Namespace: "default", Body: o.body,
			Patching: kubeapi.Patching{Manager: "test"}})
		if a.Code != 201 {
			t.Fatal(a.Status.Message)
		}
	}
	return c
}

// trial is a command line, without "kubectl", and its standard input.
type trial struct{ line, stdin string }

// outcome is everything that can be observed of a trial.
type outcome struct {
	stdout, stderr, requests, server string
	exit                             int
	writes                           int64 // revisions of etcd
	took                             sim.Time
}

func try(t *testing.T, x trial) outcome {
	t.Helper()
	c := newCluster(t)
	revision, start := c.Store.Revision(), c.Now
	watches := strings.Contains(x.line, "get ") && strings.Contains(x.line, "--watch")
	r := run(c, &recording.Line{Command: "kubectl " + x.line, Stdin: x.stdin, Interrupt: watches})
	return outcome{r.stdout, r.stderr, fmt.Sprintf("%+v", r.requests), r.Server(), r.exit, c.Store.Revision() - revision,
		c.Now - start}
}

// baselines has a working trial for each command.
var baselines = map[string]trial{
	"annotate":              {"annotate cm conf owner=me", ""},
	"api-resources":         {"api-resources", ""},
	"apply":                 {"apply -f -", oldMap},
	"create":                {"create -f -", newMap},
	"create configmap":      {"create configmap new --from-literal=color=blue", ""},
	"create deployment":     {"create deployment new --image=nginx", ""},
	"create namespace":      {"create namespace new", ""},
	"create secret generic": {"create secret generic new", ""},
	"delete":                {"delete cm conf", ""},
	"describe":              {"describe cm", ""},
	"events":                {"events", ""},
	"expose":                {"expose deploy app --port=8080", ""},
	"get":                   {"get cm", ""},
	"label":                 {"label cm conf owner=me", ""},
	"patch":                 {`patch deploy app -p '{"spec":{"replicas":3}}'`, ""},
	"replace":               {"replace -f -", oldMap},
	"rollout pause":         {"rollout pause deploy/app", ""},
	"rollout restart":       {"rollout restart deploy/app", ""},
	"rollout resume":        {"rollout resume deploy/paused", ""},
	"rollout status":        {"rollout status deploy/app --watch=false", ""},
	"run":                   {"run new --image=nginx", ""},
	"scale":                 {"scale deploy app --replicas=3", ""},
	"version":               {"version", ""},
	"wait":                  {"wait cm/conf --for=create", ""},
}

// effect shows that a flag is carried out: adding its value to a trial changes the outcome. In the trial, "+" stands
// for the command's baseline.
type effect struct {
	value string
	trial
	fails bool // with the flag, the trial is expected to exit with 1
}

func with(value, line, stdin string) effect { return effect{value: value, trial: trial{line, stdin}} }
func set(value string) effect               { return with(value, "+", "") }

func failing(e effect) effect {
	e.fails = true
	return e
}

// carriedOut is looked up by "command --flag", and then by "--flag".
var carriedOut = map[string]effect{
	"--namespace":          with("other", "get cm", ""),
	"--request-timeout":    with("5s", "get cm", ""),
	"--server":             set("a2"),
	"--warnings-as-errors": failing(with("true", "create -f - --validate=warn", stray)),

	"--allow-missing-template-keys": failing(with("false", "+ -o jsonpath={.nothing}", "")),
	"--dry-run":                     set("client"),
	"--field-manager":               set("me"),
	"--output":                      set("name"),
	"--save-config":                 set("true"),
	"--show-managed-fields":         with("true", "+ -o json", ""),
	"--template":                    with("{.kind}", "+ -o jsonpath={.apiVersion}", ""),
	"--validate":                    set("warn"),
	"--cascade":                     set("orphan"),
	"--from-literal":                set("a=b"),
	"--size":                        set("10"),
	"--image":                       set("httpd"),
	"--port":                        set("80"),
	"--all-namespaces":              set("true"),
	"--chunk-size":                  set("1"),
	"--selector":                    set("tier=web"),
	"--no-headers":                  set("true"),

	"annotate --all":              with("true", "annotate cm owner=me", ""),
	"annotate --all-namespaces":   with("true", "annotate cm --all owner=me", ""),
	"annotate --field-selector":   with("metadata.name=conf", "annotate cm owner=me", ""),
	"annotate --filename":         with("-", "annotate owner=me", oldMap),
	"annotate --list":             set("true"),
	"annotate --local":            with("true", "annotate -f - owner=me", oldMap),
	"annotate --overwrite":        with("true", "annotate cm conf team=b", ""),
	"annotate --resource-version": failing(set("1")),
	"annotate --selector":         with("tier=web", "annotate cm owner=me", ""),

	"api-resources --api-group":  set("apps"),
	"api-resources --categories": set("all"),
	"api-resources --namespaced": set("false"),
	"api-resources --sort-by":    set("name"),
	"api-resources --verbs":      set("deletecollection"),

	"apply --all":             failing(with("true", "+ -l !tier", oldMap)),
	"apply --cascade":         with("background", "apply -f - --force --cascade=orphan --timeout=2s", frozen),
	"apply --filename":        with("-", "apply", oldMap),
	"apply --force":           with("true", "+", frozen),
	"apply --force-conflicts": with("true", "+ --server-side", oldMap),
	"apply --grace-period":    with("5", "+ --force", frozen),
	"apply --selector":        failing(set("tier=web")),
	"apply --server-side":     with("true", "+", newMap),
	"apply --timeout":         failing(with("2s", "+ --force --timeout=4s", stuck)),

	"create --filename": with("-", "create", newMap),
	"create --raw":      with("/api/v1/namespaces/kube-public/configmaps", "+", `{"metadata":{"name":"new"}}`),
	"create --selector": failing(set("tier=web")),

	"create deployment --replicas": set("3"),
	"create secret generic --type": set("example.com/token"),

	"delete --all":              with("true", "delete deploy", ""),
	"delete --all-namespaces":   with("true", "delete deploy --all", ""),
	"delete --cascade":          with("orphan", "+ --wait=false", ""),
	"delete --field-selector":   with("metadata.name=conf", "delete cm", ""),
	"delete --filename":         with("-", "delete", oldMap),
	"delete --force":            set("true"),
	"delete --grace-period":     set("5"),
	"delete --ignore-not-found": with("true", "delete cm none", ""),
	"delete --now":              set("true"),
	"delete --raw":              with("/api/v1/namespaces/default/configmaps/conf", "delete", ""),
	"delete --selector":         with("tier=web", "delete cm", ""),
	"delete --timeout":          failing(with("2s", "delete cm stuck --timeout=4s", "")),
	"delete --wait":             set("false"),

	"describe --filename":    with("-", "describe", oldMap),
	"describe --show-events": set("true"),

	"events --for":   set("deploy/app"),
	"events --types": set("Warning"),

	"expose --cluster-ip":       set("None"),
	"expose --external-ip":      set("192.0.2.1"),
	"expose --filename":         with("-", "expose --port=80", oldApp),
	"expose --labels":           set("a=b"),
	"expose --load-balancer-ip": set("192.0.2.1"),
	"expose --name":             set("shop"),
	"expose --protocol":         set("UDP"),
	"expose --session-affinity": set("ClientIP"),
	"expose --target-port":      set("http"),
	"expose --type":             set("NodePort"),

	"get --field-selector":      set("metadata.name=conf"),
	"get --filename":            with("-", "get", oldMap),
	"get --ignore-not-found":    with("true", "get cm none", ""),
	"get --label-columns":       set("tier"),
	"get --output-watch-events": with("true", "+ --watch", ""),
	"get --raw":                 with("/readyz", "get", ""),
	"get --show-kind":           set("true"),
	"get --show-labels":         set("true"),
	"get --sort-by":             set(".data.color"),
	"get --subresource":         with("scale", "get deploy app -o name", ""),
	"get --watch":               set("true"),
	"get --watch-only":          set("true"),

	"label --all":              with("true", "label cm owner=me", ""),
	"label --all-namespaces":   with("true", "label cm --all owner=me", ""),
	"label --field-selector":   with("metadata.name=conf", "label cm owner=me", ""),
	"label --filename":         with("-", "label owner=me", oldMap),
	"label --list":             set("true"),
	"label --local":            with("true", "label -f - owner=me", oldMap),
	"label --overwrite":        with("true", "label cm conf tier=db", ""),
	"label --resource-version": failing(set("1")),
	"label --selector":         with("tier=web", "label cm owner=me", ""),

	"patch --filename":    with("-", "patch -p 'immutable: true'", oldMap),
	"patch --local":       with("true", "patch -f - -p 'immutable: true'", oldMap),
	"patch --patch":       set("{}"),
	"patch --subresource": set("scale"),
	"patch --type":        set("merge"),

	"replace --cascade":      with("background", "+ --force --cascade=orphan --timeout=2s", oldMap),
	"replace --filename":     with("-", "replace", oldMap),
	"replace --force":        set("true"),
	"replace --grace-period": with("5", "+ --force", oldMap),
	"replace --raw":          with("/api/v1/namespaces/default/configmaps/conf", "+", `{"metadata":{"name":"conf"}}`),
	"replace --timeout":      failing(with("2s", "+ --force --timeout=4s", stuck)),

	"rollout pause --filename":   with("-", "rollout pause", oldApp),
	"rollout pause --selector":   with("tier=web", "rollout pause deploy", ""),
	"rollout restart --filename": with("-", "rollout restart", oldApp),
	"rollout restart --selector": with("tier=web", "rollout restart deploy", ""),
	"rollout resume --filename":  with("-", "rollout resume", paused),
	"rollout resume --selector":  with("!tier", "rollout resume deploy", ""),
	"rollout status --filename":  with("-", "rollout status --watch=false", oldApp),
	"rollout status --selector":  with("tier=web", "rollout status deploy --watch=false", ""),
	"rollout status --timeout":   failing(with("2s", "rollout status deploy/app --timeout=4s", "")),
	"rollout status --watch":     with("false", "rollout status deploy/app --timeout=4s", ""),

	"run --annotations":       set("a=b"),
	"run --command":           with("true", "+ sleep", ""),
	"run --env":               set("A=b"),
	"run --image-pull-policy": set("Never"),
	"run --labels":            set("a=b"),
	"run --privileged":        set("true"),
	"run --restart":           set("Never"),

	"scale --all":              with("true", "scale deploy --replicas=3", ""),
	"scale --current-replicas": failing(set("2")),
	"scale --filename":         with("-", "scale --replicas=3", oldApp),
	"scale --replicas":         set("4"),
	"scale --resource-version": failing(set("1")),
	"scale --selector":         with("tier=web", "scale deploy --replicas=3", ""),
	"scale --timeout":          failing(set("2s")),

	"version --client": set("true"),
	"version --output": set("json"),

	"wait --all":            with("true", "wait cm --for=create", ""),
	"wait --all-namespaces": with("true", "wait cm --all --for=create", ""),
	"wait --field-selector": with("metadata.name=conf", "wait cm --for=create", ""),
	"wait --filename":       with("-", "wait --for=create", oldMap),
	"wait --for":            set("jsonpath=.data.color=red"),
	"wait --selector":       with("tier=web", "wait cm --for=create", ""),
	"wait --timeout":        failing(with("2s", "wait cm/conf --for=delete", "")),
}

// noEffect lists the flags that cannot make an observable difference here, as "flag=value", and why.
var noEffect = []struct{ command, flags, why string }{
	{"", "certificate-authority=ca.crt client-certificate=a.crt client-key=a.key insecure-skip-tls-verify=true " +
		"tls-server-name=a disable-compression=true proxy-url=http://proxy", "the transport is not simulated"},
	{"", "token=a user=a username=a password=a", "there is no authentication"},
	{"", "kubeconfig=admin.conf kuberc=rc cache-dir=cache", "there is one cluster, and kubectl keeps no files"},
	{"", "match-server-version=true", "the versions always match"},
	{"", "log-flush-frequency=1s profile-output=cpu.pprof", "they only matter with -v and --profile"},
	{"", "recursive=true", "standard input is not a directory"},
	{"api-resources", "cached=true", "the list never changes"},
	{"api-resources", "show-managed-fields=true", "the list has no managed fields"},
	{"apply", "openapi-patch=false", "the built-in types give the same patch either way"},
	{"apply", "wait=true", "it only matters with --prune"},
	{"create", "windows-line-endings=true", "it only matters with --edit"},
	{"expose", "override-type=json", "it only matters with --overrides"},
	{"replace", "wait=true", "--force always waits, and nothing else deletes"},
	{"run", "cascade=orphan filename=- force=true grace-period=5 timeout=5s wait=true", "they only matter with --rm"},
	{"run", "detach-keys=ctrl-a leave-stdin-open=true pod-running-timeout=5s quiet=true",
		"they only matter with --attach"},
	{"run", "override-type=json", "it only matters with --overrides"},
}

// noEffectValue returns a value to try for a flag that is listed in noEffect.
func noEffectValue(command, flag string) (string, bool) {
	for _, entry := range noEffect {
		for pair := range strings.FieldsSeq(entry.flags) {
			if value, ok := strings.CutPrefix(pair, flag+"="); ok && (entry.command == "" || entry.command == command) {
				return value, true
			}
		}
	}
	return "", false
}

// refusedValue returns a value with which a flag must be refused, if it is listed in refusedFlags.
func refusedValue(command, flag string) (string, bool) {
	for _, entry := range refusedFlags {
		if slices.Contains(strings.Fields(entry.names), flag) &&
			(entry.commands == "" || slices.Contains(strings.Split(entry.commands, ","), command)) {
			return cmp.Or(map[string]string{"true": "false", "false": "true"}[entry.harmless], "7"), true
		}
	}
	return "", false
}

var flagInHelp = regexp.MustCompile(`(?m)^  (?:-(\w),|   ) --([\w-]+)`)

// parsedFlags returns the flags that core/cobra accepts for a command, each as "name" or "name/letter".
func parsedFlags(command string) (flags []string) {
	help := New(strings.Fields(command+" --help"), "").Start(0).Stdout
	for _, m := range flagInHelp.FindAllStringSubmatch(help, -1) {
		if m[2] != "help" {
			flags = append(flags, strings.TrimSuffix(m[2]+"/"+m[1], "/"))
		}
	}
	return flags
}

// TestEveryFlag proves for each flag of each command that it is carried out, has no effect, or is refused.
func TestEveryFlag(t *testing.T) {
	known := map[trial]outcome{}
	outcomeOf := func(x trial) outcome {
		if _, ok := known[x]; !ok {
			known[x] = try(t, x)
		}
		return known[x]
	}
	for command, baseline := range baselines {
		if got := outcomeOf(baseline); got.exit != 0 {
			t.Errorf("%s fails: %s", baseline.line, got.stderr)
		}
		flags := parsedFlags(command)
		if command == "create configmap" || command == "create secret generic" {
			flags = append(flags, "size") // the simulator's own, which help does not show
		}
		for _, flag := range flags {
			flag, _, _ = strings.Cut(flag, "/")
			if problem := checkFlag(command, flag, baseline, outcomeOf); problem != "" {
				t.Errorf("kubectl %s --%s %s", command, flag, problem)
			}
		}
	}
}

// checkFlag returns how a flag's behavior contradicts its class, or "".
func checkFlag(command, flag string, baseline trial, outcomeOf func(trial) outcome) string {
	add := func(x trial, value string) trial { return trial{x.line + " --" + flag + "='" + value + "'", x.stdin} }
	if value, ok := refusedValue(command, flag); ok {
		if got := outcomeOf(add(baseline, value)); !unsupported.Is(got.stderr, got.exit) || got.requests != "[]" {
			return fmt.Sprintf("is not refused before the first request: %+v", got)
		}
		return ""
	}
	if value, ok := noEffectValue(command, flag); ok {
		if got := outcomeOf(add(baseline, value)); got != outcomeOf(baseline) {
			return fmt.Sprintf("is listed as having no effect, but has one: %+v", got)
		}
		return ""
	}
	e := cmp.Or(carriedOut[command+" --"+flag], carriedOut["--"+flag])
	if e.value == "" {
		return "is not carried out, refused or listed as having no effect"
	}
	if rest, ok := strings.CutPrefix(e.line, "+"); ok {
		e.trial = trial{baseline.line + rest, cmp.Or(e.stdin, baseline.stdin)}
	}
	switch got := outcomeOf(add(e.trial, e.value)); {
	case got == outcomeOf(e.trial):
		return "is ignored"
	case got.exit > 1 || (got.exit == 1) != e.fails:
		return fmt.Sprintf("exits with %d: %s", got.exit, got.stderr)
	case flag == "dry-run" && (got.writes != 0 || outcomeOf(add(e.trial, "server")).writes != 0):
		return "writes to etcd"
	}
	return ""
}

// TestRealCommandsAndFlags compares core/cobra's tables with the real kubectl's. Each real command is refused, or has
// exactly the real flags and a baseline for TestEveryFlag.
func TestRealCommandsAndFlags(t *testing.T) {
	list, err := os.ReadFile("testdata/flags.list")
	if err != nil {
		t.Fatal(err)
	}
	var global []string
	for line := range strings.Lines(string(list)) {
		command, flags, _ := strings.Cut(strings.TrimPrefix(line, "kubectl"), ":")
		command = strings.TrimSpace(command)
		want := slices.Concat(global, strings.Fields(flags))
		switch out := New(strings.Fields(command), "").Start(0); {
		case command == "":
			global = want
		case baselines[command].line != "":
			got := parsedFlags(command)
			slices.Sort(got)
			slices.Sort(want)
			if !slices.Equal(got, want) {
				t.Errorf("kubectl %s has the flags\n%v\nwant\n%v", command, got, want)
			}
		case command != "rollout" && command != "create secret" && !unsupported.Is(out.Stderr, out.Exit): // just groups
			t.Errorf("kubectl %s has no baseline and is not refused: %+v", command, out)
		}
	}
}
