// Keeps suggested labels and captions true. They follow the run until the author has changed them.
import { t } from '../tools/language.js';

/** @typedef {import('./engine.js').Edit} Edit */
/** @typedef {import('./engine.js').Outline} Outline */

const changesRun = ['type', 'retype', 'earlier', 'end', 'move', 'delete', 'slide', 'slider'];
const renumbers = ['add', 'move', 'delete'];

export class Suggestions {
  /** @type {Set<string>} every text that has been suggested */
  #offered = new Set();
  /** @type {Set<number>} steps that get a caption even if they have none */
  #commanded = new Set();
  #outdated = false;

  /**
   * @param {string} verb
   * @param {number} step
   */
  edited(verb, step) {
    this.#outdated ||= changesRun.includes(verb);
    if (verb === 'type' && step > 0) this.#commanded.add(step);
    for (const other of this.#commanded) {
      const keepsNumber = verb === 'add' && other < step;
      if (renumbers.includes(verb) && !keepsNumber) this.#commanded.delete(other);
    }
  }

  /** Leaves the text as it is, because the author has written or restored all of it. */
  withdraw() {
    this.#outdated = false;
    this.#commanded.clear();
  }

  /**
   * Returns the edits that bring the suggestions up to date.
   * @param {Outline} outline of a draft whose steps have all run
   */
  editsFor(outline) {
    /** @type {Edit[]} */
    const edits = [];
    this.#offered.add(t('New step'));
    for (const [step, { label, caption, outcome }] of outline.steps.entries()) {
      if (!outcome || !this.#outdated) continue;
      const wantsCaption = caption ? this.#offered.has(caption) : this.#commanded.has(step);
      if (wantsCaption && caption !== outcome.summary) edits.push({ verb: 'say', step, text: outcome.summary });
      const wantsLabel = this.#offered.has(label);
      if (wantsLabel && label !== outcome.label) edits.push({ verb: 'rename', step, text: outcome.label });
    }

    for (const { outcome } of outline.steps) {
      if (outcome) this.#offered.add(outcome.label).add(outcome.summary);
    }
    this.withdraw();
    return edits;
  }
}
