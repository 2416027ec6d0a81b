// The walkthrough that is open. Its script is the only state that is saved; the rest of the page shows its outline.
//
// Changes go through one queue, because the worker makes them. Listeners hear of them only when the queue is empty, so
// a field never gets back an older text than the one that has been typed into it.
import { t } from '../tools/language.js';
import { applyEdit, outlineOf } from './engine.js';
import { notify, report } from './notice.js';
import { migrateDraft, onOtherTab, readDraft, saveDraft, savedScript } from './store.js';
import { Suggestions } from './suggestions.js';
import { Versions } from './undo.js';

/** @typedef {import('./engine.js').Edit} Edit */

/** These edits come with every keystroke. */
const typedVerbs = ['title', 'rename', 'say', 'note', 'question', 'cases'];

class Draft {
  id = '';
  script = '';
  step = 0;
  /** @type {import('./engine.js').Outline} */
  outline = { title: '', steps: [], trials: [], done: false };
  versions = new Versions();
  /** @type {'unchanged' | 'saved' | 'failed'} */
  storage = 'unchanged';

  /** @type {Map<string, number>} the sliders that the author has moved in the preview */
  #positions = new Map();
  /** @type {string | undefined} */
  #lastSaved;
  #suggestions = new Suggestions();
  /** @type {Promise<unknown>} */
  #queue = Promise.resolve();
  #waiting = 0;
  /** @type {Promise<unknown> | undefined} */
  #urgent;
  /** @type {Promise<void> | undefined} */
  #running;
  /** @type {(() => void)[]} */
  #listeners = [];

  constructor() {
    addEventListener('pagehide', () => this.versions.park(this.id + this.script));
    onOtherTab(id => this.#followOtherTab(id));
  }

  /** @param {() => void} listener */
  onChange(listener) { this.#listeners.push(listener); }

  get choices() { return [...this.#positions].map(pair => pair.join('=')).join(' '); }

  /**
   * @param {string} id of a draft that exists
   * @param {number} step
   */
  open(id, step) {
    return this.#inTurn(async () => {
      await migrateDraft(id);
      if (this.id) this.versions.park(this.id + this.script);
      const stored = readDraft(id);
      this.id = id;
      this.step = step;
      this.script = stored?.script ?? '';
      this.versions = Versions.resume(id + this.script);
      this.#lastSaved = savedScript(id) === this.script ? this.script : undefined;
      this.storage = stored?.saved ? this.#storageState() : 'unchanged';
      this.#positions.clear();
      this.#suggestions = new Suggestions();
    });
  }

  /** Tells the listeners again, for a page that has changed around the draft. */
  refresh() { return this.#inTurn(() => {}).catch(report); }

  /** @param {number} step */
  select(step) { return this.#inTurn(() => { this.step = step; }).catch(report); }

  /**
   * @param {string} name
   * @param {number} position
   */
  choose(name, position) { return this.#inTurn(() => this.#positions.set(name, position)).catch(report); }

  /** Puts the sliders back where readers will find them. */
  resetChoices() { return this.#inTurn(() => this.#positions.clear()).catch(report); }

  /**
   * Changes the selected step, unless the edit names another. It rejects if the edit cannot be made.
   * @param {Edit} edit
   */
  edit(edit) {
    return this.#inTurn(async () => {
      const isTyped = typedVerbs.includes(edit.verb) && edit.text !== '';
      const edited = await applyEdit(this.script, { step: this.step, ...edit });
      this.#change(edited.script, isTyped ? `${edit.verb} ${this.step}` : '');
      this.step = edited.step;
      this.#suggestions.edited(edit.verb, this.step);
      if (!isTyped) this.#positions.clear();
    });
  }

  /**
   * Replaces the whole text. It is saved even if the worker cannot read it.
   * @param {string} script
   * @param {string} field see Versions.record
   */
  write(script, field) {
    return this.#inTurn(() => {
      this.#change(script, field);
      this.#suggestions.withdraw();
      this.#positions.clear();
    }).catch(report);
  }

  /** @param {'earlier' | 'later'} direction */
  travel(direction) {
    return this.#inTurn(() => {
      const version = this.versions.travel(direction, { script: this.script, step: this.step });
      if (!version) return;
      Object.assign(this, version);
      this.#suggestions.withdraw();
      this.#save();
    }).catch(report);
  }

