package kubectl

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/sim"
)

func wantRefusal(t *testing.T, x trial, what string) {
	t.Helper()
	got := try(t, x)
	if !unsupported.Is(got.stderr, got.exit) || !strings.Contains(got.stderr, what+" is not simulated") ||
		got.writes != 0 || got.stdout != "" {
		t.Errorf("kubectl %s: want a refusal of %s and no write, got %+v", x.line, what, got)
	}
}

func TestGapsAreRefusedBeforeAnyWrite(t *testing.T) {
	const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: a}}`
	for x, what := range map[trial]string{
		{"get events.events.k8s.io", ""}:               "events.k8s.io",
		{"get pods,ep", ""}:                            "endpoints",
		{"get jobs.v1.batch", ""}:                      "jobs",
		{"describe StatefulSet/db", ""}:                "statefulsets",
		{"describe cs", ""}:                            "componentstatuses",
		{"delete cm/conf ing/shop", ""}:                "ingresses",
		{"apply -f -", newMap + "\n---\n" + job}:       "jobs",
		{"create -f -", newMap + "\n---\n" + job}:      "jobs",
		{"delete -f -", oldMap + "\n---\n" + job}:      "jobs",
		{"api-resources --api-group=batch", ""}:        "batch",
		{"api-resources -o json", ""}:                  "-o json",
		{"apply -f https://example.com/a.yaml", ""}:    `"https://example.com/a.yaml"`,
		{"create cm new -o go-template={{.a}}", ""}:    "go-template",
		{"create cm new --template={{.a}}", ""}:        "go-template",
		{"get cm -o custom-columns-file=a.txt", ""}:    "custom-columns-file",
		{"get cm -o kyaml", ""}:                        "kyaml",
		{"get cm --watch --sort-by=.a", ""}:            "--sort-by",
		{"get cs --show-labels", ""}:                   "--show-labels",
		{"get deploy app --subresource=scale", ""}:     "--subresource",
		{"patch pod a --subresource=resize -p {}", ""}: "pods/resize",

		{"get --raw /apis", ""}:                                          "/apis",
		{"get --raw /apis/apps/v1", ""}:                                  "/apis/apps/v1",
		{"get --raw /openapi/v3", ""}:                                    "/openapi/v3",
		{"get --raw /api/v1/nodes/a/proxy", ""}:                          "nodes/proxy",
		{"get --raw /api/v1/watch/pods", ""}:                             "/api/v1/watch/pods",
		{"get --raw /api/v1/pods?timeout=1s", ""}:                        "timeout",
		{"get --raw /api/v1/namespaces/a/pods/b/log", ""}:                "pods/log",
		{"create --raw /apis/batch/v1/namespaces/a/jobs -f -", job}:      "jobs",
		{"delete --raw /api/v1/namespaces/default/configmaps", ""}:       "a collection",
		{"delete --raw /api/v1/namespaces/a/pods/b --dry-run", ""}:       "--raw",
		{"patch deploy app -p 'spec: {progressDeadlineSeconds: 5}'", ""}: "spec.progressDeadlineSeconds",
	} {
		wantRefusal(t, x, what)
	}
}

// TestRefusedFields sets each refused field in a pod and in a Deployment.
func TestRefusedFields(t *testing.T) {
	for _, f := range refusedPodFields {
		path, spec := strings.Split(f.path, "."), json.String("DoNotSchedule")
		for i := len(path) - 1; i >= 0; i-- {
			if path[i] == "[]" {
				spec = json.Array(spec)
			} else {
				spec = json.Object([]string{path[i]}, spec)
			}
		}
		pod := json.Filled(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"},"spec":#}`, spec.Compact())
		if _, unknown, _ := strategy.Decode("Pod", pod); len(unknown) > 0 {
			t.Errorf("a pod has no field %s", f.path)
		}
		name := strings.TrimSuffix(strings.ReplaceAll(f.path, ".[]", "[]")+"="+f.value, "=")
		wantRefusal(t, trial{"apply -f -", newMap + "\n---\n" + pod.Compact()}, "spec."+name)
		wantRefusal(t, trial{`patch deploy app -p '{"spec":{"template":{"spec":` + spec.Compact() + `}}}' --type=merge`, ""},
			"spec.template.spec."+name)
	}
}

func TestAdmissionHasNoFieldManager(t *testing.T) {
	got := try(t, trial{"run web --image=nginx -o jsonpath={.metadata.managedFields}|{.spec.tolerations}", ""})
	managed, tolerations, _ := strings.Cut(got.stdout, "|")
	if !strings.Contains(managed, "f:containers") || strings.Contains(managed, "f:tolerations") || tolerations == "" {
		t.Errorf("got %+v", got)
	}
}

func TestManifestWithoutNameSelectsNothing(t *testing.T) {
	for _, line := range []string{"label -f - a=b", "patch -f - -p {}", "get -f -", "delete -f -"} {
		got := try(t, trial{line, `{apiVersion: v1, kind: ConfigMap}`})
		if !strings.Contains(got.stderr, string(errNoName)) || got.requests != "[]" {
			t.Errorf("%s: got %+v", line, got)
		}
	}
}

// The real error's first words vary from run to run, so this is not in the recordings.
func TestRequestTimeoutEndsRawWatch(t *testing.T) {
	got := try(t, trial{"get --raw /api/v1/secrets?watch=1 --request-timeout=3s", ""})
	if got.exit != 1 || got.took != 3*sim.Second || !strings.Contains(got.stderr, "Client.Timeout") {
		t.Errorf("got %+v", got)
	}
}
