// A runnable page whose reader has pressed a button. web/internal/present/runnable runs and draws it in the worker.
// This side passes on actions, one at a time, and shows the replies.
import { Paint } from '../paint.js';
import { fetchText, pageURL } from '../site/files.js';
import { fieldsOf, listen } from './input.js';
import { Panel } from './panel.js';
import { describePage } from './sources.js';

/** @typedef {import('./page.js').Block} Block */
/** @typedef {import('./input.js').Action} Action */
/** @typedef {typeof import('../figure/figure.js')} Engine */

/**
 * A runnable.Frame.
 * @typedef {object} Frame
 * @property {Record<string, number>} roots
 * @property {string} patch
 * @property {Record<string, {state: string, label: string}>} buttons
 * @property {string} announcement
 * @property {boolean} busy
 * @property {boolean} ticking
 */

/** The panel's number among the blocks, as in tutorial.Terminal. */
const terminal = -1;

/** The time between two pictures while nothing much happens, in ms. */
const restingInterval = 250;

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
let count = 0;

/** A mistake of the page's author, or an action that was refused. The engine is still running. */
class PageError extends Error {
  name = 'PageError';
}

export class Session {
  #id = ++count;
  #painter = Paint();
  #sheet = new CSSStyleSheet();
  #language = 'en';
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  /** @type {Pick<Frame, 'busy' | 'ticking'>} */
  #latest = { busy: false, ticking: false };
  #looping = false;
  #closed = false;
  #listeners = new AbortController();
  /** @type {Block | undefined} the one that the reader has used last */
  #current;
  /** @type {HTMLElement | undefined} where the reader has acted, until the outcome has been shown */
  #actedIn;

  /**
   * @param {Engine} engine
   * @param {Block[]} blocks more may be added to the list
   * @param {(name: string) => string} setting
   * @param {() => void} end is called if the engine dies
   */
  static async open(engine, blocks, setting, end) {
    const session = new Session(engine, blocks, setting, end);
    const language = blocks[0].pre.closest('[lang]')?.getAttribute('lang') ?? 'en';
    const [css] = await Promise.all([fetchText('runnable.css'), engine.fontsLoaded]);
    session.#sheet.replaceSync(css);
    session.#language = await engine.loadLanguage(language) ?? 'en';
    await session.#call('openPage', describePage(blocks, setting));
    return session;
  }

  /**
   * @param {Engine} engine
   * @param {Block[]} blocks
   * @param {(name: string) => string} setting
   * @param {() => void} end
   */
  constructor(engine, blocks, setting, end) {
    this.engine = engine;
    this.blocks = blocks;
    this.setting = setting;
    this.end = end;
    this.panel = new Panel(this.#sheet, blocks, () => this.#act(terminal));

    const { signal } = this.#listeners;
    listen(this.panel.content, action => this.#act(terminal, action), signal);
    this.panel.content.addEventListener('keydown', event => {
      if (event.key === 'Escape' && !event.defaultPrevented) this.#current?.slot?.run.focus();
    }, { signal });
    document.addEventListener('visibilitychange', () => this.#keepTicking(), { signal });
  }

  /** Tells the worker about blocks that have appeared. */
  update() {
    this.#inTurn(() => this.#call('openPage', describePage(this.blocks, this.setting)));
  }

  close() {
    this.#closed = true;
    this.#listeners.abort();
    this.panel.remove();
    for (const { slot } of this.blocks) {
      slot?.output.querySelector('.er-block')?.remove();
      slot?.followForm();
      slot?.show('ready');
    }
    this.#queue.then(() => this.#call('closePage', {})).catch(() => {}); // The engine may be gone.
  }

  /** @param {boolean} dark */
  setTheme(dark) { this.panel.content.dataset.figureScheme = dark ? 'dark' : 'light'; }

  /**
   * Handles the buttons on a block's edge.
   * @param {Block} block
   * @param {'run' | 'edit'} name
   */
  press(block, name) {
    const number = this.blocks.indexOf(block);
    this.panel.content.dataset.figureScheme = block.slot?.output.dataset.figureScheme;
    const stops = name === 'run' && block.slot?.run.dataset.state === 'busy';
    this.#act(number, { name: stops ? 'cancel' : name });
  }

  /**
   * @param {number} number of a block
   * @param {Action} [action] without one, the panel is only drawn again
   */
  #act(number, action) {
    if (action?.name === 'toggle') return this.#toggle();
    if (action?.name === 'terminal') return this.panel.focusTerminal();
    if (action?.name === 'view' && !this.panel.isOpen) this.#toggle();

    const block = this.blocks[number];
    this.#current = block ?? this.#current;
    if (action) this.#actedIn = block?.slot?.output ?? this.panel.content;
    block?.slot?.clearFailure();
    const earlier = block ? this.#blocksAbove(block).join(' ') : '';
    this.#inTurn(() => this.#tick({ ...action && fieldsOf(action), block: number, earlier }));
  }

  #toggle() {
    this.panel.toggle();
    if (this.#current?.slot) this.panel.reveal(this.#current.slot.output);
  }

  /**
   * Returns the numbers of the blocks that the reader has scrolled past, without those in closed tabs.
   * @param {Block} block
   */
  #blocksAbove(block) {
    /** @type {(a: Block, b: Block) => boolean} */
    const precedes = (a, b) => Boolean(a.pre.compareDocumentPosition(b.pre) & Node.DOCUMENT_POSITION_FOLLOWING);
    const isShown = (/** @type {Block} */ other) =>
      other.slot?.host.isConnected && other.frame.getClientRects().length > 0 &&
      getComputedStyle(other.frame).visibility === 'visible' && !other.frame.closest('details:not([open])');
    return this.blocks.filter(other => isShown(other) && precedes(other, block))
      .sort((a, b) => precedes(a, b) ? -1 : 1)
      .map(other => this.blocks.indexOf(other));
  }

  /** @param {() => Promise<unknown>} work */
  #inTurn(work) {
    this.#queue = this.#queue.then(() => this.#closed || work()).catch(error => this.#fail(error));
    return this.#queue;
  }

