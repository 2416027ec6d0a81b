//go:build node

package classroom

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestClassLosesNothing holds random classes: a teacher and students act while pages reload, second devices join,
// connections drop and the server crashes. No run, answer or finished lesson may be missing at the end.
//
// The pages are the real static/class*.js, which testdata/interleave.mjs runs in Node and operates through their
// buttons. This process is their server, with the real room and the page's real decoder. SEED chooses the first class
// and CLASSES how many are held. Node does not free the pages, so prefer another SEED to more than 50 classes.
func TestClassLosesNothing(t *testing.T) {
	const static = "../../../../static"
	for _, pattern := range []string{static + "/class.js", static + "/class/*.js", static + "/nodes.js",
		static + "/site/elements.js", "testdata/*.mjs"} {
		files, _ := filepath.Glob(pattern)
		for _, file := range files { // go test repeats a cached test only if a file that this process read has changed.
			if _, err := os.ReadFile(file); err != nil {
				t.Fatal(err)
			}
		}
	}
	seed, classes := cmp.Or(os.Getenv("SEED"), "1"), cmp.Or(os.Getenv("CLASSES"), "5")
	t.Logf("SEED=%s CLASSES=%s", seed, classes)
	constants, err := json.Marshal(frontend.ClassConstants())
	if err != nil {
		t.Fatal(err)
	}
	node := exec.CommandContext(t.Context(), "node", "--experimental-vm-modules", "--no-warnings",
		"testdata/interleave.mjs", static, seed, classes, string(constants))
	var report bytes.Buffer
	node.Stderr = &report
	in, inErr := node.StdinPipe()
	out, outErr := node.StdoutPipe()
	if err := errors.Join(inErr, outErr, node.Start()); err != nil {
		t.Fatal(err)
	}
	var s server
	for calls, replies := json.NewDecoder(out), json.NewEncoder(in); ; {
		var c call
		if err := calls.Decode(&c); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			t.Fatal(err)
		}
		reply, err := s.do(c)
		err = errors.Join(err, replies.Encode(reply))
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := node.Wait(); err != nil {
		t.Fatalf("%v\n%s", err, &report)
	}
	t.Log(report.String())
}

// call is what testdata/network.mjs asks of the server.
type call struct {
	Op       string
	Now      int64 // ms since 1970
	Conn     int
	Kind     class.RequestKind
	Request  class.Request
	Question *class.Question
	Delivery class.Delivery
}

type reply struct {
	Sent   []message      `json:"sent"`
	Stays  bool           `json:"stays"`
	Stored []wire.Command `json:"stored"` // the teacher's commands, as they are in storage
}

type message struct {
	Conn   int            `json:"conn"`
	Said   map[string]any `json:"said"`
	Moment *wire.Moment   `json:"moment"`
}

// server hosts a room as internal/publish/server does, but the caller decides when a save begins and when it is
// durable.
type server struct {
	room           *class.Room
	saving, stored []byte
	receipts       []class.Receipt
}

func (s *server) do(c call) (r reply, err error) {
	now, isTeacher := time.UnixMilli(c.Now), func(key string) bool { return key == "teacher" }
	send := func(conn int, data []byte) {
		said, moment := decode(data)
		r.Sent = append(r.Sent, message{conn, said, moment})
	}
	switch c.Op {
	case "open":
		*s = server{room: class.New(now, isTeacher)}
		s.stored = s.room.Save()
	case "receive":
		c.Request.Kind, c.Request.Ask = c.Kind, c.Question
		r.Stays = s.room.Receive(now, c.Conn, class.EncodeRequest(c.Request, c.Delivery), send)
	case "leave":
		s.room.Leave(now, c.Conn, send)
	case "beginSave":
		s.saving, s.receipts = s.room.Save(), s.room.Receipts()
	case "finishSave":
		s.stored = s.saving
		for _, receipt := range s.receipts {
			send(receipt.Conn, receipt.Message)
		}
		var stored *class.Room
		stored, err = class.Restore(now, s.stored, isTeacher)
		if err == nil {
			r.Stored = stored.Moment.New
		}
	case "restart":
		s.room, err = class.Restore(now, s.stored, isTeacher)
	default:
		err = errors.New("unknown call " + c.Op)
	}
	return r, err
}
