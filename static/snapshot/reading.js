// One file in the inspector. Each file gets its own workers, so that ending them cancels it and frees its memory.
import { find } from '../site/elements.js';
import { fileURL } from '../site/files.js';
import { Binary } from '../tools/binary.js';
import { Program } from '../tools/program.js';

/**
 * @typedef {object} Reply
 * @property {string} [status] what the reader is doing
 * @property {number} [percent]
 * @property {Blob} [verify] the file, unpacked, if it has a checksum
 * @property {string} [error] why the file cannot be read, with code in backticks
 * @property {string} [focus] a selector, in the answer to a command
 * @property {File} [save]
 * @property {object} [rehearsal]
 */

export const reader = new Binary('snapshot.wasm');
const sha256 = new Binary('snapshot-sha256.wasm');

/** @param {string} command */
const verbOf = command => command.split(' ')[0];

export class Reading {
  /** @type {Worker | undefined} */
  #verifier;
  /** @type {string[]} commands that wait for the reader */
  #queue = [];
  #busy = true;

  /**
   * @param {File | Promise<File>} file
   * @param {Omit<import('../tools/program.js').Listener<Reply>, 'started'>} listener
   */
  constructor(file, listener) {
    /** Whether the file is the user's, and not the sample. */
    this.isOwn = file instanceof File;
    const loaded = Promise.all([reader.compile(), sha256.compile(), file]);
    /** @type {Program<Reply>} */
    this.program = new Program(loaded.then(([module]) => module), {
      ...listener,
      started: async () => this.#post('', await file),
      answered: reply => {
        if (reply.verify) this.#verify(reply.verify);
        else listener.answered(reply);
        if (reply.patch !== undefined) this.#next();
      },
    });
  }

  /**
   * Gives a command. While the reader is busy, a newer command replaces one of the same kind.
   * @param {string} command
   */
  send(command) {
    if (this.#busy) this.#queue = [...this.#queue.filter(other => verbOf(other) !== verbOf(command)), command];
    else this.#post(command);
  }

  stop() {
    this.program.stop();
    this.#verifier?.terminate();
  }

  /**
   * @param {string} line
   * @param {File} [file]
   */
  #post(line, file) {
    this.#busy = true;
    this.program.send({ line, file, width: find('snapshot-report').clientWidth || innerWidth });
  }

  #next() {
    this.#busy = false;
    const command = this.#queue.shift();
    if (command) this.#post(command);
  }

  /** @param {Blob} file */
  async #verify(file) {
    this.#verifier = new Worker(fileURL('snapshot-checksum.js'));
    this.#verifier.onmessage = ({ data }) => this.send(data);
    this.#verifier.onerror = () => this.send('verified -1');
    this.#verifier.postMessage({ file, sha256: await sha256.compile() });
  }
}
