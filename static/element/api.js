// What <etcd-scope> does in the same way as a figure and as the whole simulator: it checks the arguments of its
// methods, and turns changes of the player's state into events.

/**
 * @param {unknown} value
 * @param {number} least
 * @param {number} [most]
 */
export function number(value, least, most = Infinity) {
  if (typeof value === 'number' && Number.isFinite(value) && value >= least && value <= most) return value;
  throw new Error(most < Infinity ? `expected a number from ${least} to ${most}` : `expected a number >= ${least}`);
}

/**
 * @template T
 * @param {T} value
 * @param {T[]} list
 */
export function choice(value, list) {
  if (!list.includes(value)) throw new Error(`expected one of ${list.join(', ')}`);
  return value;
}

/**
 * Returns the simulated µs per second for the argument of speed(), or -1 for the adaptive speed.
 * @param {unknown} times
 */
export const rate = times => times === 'adaptive' ? -1 : Math.round(1e6 * number(times, 0.0001, 100000));

/**
 * Reads the argument of seek(): an instant in µs, and how many events to step from there.
 * @param {number | string} to ms, or "1200ms", "1.2s", "step:42" or "mark:split"
 * @param {() => Promise<{marks: {at: number, text: string}[]}>} state
 */
export async function destination(to, state) {
  const [, kind, name] = /^(step|mark):(.+)/.exec(String(to)) ?? [];
  if (kind === 'step') return { at: 0, steps: Number(name) };
  const mark = kind ? (await state()).marks.find(m => m.text.includes(name)) : undefined;
  if (kind && !mark) throw new Error('this run has no event that contains ' + name.slice(0, 40));
  const ms = mark ? mark.at : number(parseFloat(String(to)) * (/\ds$/.test(String(to)) ? 1000 : 1), 0);
  return { at: Math.round(ms * 1000), steps: 0 };
}

/** @typedef {{at: number, playing: boolean, link?: string, selected?: string}} State */

/** Fires play, pause, select, linkchange, time and ended. */
export class Events {
  /** @type {State} */
  was = { at: -1, playing: false, selected: '' };
  /** Where the run that was opened ends, in ms. */
  end = 0;
  /** A request is taking the run elsewhere, so what lies between has not been played. */
  leaps = false;
  #reported = { at: -1, link: '', when: 0 };

  /** @param {(kind: string, detail: object) => void} fire */
  constructor(fire) { this.fire = fire; }

  /**
   * Tells whether playback has come past a moment since the last update.
   * @param {number} moment
   * @param {State} now
   */
  passed(moment, now) { return this.was.playing && !this.leaps && this.was.at < moment && moment <= now.at; }

  /**
   * @param {State} now
   * @param {boolean} [moving] whether more updates follow at once
   */
  update(now, moving = now.playing) {
    const { at, playing, link = this.#reported.link, selected = '' } = now;
    if (playing !== this.was.playing) this.fire(playing ? 'play' : 'pause', { at });
    if (selected !== this.was.selected) this.fire('select', { at, text: selected });
    if (!moving || performance.now() - this.#reported.when > 100) {
      if (link !== this.#reported.link) this.fire('linkchange', { at, text: link });
      if (at !== this.#reported.at) this.fire('time', { at });
      this.#reported = { at, link, when: performance.now() };
    }
    if (this.passed(this.end, now)) this.fire('ended', { at });
    this.was = { at, playing, selected };
    this.leaps = false;
  }
}
