// Command pagemap records the pages of a real etcd's database file, for the pages diagram. With etcd 3.7 and its
// etcdctl in PATH, run:
//
//	go run ./test/pagemap > web/internal/draw/views/pages/recorded.txt
//
// It starts a member of its own, which listens only on Unix sockets in a temporary directory.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"log"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
)

const (
	keys, valueBytes = 120, 1500
	client, peer     = "unix://localhost:1", "unix://localhost:2"
)

func main() {
	dir, err := os.MkdirTemp("", "pagemap")
	if err == nil {
		err = errors.Join(record(dir), os.RemoveAll(dir))
	}
	if err != nil {
		log.Fatal(err)
	}
}

func record(dir string) error {
	etcd := exec.Command("etcd", "--listen-client-urls", client, "--advertise-client-urls", client,
		"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", "default="+peer)
	etcd.Dir = dir
	if err := etcd.Start(); err != nil {
		return err
	}
	defer func() { _, _ = etcd.Process.Kill(), etcd.Wait() }() // Its data is thrown away.
	m, random := member{dir: dir}, rand.New(rand.NewPCG(1, 1))
	update := func(times int) {
		for range times {
			m.put(random.IntN(1 + random.IntN(keys))) // Some keys change far more often than others.
		}
	}
	for key := range keys {
		m.put(key)
	}
	m.print("created")
	update(300)
	m.print("updated")
	update(300)
	m.print("grown")
	m.ctl("compact", fmt.Sprint(m.puts+1), "--physical")
	m.print("compacted")
	update(100)
	m.print("reused")
	m.ctl("defrag")
	m.print("defragmented")
	return m.err
}

// member talks to etcd. After an error, it does nothing more.
type member struct {
	dir  string
	puts int
	err  error
}

func (m *member) ctl(args ...string) {
	if m.err != nil {
		return
	}
	c := exec.Command("etcdctl", append(args, "--endpoints", client, "--dial-timeout", "30s")...)
	c.Dir = m.dir
	if out, err := c.CombinedOutput(); err != nil {
		m.err = fmt.Errorf("etcdctl %s: %w: %s", args[0], err, out)
	}
}

func (m *member) put(key int) {
	m.puts++
	m.ctl("put", fmt.Sprint("/pods/web-", key), strings.Repeat("x", valueBytes))
}

// print reads a snapshot, which is a consistent copy of the file, page for page.
func (m *member) print(moment string) {
	m.ctl("snapshot", "save", "copy.db")
	file, readErr := os.ReadFile(filepath.Join(m.dir, "copy.db"))
	db, err := snapshot.Read(bytes.NewReader(file), int64(len(file)), snapshot.Options{})
	m.err = errors.Join(m.err, readErr, err)
	if m.err != nil {
		return
	}
	letters := [snapshot.PageKinds]string{snapshot.FreePage: ".", snapshot.StructurePage: "t",
		snapshot.HistoryPage: "h", snapshot.CurrentPage: "c"}
	for line := range slices.Chunk(db.Pages, 100) {
		moment += "\n"
		for _, kind := range line {
			moment += letters[kind]
		}
	}
	_, m.err = fmt.Print(moment, "\n\n")
}
