//go:build js && wasm

package main

import (
	"bytes"
	"context"
	"fmt"
	"net/http"
	"syscall/js"
	"time"

	"github.com/syumai/workers"
	"github.com/syumai/workers/cloudflare"

	"github.com/etcdscope/etcdscope/web/class"
	"github.com/etcdscope/etcdscope/web/site"
)

// rooms are the classes of web/site: a Durable Object each (room.mjs), found by its code.
type rooms struct{}

// Open makes an empty room.
func (rooms) Open(_ context.Context, code string, teacher site.KeyHash) error {
	objects, err := cloudflare.NewDurableObjectNamespace("CLASSES")
	if err != nil {
		return err
	}
	object, err := objects.Get(objects.IdFromName(code))
	if err != nil {
		return err
	}
	r, err := http.NewRequest("POST", "https://room/", bytes.NewReader(teacher[:]))
	if err != nil {
		return err
	}
	res, err := object.Fetch(r)
	switch {
	case err != nil:
		return err
	case res.StatusCode == http.StatusConflict:
		return site.ErrTaken
	case res.StatusCode != http.StatusCreated:
		return fmt.Errorf("the room answers %d", res.StatusCode)
	}
	return nil
}

// serveRoom is one class for room.mjs, which calls the functions that host gets, and has its function send.
func serveRoom(host js.Value) {
	var room *class.Room
	var sent []byte // hundreds get the same message: it is copied once
	var copied js.Value
	send := func(conn int, message []byte) {
		if len(sent) == 0 || &sent[0] != &message[0] {
			sent, copied = message, toJS(message)
		}
		host.Call("send", conn, copied)
	}
	for name, f := range map[string]func(args []js.Value) any{
		"open": func(args []js.Value) any {
			room = class.New(time.Now(), site.KeyHash(toGo(args[0])).Is)
			return nil
		},
		"restore": func(args []js.Value) any {
			teacher := site.KeyHash(toGo(args[0])).Is
			var err error
			if room, err = class.Restore(time.Now(), toGo(args[1]), teacher); err != nil {
				room = class.New(time.Now(), teacher) // it was saved by another version: the teacher shows all again
			}
			return nil
		},
		"receive": func(args []js.Value) any { return room.Receive(time.Now(), args[0].Int(), toGo(args[1]), send) },
		"limit":   func(args []js.Value) any { return room.Limit(args[0].Int()) },
		"leave": func(args []js.Value) any {
			room.Leave(time.Now(), args[0].Int(), send)
			return nil
		},
		"end": func([]js.Value) any {
			room.End(send)
			return nil
		},
		"confirm": func([]js.Value) any {
			for _, receipt := range room.Receipts() {
				send(receipt.Conn, receipt.Message)
			}
			return nil
		},
		"owes":    func([]js.Value) any { return room.OwesReceipts() },
		"expires": func([]js.Value) any { return room.Expires().UnixMilli() },
		"over":    func([]js.Value) any { return room.Over() },
		"ends":    func([]js.Value) any { return room.Ends().UnixMilli() },
		"save":    func([]js.Value) any { return toJS(room.Save()) },
		"missing": func([]js.Value) any { return toJS(class.Missing()) },
	} {
		host.Set(name, js.FuncOf(func(_ js.Value, args []js.Value) any { return f(args) }))
	}
	workers.Ready()
	select {}
}

func toJS(b []byte) js.Value {
	a := js.Global().Get("Uint8Array").New(len(b))
	js.CopyBytesToJS(a, b)
	return a
}

func toGo(a js.Value) []byte {
	b := make([]byte, a.Length())
	js.CopyBytesToGo(b, a)
	return b
}
