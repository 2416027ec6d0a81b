// A class on Cloudflare: a Durable Object with its connections, and one Go instance that says what is sent to whom
// (room.go). While nothing is said the platform takes the object out of its memory and keeps the connections. The
// object is made again for the next message, and each page enters again with the first message that it has sent.
import { DurableObject } from 'cloudflare:workers';
import { createRuntimeContext, loadModule } from './runtime.mjs';

const saveEvery = 1000; // ms
const confirmAfter = 25; // ms; requests that arrive together share one write
const remembered = 1000; // bytes of a first message; the platform keeps 2,048 for a connection

// begin starts Go in the role of a room, and returns what it offers.
async function begin(ctx, env, send) {
  const module = await loadModule();
  const host = { send };
  await new Promise(ready => {
    const go = new Go();
    const instance = new WebAssembly.Instance(module, { ...go.importObject, workers: { ready } });
    go.run(instance, createRuntimeContext({ env: { ...env, HOST: host }, ctx, binding: {} }))
      .finally(() => ctx.abort('the class has failed'));
  });
  return host;
}

export class Room extends DurableObject {
  constructor(ctx, env) {
    super(ctx, env);
    this.pages = new Map(); // connections by their numbers
    this.next = 1;
    ctx.blockConcurrencyWhile(() => this.wake());
  }

  async wake() {
    this.go = await begin(this.ctx, this.env, (conn, message) => {
      const socket = this.pages.get(conn);
      if (socket?.readyState === WebSocket.OPEN) socket.send(message);
    });
    const kept = await this.ctx.storage.get(['teacher', 'room']);
    this.exists = kept.size > 0;
    if (!this.exists) return;
    this.go.restore(kept.get('teacher'), kept.get('room'));
    // getWebSockets also returns sockets whose closing handshake has not finished.
    const sockets = this.ctx.getWebSockets().map(socket => ({ socket, ...socket.deserializeAttachment() }));
    this.next = Math.max(0, ...sockets.map(({ conn }) => conn)) + 1;
    const pages = sockets.filter(({ left }) => !left);
    // Nothing is sent meanwhile: they have got it.
    for (const { conn, first } of pages) if (first) this.go.receive(conn, first);
    for (const { conn, socket } of pages) this.pages.set(conn, socket);
    for (const { socket } of pages) if (socket.readyState !== WebSocket.OPEN) this.leave(socket);
  }

  // fetch opens the class, with the hash of the teacher's key, or connects a page.
  async fetch(request) {
    if (request.method === 'POST') {
      if (this.exists) return new Response(null, { status: 409 });
      const teacher = new Uint8Array(await request.arrayBuffer());
      this.go.open(teacher);
      this.exists = true;
      await this.ctx.storage.put('teacher', teacher);
      this.save();
      return new Response(null, { status: 201 });
    }
    const [page, socket] = Object.values(new WebSocketPair());
    if (this.exists && (!this.go.over() || new URL(request.url).searchParams.has('results'))) {
      const conn = this.next++;
      this.ctx.acceptWebSocket(socket);
      socket.serializeAttachment({ conn });
      this.pages.set(conn, socket);
    } else {
      socket.accept();
      socket.send(this.go.missing());
      socket.close(1000);
    }
    return new Response(null, { status: 101, webSocket: page });
  }

  webSocketMessage(socket, data) {
    const { conn, first } = socket.deserializeAttachment();
    if (!this.pages.has(conn)) return; // it is disconnected, and goes on sending
    const bytes = typeof data === 'string' ? new TextEncoder().encode(data) : new Uint8Array(data);
    const message = bytes.subarray(0, this.go.limit(conn) + 1); // of one that is too long, enough to see that
    if (!first) socket.serializeAttachment({ conn, first: message.slice(0, remembered) });
    if (!this.go.receive(conn, message)) this.leave(socket);
    this.timer ??= setTimeout(() => this.save(), saveEvery);
    if (this.go.owes()) this.confirming ??= setTimeout(() => this.save(), confirmAfter);
  }

  webSocketClose(socket) { this.leave(socket); }

  webSocketError(socket) { this.leave(socket); }

  leave(socket) {
    const { conn } = socket.deserializeAttachment();
    if (!this.pages.delete(conn)) return;
    this.go.leave(conn);
    socket.serializeAttachment({ conn, left: true });
    socket.close(1000);
    this.timer ??= setTimeout(() => this.save(), saveEvery);
  }

  save() {
    clearTimeout(this.timer);
    clearTimeout(this.confirming);
    this.timer = this.confirming = undefined;
    if (!this.exists) return;
    this.ctx.storage.put('room', this.go.save());
    this.go.confirm(); // The platform holds outgoing messages until the write is durable.
    for (const socket of this.go.over() ? this.pages.values() : []) {
      if (socket.deserializeAttachment().first) this.leave(socket); // The others are about to ask for the results.
    }
    const next = this.go.over() ? this.go.expires() : this.go.ends();
    if (next !== this.alarmAt) this.ctx.storage.setAlarm(this.alarmAt = next);
  }

  async alarm() {
    this.alarmAt = undefined;
    if (!this.exists) return;
    if (Date.now() >= this.go.expires()) {
      this.exists = false;
      await this.ctx.storage.deleteAll();
      return;
    }
    if (!this.go.over() && Date.now() >= this.go.ends()) this.go.end();
    this.save();
  }
}
