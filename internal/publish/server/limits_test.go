package server

import (
	"bytes"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/coder/websocket"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/site"
)

func TestOnlyATrustedProxyIsBelieved(t *testing.T) {
	proxies, err := ParseProxies("10.0.0.0/24, 2001:db8::1")
	check(t, err)
	for _, c := range []struct {
		name, remote string
		forwarded    []string
		want         string
	}{
		{"a client claims to be a proxy", "192.0.2.1:9", []string{"10.0.0.1"}, "192.0.2.1"},
		{"a client claims to be behind a proxy", "192.0.2.1:9", []string{"198.51.100.7, 10.0.0.1"}, "192.0.2.1"},
		{"the same, through a real proxy", "10.0.0.1:9", []string{"198.51.100.7, 10.0.0.2, 192.0.2.1"}, "192.0.2.1"},
		{"the same, in a header of its own", "10.0.0.1:9", []string{"198.51.100.7, 10.0.0.2", "192.0.2.1"}, "192.0.2.1"},
		{"the last address of the range", "10.0.0.255:9", []string{"198.51.100.7"}, "198.51.100.7"},
		{"the first address after it", "10.0.1.0:9", []string{"198.51.100.7"}, "10.0.1.0"},
		{"a neighbor of an IPv6 proxy", "[2001:db8::2]:9", []string{"198.51.100.7, 2001:db8::1"}, "2001:db8::/64"},
	} {
		r := &http.Request{RemoteAddr: c.remote, Header: http.Header{"X-Forwarded-For": c.forwarded}}
		if got := clientAddress(r, proxies); got != c.want {
			t.Errorf("%s: the client is %s, want %s", c.name, got, c.want)
		}
	}
	r := &http.Request{RemoteAddr: "127.0.0.1:9", Header: http.Header{"X-Forwarded-For": {"198.51.100.7"}}}
	if got := clientAddress(r, nil); got != "127.0.0.1" {
		t.Errorf("without trusted proxies, the client is %s", got)
	}
}

func TestAnAddressHas600RequestsAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // The clock stands at the start of a minute.
		s, _ := newServer(t, Config{})
		limited := func() bool { return ask(s, "POST", "/api/runs", "").Code == http.StatusTooManyRequests }
		for n := 1; n <= 601; n++ {
			if limited() != (n == 601) {
				t.Fatalf("request %d: the limit is not 600", n)
			}
		}
		time.Sleep(time.Minute - time.Nanosecond)
		if !limited() {
			t.Error("the limit ends before the minute does")
		}
		time.Sleep(time.Nanosecond)
		if limited() {
			t.Error("the limit outlasts the minute")
		}
	})
}

func TestASlowPageIsDroppedAtItsLimits(t *testing.T) {
	for _, c := range []struct{ messages, bytes int }{{2048, 1}, {4, 1 << 20}} {
		dropped := false
		page := &connection{out: make(chan []byte, maxQueuedMessages), drop: func() { dropped = true }}
		for range c.messages {
			page.enqueue(make([]byte, c.bytes))
		}
		if dropped {
			t.Errorf("a page that is %d messages of %d bytes behind is dropped", c.messages, c.bytes)
		}
		page.enqueue([]byte{0})
		if !dropped {
			t.Errorf("a page that is more than %d messages of %d bytes behind stays", c.messages, c.bytes)
		}
	}
}

func TestAMessageOverOneMiBEndsTheConnection(t *testing.T) {
	s, _ := newServer(t, Config{})
	c, err := site.OpenClass(t.Context(), s.classes, "")
	check(t, err)
	address := strings.Replace(listen(t, s), "http", "ws", 1) + "api/classes/" + c.Code + "/live"
	socket, _, err := websocket.Dial(t.Context(), address, nil)
	check(t, err)
	defer func() { _ = socket.CloseNow() }()
	check(t, socket.Write(t.Context(), websocket.MessageBinary, bytes.Repeat([]byte{0}, 1_048_576)))
	_, message, err := socket.Read(t.Context())
	check(t, err)
	if a, _, err := class.DecodeAnswer(message); err != nil || a.Code != class.TooLarge {
		t.Errorf("a message of 1 MiB is answered with %+v, %v", a, err)
	}
	_ = socket.Write(t.Context(), websocket.MessageBinary, bytes.Repeat([]byte{0}, 1_048_577)) // It may be cut off.
	if _, message, err := socket.Read(t.Context()); err == nil {
		t.Errorf("a longer message is answered with %q", message)
	}
}
