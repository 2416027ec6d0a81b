// Package classtest is what a server of classes must do, wherever it runs: internal/publish/server and the Durable
// Object on the edge pass the same tests (Suite), and Load and Crash measure them.
package classtest

import (
	"context"
	"encoding/json"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/wire"
)

// patience is how long a page waits for an answer that must come.
const patience = 2 * time.Minute

// page is a page of a class, as the server knows it.
type page struct {
	testing.TB
	conn   *websocket.Conn
	last   class.Answer
	report class.Report // of the last answer that was read
}

// open makes a class.
func open(t testing.TB, home string) site.Class {
	t.Helper()
	res, err := http.Post(home+"api/classes", "", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer res.Body.Close()
	var c site.Class
	if err := json.NewDecoder(res.Body).Decode(&c); err != nil || res.StatusCode != http.StatusCreated {
		t.Fatalf("status %d, %v", res.StatusCode, err)
	}
	if len(c.Code) != 5 || len(c.Key) < 20 || c.URL != home+"c/"+c.Code {
		t.Fatalf("a class is %+v", c)
	}
	return c
}

func live(home, code string) string {
	return "ws" + strings.TrimPrefix(home, "http") + "api/classes/" + code + "/live"
}

// connect makes a page that has not entered yet.
func connect(t testing.TB, home, code string) *page {
	t.Helper()
	return dial(t, live(home, code))
}

func dial(t testing.TB, address string) *page {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	conn, _, err := websocket.Dial(ctx, address, nil)
	if err != nil {
		t.Fatal(err)
	}
	conn.SetReadLimit(4 << 20)
	t.Cleanup(func() { conn.CloseNow() })
	return &page{TB: t, conn: conn}
}

// enter makes a page that has entered.
func enter(t testing.TB, home, code, key string) *page {
	t.Helper()
	p := connect(t, home, code)
	p.say(class.Request{Kind: class.Enter, Key: key})
	p.next()
	return p
}

func (p *page) say(q class.Request) {
	p.Helper()
	q.Version = class.Version
	data, err := wire.Encode(&q)
	if err != nil {
		p.Fatal(err)
	}
	p.write(data)
}

func (p *page) write(data []byte) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.Context(), patience)
	defer cancel()
	if err := p.conn.Write(ctx, websocket.MessageBinary, data); err != nil {
		p.Fatal(err)
	}
}

// read returns what the server says next, or the error of a connection that has ended.
func (p *page) read() (class.Answer, error) {
	ctx, cancel := context.WithTimeout(p.Context(), patience)
	defer cancel()
	var a class.Answer
	_, data, err := p.conn.Read(ctx)
	if err == nil {
		a, p.report, err = class.DecodeAnswer(data)
	}
	return a, err
}

func (p *page) next() class.Answer {
	p.Helper()
	a, err := p.read()
	if err != nil {
		p.Fatal(err)
	}
	p.last = a
	return a
}

// await reads until an answer is as wanted.
func (p *page) await(what string, wanted func(class.Answer) bool) class.Answer {
	p.Helper()
	for {
		a, err := p.read()
		if err != nil {
			p.Fatalf("%s: %v; the last answer was %+v", what, err, p.last)
		}
		if p.last = a; wanted(a) {
			return a
		}
	}
}

// refused reads until a request is refused with a code.
func (p *page) refused(code class.Code) {
	p.Helper()
	p.await("refused: "+string(code), func(a class.Answer) bool { return a.Code == code && a.Refused != "" })
}

// ends reads until the server ends the connection.
func (p *page) ends() {
	p.Helper()
	for {
		if _, err := p.read(); websocket.CloseStatus(err) >= 0 {
			return
		} else if err != nil {
			p.Fatalf("the connection does not end well: %v", err)
		}
	}
}
