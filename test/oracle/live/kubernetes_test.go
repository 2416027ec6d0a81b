//go:build programs && linux

package live

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/ports"
)

// startAPIServer follows the manual, and returns a function that prepares a kubectl command.
func startAPIServer(t *testing.T, endpoints []string) func(args string) *exec.Cmd {
	root, dir := must(Root()), t.TempDir()
	programs := filepath.Join(root, "build", "runbook", "kubernetes")
	build := exec.Command("go", "build", "-o", programs+"/",
		"k8s.io/kubernetes/cmd/kube-apiserver", "k8s.io/kubernetes/cmd/kubectl")
	build.Dir, build.Stderr = filepath.Join(root, "test", "kubectl"), os.Stderr
	check(t, build.Run())

	address := ports.Address()
	_, port, _ := strings.Cut(address, ":")
	adapt := strings.NewReplacer("6443", port, "\nkube-apiserver", "\nexec "+filepath.Join(programs, "kube-apiserver"))
	server := exec.Command("sh", "-ec", adapt.Replace(manualBlock("openssl")))
	server.Env = append(os.Environ(), "ETCDCTL_ENDPOINTS="+strings.Join(endpoints, ","))
	server.Dir = dir
	background(t, server)

	return func(args string) *exec.Cmd {
		kubectl := exec.CommandContext(t.Context(), filepath.Join(programs, "kubectl"), append(strings.Fields(args),
			"--server=https://"+address, "--token=secret", "--insecure-skip-tls-verify")...)
		kubectl.Env = []string{"HOME=" + dir}
		return kubectl
	}
}

func TestKubernetesSurvivesTheLeader(t *testing.T) {
	recording := filepath.Join(t.TempDir(), "run.rec")
	cluster := simulate(t, "--record", recording)
	t.Run("serving", func(t *testing.T) {
		kubectl := startAPIServer(t, cluster.Endpoints)
		prints := func(args, want string) {
			t.Helper()
			eventually(t, "kubectl "+args+" prints "+want, func() bool {
				output, _ := kubectl(args).CombinedOutput() // A write that timed out may already exist.
				return strings.Contains(string(output), want)
			})
		}
		prints("get --raw /readyz?verbose", "readyz check passed")
		prints("create configmap before --from-literal=a=1", "configmap/before created")
		prints("run nginx --image=nginx", "pod/nginx created")
		prints("create deployment web --image=nginx", "deployment.apps/web created")
		prints("scale deployment web --replicas=3", "deployment.apps/web scaled")

		watch := kubectl("get configmaps --watch --output=name")
		watched := bufio.NewScanner(must(watch.StdoutPipe()))
		check(t, watch.Start())
		t.Cleanup(func() { _ = watch.Wait() }) // Its context has killed it.
		sees := func(name string) {
			t.Helper()
			if !watched.Scan() || watched.Text() != "configmap/"+name {
				t.Fatalf("the watch printed %q, want %s", watched.Text(), name)
			}
		}
		sees("before")

		must(cluster.Do("crash leader"))
		prints("create configmap after --from-literal=a=2", "already exists")
		sees("after")
		prints("get deployment web --output=jsonpath=replicas={.spec.replicas}", "replicas=3")
		prints("delete configmap before", "not found")
		sees("before")
		prints("get --raw /readyz?verbose", "readyz check passed")
	})

	check(t, cluster.Stop())
	if output, err := exec.Command(etcdscope(), "import", recording).CombinedOutput(); err != nil {
		t.Errorf("the recording does not replay: %v\n%s", err, output)
	}
}