  /**
   * Keeps the worker free of the other steps until some work is done.
   * @template T
   * @param {Promise<T>} work
   */
  prioritize(work) {
    this.#urgent = work.catch(() => {}); // The caller has the error.
    return work;
  }

  /** Resolves when every change has been made. */
  async caughtUp() {
    while (this.#waiting) await this.#queue;
  }

  /** Resolves when all steps have run, too. */
  async settled() {
    while (this.#waiting || this.#running) await Promise.all([this.#queue, this.#running]);
  }

  /**
   * @param {string} script
   * @param {string} field
   */
  #change(script, field) {
    if (script === this.script) return;
    this.versions.record({ script: this.script, step: this.step }, field);
    this.script = script;
    this.#save();
  }

  #save() {
    const id = saveDraft(this.id, this.#lastSaved, { script: this.script, title: this.outline.title });
    if (id !== this.id) notify(t('Another tab has changed this draft, so yours is saved as a copy.'));
    this.id = id;
    this.storage = this.#storageState();
    if (this.storage === 'saved') this.#lastSaved = this.script;
  }

  #storageState() { return savedScript(this.id) === this.script ? 'saved' : 'failed'; }

  /** @param {string} id */
  #followOtherTab(id) {
    if (id !== this.id || this.storage !== 'saved') return;
    this.#inTurn(() => {
      const script = savedScript(this.id);
      if (script === undefined) this.storage = 'unchanged'; // It has been deleted. The next change saves it again.
      if (script === undefined || script === this.script) return;
      this.script = script;
      this.#lastSaved = script;
      this.versions = new Versions(); // Undo would throw away the other tab's work.
      this.#suggestions.withdraw();
    }).catch(report);
  }

  /**
   * @param {() => unknown} change
   * @param {boolean} [run] whether to run some more of the steps afterward
   */
  #inTurn(change, run = false) {
    this.#waiting++;
    const done = this.#queue.then(change).finally(() => this.#finishTurn(run));
    this.#queue = done.catch(() => {}); // The caller has the error.
    return done;
  }

  /** @param {boolean} run */
  async #finishTurn(run) {
    try {
      if (this.#waiting === 1) this.outline = await outlineOf(this.script, this.choices, run);
    } finally {
      this.#waiting--;
    }
    if (this.#waiting) return;

    this.step = Math.min(Math.max(this.step, 0), this.outline.steps.length - 1);
    const stored = readDraft(this.id);
    if (this.storage === 'saved' && stored?.script === this.script && stored.title !== this.outline.title) this.#save();
    for (const listener of this.#listeners) listener();
    this.#running ??= this.#runSteps().catch(report).finally(() => { this.#running = undefined; });
  }

  /** Runs all steps a slice at a time, to find their mistakes, values and suggestions. */
  async #runSteps() {
    while (!this.outline.done || this.#waiting) {
      await this.#urgent;
      await this.caughtUp();
      await this.#inTurn(() => {}, true);
      if (!this.outline.done || this.#waiting || this.choices) continue;

      const edits = this.#suggestions.editsFor(this.outline);
      if (edits.length) await this.#inTurn(() => this.#adopt(edits));
    }
  }

  /**
   * Suggestions are undone together with the edit that caused them.
   * @param {Edit[]} edits
   */
  async #adopt(edits) {
    for (const edit of edits) this.script = (await applyEdit(this.script, edit)).script;
    this.#save();
  }
}

export const draft = new Draft();

/**
 * Makes an edit, and tells the author if that fails.
 * @param {Edit} change
 */
export const edit = change => draft.edit(change).catch(report);
