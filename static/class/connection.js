// A page's connection to its class: a WebSocket to the server or, on a site without one, a BroadcastChannel between
// this browser's windows, in which case the teacher's window runs the room.
import { codeLength, codeLetters } from './constants.js';

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */

/**
 * @typedef {object} Member
 * @property {string} code
 * @property {string} key
 * @property {boolean} [teacher]
 * @property {string} [room] the saved room in base64, if this window runs it
 */

/**
 * @typedef {object} Handlers A connection that was lost may open again by itself.
 * @property {() => void} open
 * @property {(data: Bytes) => void} hear
 * @property {() => void} lost
 * @property {() => void} keep stores the member
 */

/** @typedef {{send: (data: Bytes) => unknown, close: () => void, save?: () => void}} Connection */

/**
 * @typedef {object} Room The class's state machine, which identifies pages by number.
 * @property {(page: number, data: Bytes) => boolean} hear returns false if the page must be disconnected
 * @property {(page: number) => void} lose
 * @property {() => boolean} owes whether a request is waiting for the room to be saved
 * @property {() => Bytes} save
 * @property {() => void} confirm
 */

/** @param {number} length @param {(byte: number) => string} spell */
const random = (length, spell) => Array.from(crypto.getRandomValues(new Uint8Array(length)), spell).join('');
export const newCode = () => random(codeLength, n => codeLetters[n % codeLetters.length]);
export const newKey = () => random(16, n => n.toString(36));

/** @param {string} code */
const channelOf = code => new BroadcastChannel('etcdscope.class.' + code);

/**
 * @param {Member} me
 * @param {string} home the server's address
 * @param {Handlers} on
 * @returns {Connection}
 */
export function toServer(me, home, on) {
  const address = new URL(`api/classes/${me.code}/live${me.teacher ? '?results' : ''}`, home);
  const socket = new WebSocket(address.href.replace(/^http/, 'ws'));
  socket.binaryType = 'arraybuffer';
  socket.onopen = on.open;
  socket.onmessage = e => on.hear(new Uint8Array(e.data));
  socket.onclose = on.lost;
  return {
    send: data => socket.readyState === WebSocket.OPEN && socket.send(data),
    close: () => { socket.onclose = null; socket.close(); },
  };
}

/**
 * Connects to the window that runs the room. If that window is gone, only a timeout shows it.
 * @param {Member} me
 * @param {Handlers} on
 * @returns {Connection}
 */
export function toWindow(me, on) {
  const channel = channelOf(me.code), from = newKey(), timeout = setTimeout(on.lost, 1000);
  channel.onmessage = ({ data: m }) => {
    if (m.to === from && m.data) return on.hear(m.data);
    if (m.to !== from && m.to !== 'all') return;
    clearTimeout(timeout);
    if (m.here) on.open(); else on.lost();
  };
  channel.postMessage({ from, to: 'room', hello: true });
  return {
    send: data => channel.postMessage({ from, to: 'room', data }),
    close: () => { clearTimeout(timeout); channel.postMessage({ from, to: 'room', gone: true }); channel.close(); },
  };
}

/**
 * Runs the room in this window, which is its page 0. It receives a reply only after the room has handled the message.
 * @param {Member} me
 * @param {(key: string, saved: Bytes | null, send: (page: number, data: Bytes) => void) => Room} newRoom
 * @param {Handlers} on
 * @returns {Connection}
 */
export function asRoom(me, newRoom, on) {
  const channel = channelOf(me.code), pages = [''];
  const room = newRoom(me.key, me.room ? Uint8Array.from(atob(me.room), c => c.charCodeAt(0)) : null,
    (to, data) => to ? channel.postMessage({ to: pages[to], data }) : queueMicrotask(() => on.hear(data)));
  const save = () => { me.room = btoa(Array.from(room.save(), c => String.fromCharCode(c)).join('')); };
  /** @param {number} page @param {Bytes} data */
  function hear(page, data) {
    const stays = room.hear(page, data);
    if (room.owes()) {
      save();
      on.keep();
      room.confirm();
    }
    return stays;
  }
  channel.onmessage = ({ data: m }) => {
    if (m.to !== 'room') return;
    if (m.hello) return channel.postMessage({ to: m.from, here: true });
    if (!pages.includes(m.from)) pages.push(m.from);
    const page = pages.indexOf(m.from);
    if (m.gone || !hear(page, m.data)) room.lose(page);
  };
  channel.postMessage({ to: 'all', here: true });
  queueMicrotask(on.open);
  return {
    send: data => hear(0, data),
    save,
    close: () => { channel.postMessage({ to: 'all', here: false }); channel.close(); },
  };
}

/**
 * Reports whether a window of this browser runs the room of a class.
 * @param {string} code
 * @returns {Promise<boolean>}
 */
export const isHere = code => new Promise(resolve => {
  const channel = channelOf(code), from = newKey();
  /** @param {boolean} here */
  const end = here => { channel.close(); resolve(here); };
  channel.onmessage = ({ data: m }) => m.to === from && end(true);
  channel.postMessage({ from, to: 'room', hello: true });
  setTimeout(end, 300, false);
});