  /** @param {Error} error */
  #fail(error) {
    this.#latest = { busy: false, ticking: false };
    if (this.#closed) return;
    const isFatal = !(error instanceof PageError);
    const text = isFatal ? `The simulator has stopped: ${error.message}\nRun starts it again.` : error.message;
    this.#current?.slot?.fail(text);
    if (isFatal) this.end();
  }

  /**
   * @param {string} name of a call in web/figure/runnable_calls.go
   * @param {Record<string, unknown>} fields
   */
  async #call(name, fields) {
    const entries = Object.entries({ ...fields, language: this.#language });
    const input = Object.fromEntries(entries.map(([field, value]) => [field, String(value)]));
    const reply = await this.engine.send(this.#id, { call: name, input });
    if (reply.error) throw reply.fatal ? new Error(reply.error) : new PageError(reply.error);
    return reply.value;
  }

  /** @param {Record<string, unknown>} fields */
  async #tick(fields) {
    const { width, isOpen } = this.panel;
    const still = !isOpen || document.hidden || reducedMotion.matches;
    /** @type {Frame} */
    const frame = await this.#call('tickPage', { ...fields, width, open: isOpen, still, home: pageURL('') });
    if (this.#closed) return;
    this.#latest = frame;
    this.#show(frame);
    this.#keepTicking();
  }

  async #keepTicking() {
    if (this.#looping) return;
    this.#looping = true;
    let before = performance.now();
    while (!this.#closed && (this.#latest.busy || this.#latest.ticking && !document.hidden)) {
      await this.#pause();
      const elapsed = Math.round(performance.now() - before);
      before += elapsed;
      await this.#inTurn(() => this.#tick({ elapsed }));
    }
    this.#looping = false;
  }

  /** Waits until the next picture is due. */
  async #pause() {
    const slices = 5;
    for (let i = 0; i < slices && !this.#latest.busy; i++) {
      await new Promise(resolve => setTimeout(resolve, restingInterval / slices));
    }
    await this.engine.nextFrame();
  }

  /** @param {Frame} frame */
  #show(frame) {
    for (const [number, id] of Object.entries(frame.roots)) this.#painter.root(id, this.#adopt(Number(number)));
    const buttons = Object.entries(frame.buttons);
    if (buttons.length === 0) this.#painter.all(frame.patch);
    else {
      this.#keepingPlace(() => {
        this.#painter.all(frame.patch);
        this.blocks.forEach(block => block.slot?.followForm());
      });
    }

    for (const [number, { state, label }] of buttons) this.#showButton(this.blocks[Number(number)], state, label);
    if (!this.panel.isAttached && this.panel.content.firstChild) this.#keepingPlace(() => this.panel.attach());
    if (frame.announcement) {
      this.panel.announce(frame.announcement);
      this.#reveal();
    }
  }

  /**
   * Most commands take a moment, and their button should not flash Stop.
   * @param {Block} block
   * @param {string} state
   * @param {string} label
   */
  #showButton({ slot }, state, label) {
    if (!slot) return;
    slot.host.dataset.state = state;
    if (state !== 'busy') slot.show(state, label);
    else setTimeout(() => slot.host.dataset.state === 'busy' && slot.show(state, label), 400);
  }

  /**
   * Prepares a block, or the panel, for being painted, and returns its element.
   * @param {number} number
   */
  #adopt(number) {
    const slot = this.blocks[number]?.slot;
    if (!slot) return this.panel.content;
    slot.root.adoptedStyleSheets = [slot.root.adoptedStyleSheets[0], this.#sheet];
    listen(slot.output, action => this.#act(number, action), this.#listeners.signal);
    return slot.output;
  }

  /**
   * Changes the page without moving the block that the reader is at, and without losing the keyboard's focus.
   * @param {() => void} change
   */
  #keepingPlace(change) {
    const place = this.#actedIn;
    const root = /** @type {ShadowRoot | undefined} */ (place?.getRootNode());
    const focused = root?.activeElement;
    const oldForm = place?.querySelector('.er-form');
    this.panel.holdStill(this.#current?.frame, change);

    const form = place?.querySelector('.er-form');
    if (form && form !== oldForm) {
      const control = /** @type {HTMLElement} */ (form.querySelector('input, select, textarea, button'));
      control.focus({ preventScroll: true });
      this.#reveal();
    } else if (focused && !focused.isConnected) {
      if (place === this.panel.content) this.panel.focusTerminal();
      else this.#current?.slot?.run.focus({ preventScroll: true });
    }
  }

  /** Scrolls just enough to show the beginning of what has appeared under a block. */
  #reveal() {
    if (this.#actedIn && this.#actedIn !== this.panel.content) this.panel.reveal(this.#actedIn);
  }
}
