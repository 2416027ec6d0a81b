// The clock, the connections and the server of a simulated class. Nothing happens until the test asks for it.
import { Buffer } from 'node:buffer';
import { readSync, writeSync } from 'node:fs';

const buffer = Buffer.alloc(1 << 20);

/** Calls the room in interleave_test.go, and waits for its reply. */
function call(message) {
  writeSync(1, JSON.stringify(message) + '\n');
  let length = 0;
  do {
    const read = readSync(0, buffer, length, buffer.length - length, null);
    if (read === 0) throw new Error('the server has stopped');
    length += read;
  } while (buffer[length - 1] !== 10);
  return JSON.parse(buffer.toString('utf8', 0, length));
}

export class Network {
  now = 1.8e12;
  /** @type {Set<{at: number, run: () => void, page: object}>} */
  timers = new Set();
  /** @type {Set<object>} the connections that a page has open, or believes to be open */
  sockets = new Set();
  up = true;
  dirty = false;
  saving = false;
  #lastConn = 0;

  /** @param {(commands: {Text: string}[]) => void} stored is told the teacher's commands after each save */
  constructor(stored) {
    this.stored = stored;
    this.#call({ op: 'open' });
  }

  #call(message) {
    const reply = call({ ...message, now: this.now });
    for (const sent of reply.sent ?? []) {
      const socket = [...this.sockets].find(s => s.conn === sent.conn && !s.broken);
      socket?.down.push(() => socket.page.receive(socket, sent));
    }
    return reply;
  }

  /** Returns a WebSocket. Its events and messages wait in two queues, one for each direction. */
  connect(page) {
    const socket = { page, conn: ++this.#lastConn, readyState: 0, up: [], down: [],
      send: message => socket.broken || socket.up.push(() => {
        this.dirty = true;
        if (!this.#call({ op: 'receive', conn: socket.conn, ...message }).stays) this.cut(socket);
      }),
      close: () => {
        this.cut(socket);
        this.sockets.delete(socket);
      } };
    this.sockets.add(socket);
    if (!this.up || page.tab.browser.offline) this.cut(socket);
    else socket.down.push(() => { socket.readyState = 1; socket.onopen(); });
    return socket;
  }

  /** Breaks a connection. What is on its way is lost, and the page notices later. */
  cut(socket) {
    if (socket.broken) return;
    Object.assign(socket, { broken: true, up: [], down: [() => {
      this.sockets.delete(socket);
      socket.readyState = 3;
      socket.onclose?.();
    }] });
    if (this.up) this.#call({ op: 'leave', conn: socket.conn });
  }

  /** Returns the queues that have something to deliver. */
  queues() { return [...this.sockets].flatMap(s => [s.up, s.down]).filter(queue => queue.length > 0); }

  /** Begins a save, or finishes the one in progress. Returns false if there is nothing to store. */
  save() {
    if (!this.up || !this.dirty && !this.saving) return false;
    if (this.saving) this.stored(this.#call({ op: 'finishSave' }).stored ?? []);
    else {
      this.#call({ op: 'beginSave' });
      this.dirty = false;
    }
    this.saving = !this.saving;
    return true;
  }

  crash() {
    this.up = this.saving = this.dirty = false;
    for (const socket of this.sockets) this.cut(socket);
  }

  restart() {
    if (!this.up) this.#call({ op: 'restart' });
    this.up = true;
  }

  /** Lets time pass, and runs the timers that are due. */
  advance(ms) {
    this.now += ms;
    for (const timer of [...this.timers]) if (timer.at <= this.now && this.timers.delete(timer)) timer.run();
  }
}
