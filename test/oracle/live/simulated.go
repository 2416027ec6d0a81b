package live

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"

	"github.com/etcdscope/etcdscope/test/oracle/release"
)

// Simulated is a running `etcdscope cluster`.
type Simulated struct {
	Endpoints []string          // of c1
	Variables map[string]string // that it has printed

	process *exec.Cmd
	stderr  strings.Builder
}

// StartSimulated starts a cluster on free ports, and returns when it has printed them. Unless the arguments say
// otherwise, it has the version that this package was compiled for.
func StartSimulated(program string, args ...string) (*Simulated, error) {
	args = append([]string{"cluster", "--port", "0", "version=" + release.Version.String()}, args...)
	s := &Simulated{process: exec.Command(program, args...), Variables: map[string]string{}}
	s.process.Stderr = &s.stderr
	stdout, err := s.process.StdoutPipe()
	if err == nil {
		err = s.process.Start()
	}
	if err != nil {
		return nil, err
	}

	for lines := bufio.NewScanner(stdout); lines.Scan(); {
		name, value, _ := strings.Cut(strings.TrimPrefix(lines.Text(), "export "), "=")
		s.Variables[name] = strings.Trim(value, `"`)
		if name == "ETCDSCOPE_CONTROL" {
			s.Endpoints = strings.Split(s.Variables["ETCDCTL_ENDPOINTS"], ",")
			return s, nil
		}
	}
	return nil, errors.Join(errors.New("etcdscope cluster did not start"), s.Stop())
}

// Do runs a script through the control URL, and returns its output.
func (s *Simulated) Do(script string) (string, error) {
	response, err := http.Post(s.Variables["ETCDSCOPE_CONTROL"], "text/plain", strings.NewReader(script))
	if err != nil {
		return "", err
	}
	defer func() { _ = response.Body.Close() }()
	output, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s: %s: %s", script, response.Status, output)
	}
	return string(output), err
}

// PIDs returns the ID of its process.
func (s *Simulated) PIDs() []int { return []int{s.process.Process.Pid} }

// Stop interrupts the cluster. It returns an error if the run has broken a guarantee.
func (s *Simulated) Stop() error {
	if s.process.ProcessState != nil {
		return nil
	}
	_ = s.process.Process.Signal(os.Interrupt) // It may have exited.
	if err := s.process.Wait(); err != nil {
		return fmt.Errorf("%w\n%s", err, s.stderr.String())
	}
	return nil
}
