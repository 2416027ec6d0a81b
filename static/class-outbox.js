// The requests that a page owes its class: answers, runs, and the teacher's questions. Each stays queued until the
// server confirms that it is stored. They go out one at a time, so they are applied in order.

/**
 * @typedef {object} Request
 * @property {string} id lets the server recognize a request that is sent twice
 * @property {string} kind
 * @property {number} [asked] the number of the question that an answer belongs to
 */

const resendAfter = 5000; // ms without a receipt

export class Outbox {
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #online = false;

  /**
   * @param {Request[]} queue is changed in place, so that its owner can store it
   * @param {(request: Request) => void} transmit
   */
  constructor(queue, transmit) {
    this.queue = queue;
    this.transmit = transmit;
  }

  /** @param {Request} request */
  add(request) {
    // A student who changes an answer does not need the earlier one delivered.
    const earlier = this.queue.findIndex(r => r.kind === 'choose' && request.kind === 'choose' &&
      r.asked === request.asked);
    if (earlier >= 0) this.queue.splice(earlier, 1, request);
    else this.queue.push(request);
    if (this.queue[0] === request) this.#send();
  }

  /**
   * Removes a request that the server has stored or refused, and sends the next one.
   * @param {string} id
   * @returns {Request | undefined} the request, unless it was already removed
   */
  settle(id) {
    if (this.queue[0]?.id !== id) return undefined;
    const request = this.queue.shift();
    this.#send();
    return request;
  }

  /** @param {boolean} online whether the page has entered the class on an open connection */
  setOnline(online) {
    if (online === this.#online) return;
    this.#online = online;
    this.#send();
  }

  #send() {
    clearTimeout(this.#timer);
    const [first] = this.queue;
    if (!this.#online || !first) return;
    this.#timer = setTimeout(() => this.#send(), resendAfter);
    this.transmit(first);
  }
}
