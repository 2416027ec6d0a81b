package kubectl

import (
	"bytes"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/component-base/cli"
	"k8s.io/kubectl/pkg/cmd"
	"k8s.io/kubectl/pkg/cmd/util"

	"github.com/etcdscope/etcdscope/internal/testkit/recording"
)

// asKubectl is the variable that makes the test binary kubectl.
const asKubectl = "ETCDSCOPE_KUBECTL"

func TestMain(m *testing.M) {
	if os.Getenv(asKubectl) == "" {
		os.Exit(m.Run())
	}
	// cmd/kubectl/kubectl.go
	os.Args[0] = "kubectl"
	if err := cli.RunNoErrOutput(cmd.NewDefaultKubectlCommand()); err != nil {
		util.CheckErr(err)
	}
}

// process is a kubectl that runs.
type process struct {
	line     *recording.Line
	cmd      *exec.Cmd
	proxy    *proxy
	out, err bytes.Buffer
}

// begin starts kubectl in a directory that has its configuration and its cache.
func begin(t *testing.T, c *cluster, dir string, line *recording.Line) *process {
	p := &process{line: line, proxy: newProxy(t, c.config)}
	config := clientcmdapi.NewConfig()
	config.Clusters["c"] = &clientcmdapi.Cluster{Server: p.proxy.URL}
	config.Contexts["c"] = &clientcmdapi.Context{Cluster: "c"}
	config.CurrentContext = "c"
	_, port, _ := strings.Cut(p.proxy.Listener.Addr().String(), ":")
	file := filepath.Join(dir, "config"+port)
	if err := clientcmd.WriteToFile(*config, file); err != nil {
		t.Fatal(err)
	}
	args := recording.Args(line.Command)
	if args[0] != "kubectl" {
		t.Fatalf("%s: this is not kubectl", line.Command)
	}
	p.cmd = exec.Command(os.Args[0], sized(t, dir, args[1:])...)
	p.cmd.Dir = dir
	p.cmd.Env = []string{asKubectl + "=1", "HOME=" + dir, "KUBECONFIG=" + file, "PATH=" + os.Getenv("PATH")}
	p.cmd.Stdin = strings.NewReader(line.Stdin)
	p.cmd.Stdout, p.cmd.Stderr = &p.out, &p.err
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	return p
}

// sized replaces our --size N by a file of that many bytes.
func sized(t *testing.T, dir string, args []string) []string {
	for i, a := range args {
		size, ok := strings.CutPrefix(a, "--size=")
		if !ok {
			continue
		}
		n, err := bytesOf(size)
		if err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, "value"), bytes.Repeat([]byte("x"), n), 0o600); err != nil {
			t.Fatal(err)
		}
		args[i] = "--from-file=data=value"
	}
	return args
}

// end waits for kubectl and notes what it did.
func (p *process) end(t *testing.T, interrupt bool) {
	if interrupt {
		if err := p.cmd.Process.Signal(syscall.SIGINT); err != nil {
			t.Fatal(err)
		}
	}
	err := p.cmd.Wait()
	var exit *exec.ExitError
	if err != nil && !errors.As(err, &exit) {
		t.Fatal(err)
	}
	p.line.Exit = p.cmd.ProcessState.ExitCode()
	p.line.Stdout, p.line.Stderr = p.out.String(), p.err.String()
	p.line.Exchanges = p.proxy.exchanges()
	p.proxy.CloseClientConnections()
	p.proxy.Close()
}
