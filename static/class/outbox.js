// The requests that a page owes its class: answers, runs, finished lessons and the teacher's questions. Each stays
// queued until the server confirms that it is stored. They go out one at a time, so they are applied in order.

/**
 * @typedef {object} Request
 * @property {string} id lets the server recognize a request that is sent twice
 * @property {string} kind
 * @property {number} [asked] the number of the question that an answer belongs to
 * @property {string} [askID] the ID of the request that asked that question
 */

/**
 * @typedef {object} Queue
 * @property {Request[]} outbox
 * @property {string[]} settled the IDs of the latest requests that left the outbox, so that no other tab puts them back
 */

const resendAfter = 5000; // ms without a receipt
const maxSettled = 100;

export class Outbox {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #online = false;

  /**
   * @param {Queue} queue is changed in place, so that its owner can store it
   * @param {(request: Request) => void} transmit
   */
  constructor(queue, transmit) {
    this.queue = queue;
    this.transmit = transmit;
  }

  /** @param {Request} request */
  add(request) {
    // A student who changes an answer, or finishes a lesson again, does not need the earlier request delivered.
    const replaced = this.queue.outbox.filter(r => ['choose', 'finish'].includes(r.kind) && r.kind === request.kind &&
      r.asked === request.asked && r.askID === request.askID);
    this.merge({ outbox: [request], settled: replaced.map(r => r.id) });
  }

  /**
   * Removes a request that the server has stored or refused, and sends the next one.
   * @param {string} id
   * @returns {Request | undefined} the request, unless it was already removed
   */
  settle(id) {
    const request = this.queue.outbox.find(r => r.id === id);
    if (request) this.merge({ settled: [id] });
    return request;
  }

  /**
   * Moves a request that the server cannot take yet to the end, so that it does not hold up the others.
   * @param {string} id
   */
  postpone(id) {
    const [first, ...rest] = this.queue.outbox;
    if (first?.id === id) this.queue.outbox = [...rest, first];
  }

  /**
   * Takes in what another tab of this browser has queued or settled. Tabs store their queues in one place, so without
   * this one would overwrite what another still owes.
   * @param {Partial<Queue>} other
   */
  merge({ outbox = [], settled = [] }) {
    const { queue } = this, [first] = queue.outbox, gone = new Set([...queue.settled, ...settled]);
    const added = outbox.filter(request => !queue.outbox.some(r => r.id === request.id));
    queue.outbox = [...queue.outbox, ...added].filter(r => !gone.has(r.id));
    queue.settled = [...gone].slice(-maxSettled);
    if (queue.outbox[0] !== first) this.#send();
  }

  /** @param {boolean} online whether the page has entered the class on an open connection */
  setOnline(online) {
    if (online === this.#online) return;
    this.#online = online;
    this.#send();
  }

  #send() {
    clearTimeout(this.#timer);
    const [first] = this.queue.outbox;
    if (!this.#online || !first) return;
    this.#timer = setTimeout(() => this.#send(), resendAfter);
    this.transmit(first);
  }
}
