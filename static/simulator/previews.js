// Answers the first presses in a lesson from saved pictures, while the engine loads.
// web/poster makes them. A press that they cannot answer waits, and is repeated on the live page.
import { fetchSaved, joinPieces } from '../previews/saved.js';
import { currentPage, pageURL } from '../site/files.js';
import { language, onLanguage, recall, remember } from '../site/settings.js';

/** @typedef {import('../previews/saved.js').Saved} Saved */

/** @type {Record<string, string>} */
const shortcuts = { n: 'lesson on', b: 'lesson back' };

/**
 * Reports whether the page will open something other than what it was prerendered with.
 * @param {import('./screen.js').Screen} screen
 */
export function opensAnotherRun({ root, part, isSitePage }) {
  const lesson = part('app').dataset.prerendered;
  if (lesson && location.hash.startsWith('#walkthrough=')) return true;
  if (lesson) return /^[1-9]/.test(recall('lesson.' + lesson)) || /^#(v=|own=|lesson\/)/.test(location.hash);
  if (root.dataset.run || 'address' in root.dataset && /^#(\w+=|lesson\/)/.test(location.hash)) return true;
  if (!isSitePage) return false;
  try {
    return Boolean(history.state?.etcdscope || sessionStorage.getItem('etcdscope.own'));
  } catch {
    return false;
  }
}

export class Previews {
  /** @type {Saved | undefined} */
  #saved;
  #state = 0;
  /** @type {string[]} the presses that have not been answered */
  #waiting = [];
  #handedOver = false;
  #ended = new AbortController();
  #screen;

  /** @param {import('./screen.js').Screen} screen */
  constructor(screen) {
    this.#screen = screen;
    const { root, part } = screen;
    part('tools').closest('[inert]')?.removeAttribute('inert');
    part('app').dataset.early = '';

    const options = { capture: true, signal: this.#ended.signal };
    root.addEventListener('click', event => this.#clicked(event), options);
    root.addEventListener('keydown', event => this.#pressed(event), options);
    onLanguage(() => this.#load(), options.signal);
    this.#load();
  }

  async #load() {
    const wanted = language();
    const saved = await fetchSaved(pageURL(`${currentPage()}${wanted}.previews.json`)).catch(() => undefined);
    if (saved?.version !== 1 || wanted !== language() || this.#handedOver) return;

    const needsDrawing = this.#saved || wanted !== 'en';
    this.#saved = saved;
    if (needsDrawing) this.#show(this.#state);
    for (const action of this.#waiting.splice(0)) this.#answer(action);
  }

  /** @param {MouseEvent} event */
  #clicked(event) {
    const target = /** @type {Element} */ (event.target);
    const takesStep = target.closest('.first') && this.#screen.root.querySelector('.your-turn');
    const button = takesStep ? this.#button('lesson on') : target.closest('[data-a]');
    if (!button) return;
    event.stopPropagation();
    if (button.matches('[aria-disabled=true]') && this.#waiting.length === 0) return;
    this.#answer(button.getAttribute('data-a') ?? '');
  }

  /** @param {KeyboardEvent} event */
  #pressed({ key, target, ctrlKey, metaKey, altKey }) {
    if (ctrlKey || metaKey || altKey || /** @type {Element} */ (target).closest('dialog')) return;
    if (key.length === 1 && recall('letters') === 'off') return;
    this.#button(/^\d$/.test(key) ? 'lesson choose ' + key : shortcuts[key])?.click();
  }

  /**
   * @param {string | undefined} action
   * @returns {HTMLElement | null}
   */
  #button(action) {
    if (!action) return null;
    return this.#screen.root.querySelector(`[data-a="${CSS.escape(action)}"]`);
  }

  /** @param {string} action */
  #next(action) {
    if (this.#handedOver || this.#waiting.length > 0) return undefined;
    return this.#saved?.states[this.#state].next[action];
  }

  /** @param {string} action */
  #answer(action) {
    const next = this.#next(action);
    if (next !== undefined) return this.#show(next);

    // An impatient second press counts once.
    this.#waiting = [...this.#waiting.filter(other => other !== action), action];
    this.#button(action)?.setAttribute('aria-busy', 'true');
    this.#screen.part('waiting').textContent = this.#saved?.loading ?? '';
  }

  /** @param {number} number */
  #show(number) {
    const { part } = this.#screen;
    const saved = /** @type {Saved} */ (this.#saved);
    const state = saved.states[number];
    const focused = /** @type {HTMLElement} */ (document.activeElement);
    this.#state = number;

    for (const contents of joinPieces(saved, number)?.children ?? []) {
      part(contents.getAttribute('data-part') ?? '').replaceChildren(...contents.childNodes);
    }
    part('drawer').querySelector('.lesson-controls')?.setAttribute('inert', '');
    if (state.step) part('app').dataset.lesson = state.step;
    if (!focused.isConnected) (this.#button(focused.dataset.a) ?? part('stage')).focus();

    // The engine takes over from this, as it does after a reload.
    if (state.progress) remember('lesson.' + part('app').dataset.prerendered, state.progress);
  }

  /**
   * Stops changing the page. Call it just before Go takes over.
   * @param {import('./host.js').Host} host
   */
  async handOver(host) {
    const { part } = this.#screen;
    const state = this.#saved?.states[this.#state];
    this.#handedOver = true;
    host.earlyProgress = state?.progress; // Storage may be blocked.

    await host.whenReady;
    this.#ended.abort();
    delete part('app').dataset.early;
    for (const action of this.#waiting) this.#button(action)?.click();
  }
}
