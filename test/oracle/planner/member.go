package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/backoff"

	"github.com/etcdscope/etcdscope/internal/testkit/ports"
)

// patience is how long anything may take before the check gives up.
const patience = time.Minute

// member is a real etcd on loopback: this program again, with an etcd server inside. Linux only.
type member struct {
	name, dir, url, peer string
	process              *exec.Cmd
	in                   io.Writer // of the process, see serve
	out                  io.Reader
	*clientv3.Client
}

// newMember returns a member that has not been started, with its directory in another.
func newMember(name, in string) *member {
	m := &member{name: name, dir: filepath.Join(in, name),
		url: "http://" + ports.Address(), peer: "http://" + ports.Address()}
	m.Client = m.connect()
	return m
}

// connect returns a client that tries again soon, so that its waiting is not taken for the member's.
func (m *member) connect(options ...grpc.DialOption) *clientv3.Client {
	const soon = 10 * time.Millisecond
	return must(clientv3.New(clientv3.Config{Endpoints: []string{m.url}, Logger: zap.NewNop(),
		DialOptions: append(options, grpc.WithConnectParams(grpc.ConnectParams{
			Backoff: backoff.Config{BaseDelay: soon, MaxDelay: soon}, MinConnectTimeout: patience}))}))
}

// start starts the process, as one of a cluster. Settings are lines of etcd's configuration file.
func (m *member) start(cluster []*member, settings ...string) {
	var peers []string
	for _, o := range cluster {
		peers = append(peers, o.name+"="+o.peer)
	}
	settings = append(settings, "name: "+m.name, "data-dir: "+m.dir, "log-level: panic",
		"listen-client-urls: "+m.url, "advertise-client-urls: "+m.url, "listen-peer-urls: "+m.peer,
		"initial-advertise-peer-urls: "+m.peer, "initial-cluster: "+strings.Join(peers, ","))
	file := m.dir + ".yaml"
	check(os.WriteFile(file, []byte(strings.Join(settings, "\n")), 0o600))
	m.process = exec.Command(must(os.Executable()), "member", file)
	m.in, m.out, m.process.Stderr = must(m.process.StdinPipe()), must(m.process.StdoutPipe()), os.Stderr
	check(m.process.Start())
}

// What a process can be asked beside its API: a byte, which comes back when it is done.
const (
	commit byte = iota // its batch, which no client can ask for
	filled             // wait until the store has keys; a new member may take 7 s more to open its API
)

// serve is that process. It ends with its input, so also when the check breaks off.
func serve(file string) {
	server := must(embed.StartEtcd(must(embed.ConfigFromFile(file)))).Server
	for b := []byte{0}; ; must(os.Stdout.Write(b)) {
		if _, err := os.Stdin.Read(b); err != nil {
			os.Exit(1)
		}
		if b[0] == commit {
			server.Backend().ForceCommit()
		}
		for began := time.Now(); b[0] == filled && server.KV().Rev() == 1; time.Sleep(time.Millisecond) {
			if time.Since(began) > patience {
				panic("no snapshot has come")
			}
		}
	}
}

func (m *member) ask(what byte) {
	b := []byte{what}
	must(m.in.Write(b))
	must(m.out.Read(b))
}

// await returns when the member answers, which it does only when it has caught up with its cluster.
func (m *member) await() {
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	defer cancel()
	must(m.Get(ctx, "any", clientv3.WithSerializable()))
}

// write returns when a write has been acknowledged. It tries anew often: one that went to a dead leader is lost.
func (m *member) write() {
	const each = 100 * time.Millisecond
	for began := time.Now(); time.Since(began) < patience; {
		ctx, cancel := context.WithTimeout(context.Background(), each)
		_, err := m.Put(ctx, "any", "")
		if cancel(); err == nil {
			return
		}
	}
	panic(m.name + " takes no write")
}

func (m *member) kill() {
	check(m.process.Process.Kill())
	_ = m.process.Wait() // it says that it was killed
}

func (m *member) close() {
	m.kill()
	check(m.Close())
}

func (m *member) status() *clientv3.StatusResponse {
	return must(m.Status(context.Background(), m.url))
}

// memory returns the most that the process has had resident (proc_pid_status(5)).
func (m *member) memory() (bytes int64) {
	status := must(os.ReadFile(fmt.Sprintf("/proc/%d/status", m.process.Process.Pid)))
	_, line, _ := strings.Cut(string(status), "VmHWM:")
	must(fmt.Sscan(line, &bytes))
	return bytes << 10
}

// uncache takes the files of a member that is down out of the page cache, as a crash of its machine does.
func (m *member) uncache() {
	for _, name := range must(filepath.Glob(filepath.Join(m.dir, "member", "*", "*"))) {
		f := must(os.Open(name))
		check(f.Sync())
		const dontNeed = 4 // posix_fadvise(2)
		if _, _, errno := syscall.Syscall6(syscall.SYS_FADVISE64, f.Fd(), 0, 0, dontNeed, 0, 0); errno != 0 {
			panic(errno)
		}
		check(f.Close())
	}
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}
