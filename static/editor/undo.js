// The earlier and later versions of a draft.

/** @typedef {{script: string, step: number}} Version */

const versionsMost = 200;
const key = 'etcdscope.undo';

export class Versions {
  /** @type {Version[]} */
  earlier = [];
  /** @type {Version[]} */
  later = [];
  #field = '';

  /**
   * @param {Version} before
   * @param {string} field names what is being typed into, so that all of that is undone at once
   */
  record(before, field) {
    if (!field || field !== this.#field) this.earlier = [...this.earlier.slice(1 - versionsMost), before];
    this.later = [];
    this.#field = field;
  }

  /**
   * @param {'earlier' | 'later'} direction
   * @param {Version} current
   */
  travel(direction, current) {
    const version = this[direction].pop();
    if (version) this[direction === 'earlier' ? 'later' : 'earlier'].push(current);
    this.#field = '';
    return version;
  }

  /**
   * Keeps the versions for a reload, or for the way back from Present.
   * @param {string} owner identifies the draft and its text
   */
  park(owner) {
    try {
      sessionStorage.setItem(key, JSON.stringify({ owner, earlier: this.earlier, later: this.later }));
    } catch {
      // The draft itself is saved elsewhere.
    }
  }

  /** @param {string} owner */
  static resume(owner) {
    const versions = new Versions();
    try {
      const { earlier, later, ...parked } = JSON.parse(sessionStorage.getItem(key) ?? '{}');
      if (parked.owner === owner) Object.assign(versions, { earlier, later });
    } catch {
      // There is nothing to undo, then.
    }
    return versions;
  }
}
