// Runs the first screen of the home page, until the visitor leaves it for the simulator. web/internal/ui/firstscreen
// renders its scenes. Nothing here runs between presses, so a page that is left open uses no CPU time.
import { loadEngine } from '../simulator/engine.js';
import { language, onLanguage, recall, remember } from '../site/settings.js';
import { keepOffline, savesData } from '../site/update.js';
import { beginning, storedEntry, keepEntry, leaveEntry, preferSimulator, showSimulator } from './entry.js';
import { Episodes, Refusal } from './episodes.js';
import { Projector } from './projector.js';
import { listenForStrokes } from './stroke.js';

/** @typedef {import('../simulator/screen.js').Screen} Screen */

/** The press that opens the simulator. It waits its turn like any other. */
const allControls = 'controls';

export class FirstScreen {
  /** The visitor has asked for the simulator for the first time. */
  offersTour = false;
  /** @type {File | undefined} a file that was dropped here, for the simulator to open */
  droppedFile;

  #screen;
  #element;
  #projector;
  #episodes;
  #entry = storedEntry() ?? beginning;
  /** the link to the end of the experiment that is shown */
  #link = '';
  /** @type {string[]} the presses that were made while an earlier one was waiting */
  #queue = [];
  #isWaiting = false;
  /** @type {Promise<void>} resolves once the entry's scenes have been shown */
  #restored;
  #ended = new AbortController();

  /**
   * @param {Screen} screen
   * @param {HTMLElement} element
   */
  constructor(screen, element) {
    this.#screen = screen;
    this.#element = element;
    this.#projector = new Projector(element, () => this.#pressNext());
    this.#episodes = new Episodes(screen, language());
    /** @type {Promise<unknown>} resolves when the simulator is to take over */
    this.whenLeft = new Promise(resolve => this.#ended.signal.addEventListener('abort', resolve));

    const early = [...element.querySelectorAll('[aria-busy]')];
    keepEntry(this.#entry);
    this.#restored = this.#restore();
    this.#listen();
    early.forEach(button => this.#use(button));

    // The saved experiments come first, because they share the connection with the engine.
    if (!savesData()) this.#episodes.saved.then(() => this.#prepareEngine());
  }

  #listen() {
    const { signal } = this.#ended;
    this.#element.toggleAttribute('data-live', true);
    this.#element.addEventListener('click', event => {
      const button = /** @type {Element} */ (event.target).closest('button');
      // A double click would crash another leader before the visitor has seen anything.
      const isDoubleClick = event.detail > 1 && this.#projector.isAtFirstScene && button?.hasAttribute('data-press');
      if (button && !isDoubleClick && !button.matches('[aria-disabled=true]')) this.#use(button);
    });
    addEventListener('keydown', event => this.#stepByKey(event), { signal });
    listenForStrokes(this.#element, member => this.#press('split ' + member));
    addEventListener('dragover', event => event.preventDefault(), { signal });
    addEventListener('drop', event => this.#takeFile(event), { signal });

    onLanguage(code => {
      this.#episodes = new Episodes(this.#screen, code);
      this.#restored = this.#restore();
    }, signal);
    addEventListener('popstate', () => storedEntry() ? location.reload() : this.#end(), { signal });
  }

  /** @param {DragEvent} event */
  #takeFile(event) {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    this.droppedFile = file;
    this.leave().catch(error => this.#fail(error));
  }

  /** A failure is reported only if a press turns out to need the engine. */
  #prepareEngine() {
    loadEngine(this.#screen).then(keepOffline, () => {});
  }

  /** Shows the entry's experiment again, after a reload or in another language. */
  async #restore() {
    const entry = this.#entry;
    const episodes = this.#episodes;
    const isPrerendered = !entry.from && !this.#link && language() === 'en';
    this.#element.toggleAttribute('data-restoring', Boolean(entry.from && !this.#link));
    try {
      const { link, scenes } = await episodes.get(entry);
      if (entry !== this.#entry || episodes !== this.#episodes) return;
      this.#link = link;
      if (!isPrerendered) this.#projector.restore(scenes);
      this.#element.removeAttribute('data-restoring');
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @param {unknown} error */
  #fail(error) {
    if (!(error instanceof Refusal)) return this.#screen.failToLoad(error);
    this.#screen.part('fatal-fresh').hidden = false;
    this.#screen.fail(t => [t('The simulator stopped: %s.', error.message)]);
  }

  /** @param {Element} button */
  #use(button) {
    const projector = this.#projector;
    /** @type {Record<string, () => void>} */
    const playback = { back: () => projector.step(-1), next: () => projector.step(1), pause: () => projector.pause(),
      play: () => projector.play(), replay: () => projector.replay() };
    const command = button.getAttribute('data-do') ?? '';
    if (!playback[command]) {
      button.setAttribute('aria-busy', 'true');
      this.#press(button.getAttribute('data-press') ?? command);
      return;
    }

    playback[command]();
    if (!button.getClientRects().length) this.#focusPlayback(command);
  }

  /** @param {KeyboardEvent} event */
  #stepByKey({ key, target, altKey, metaKey }) {
    const isOurs = target === document.body || this.#element.contains(/** @type {Node} */ (target));
    if (!isOurs || altKey || metaKey || !this.#entry.from) return;
    if (key === 'ArrowRight') this.#projector.step(1);
    if (key === 'ArrowLeft') this.#projector.step(-1);
  }

  /** @param {string} used the playback button that has just made way for others */
  #focusPlayback(used) {
    const successor = { pause: 'play', play: 'pause', replay: 'next' }[used] ?? 'replay';
    /** @type {HTMLElement | null} */ (this.#element.querySelector(`[data-do=${successor}]`))?.focus();
  }

  /** @param {string} press */
  async #press(press) {
    if (this.#isWaiting) {
      if (!this.#queue.includes(press)) this.#queue.push(press);
      return;
    }

    this.#setWaiting(true);
    this.#queue.unshift(press); // An impatient second press counts once.
    try {
      await this.#restored;
      await this.#projector.finish();
      if (press === allControls) await this.#openControls();
      else await this.#play({ from: this.#link, press });
    } catch (error) {
      this.#fail(error);
    }
    this.#queue.shift();
    this.#setWaiting(false);
  }

  #pressNext() {
    const press = this.#isWaiting ? undefined : this.#queue.shift();
    if (press) this.#press(press);
  }

  /** @param {boolean} waiting */
  #setWaiting(waiting) {
    const screen = this.#screen;
    this.#isWaiting = waiting;
    this.#element.toggleAttribute('data-waiting', waiting);
    const notice = screen.translate('This will run once the simulator has loaded.');
    screen.part('waiting').textContent = waiting ? notice : '';
  }

  /** @param {import('./entry.js').Entry} entry */
  async #play(entry) {
    const episodes = this.#episodes;
    const { link, scenes } = await episodes.get(entry);
    if (this.#ended.signal.aborted) return;

    const hadFocus = this.#element.contains(document.activeElement);
    this.#entry = entry;
    this.#link = link;
    keepEntry(entry);
    this.#projector.start(scenes);
    if (hadFocus && !this.#element.contains(document.activeElement)) {
      /** @type {HTMLElement | null} */ (this.#element.querySelector('.fs-buttons button'))?.focus();
    }
    if (episodes !== this.#episodes) this.#restored = this.#restore(); // The language has changed in the meantime.
  }

  async #openControls() {
    await this.leave();
    preferSimulator();
  }

  /** Opens the simulator on this run, in a history entry of its own, once the engine has loaded. */
  async leave() {
    if (this.#ended.signal.aborted) return;
    this.#setWaiting(true);
    await Promise.all([this.#restored, loadEngine(this.#screen)]);
    if (this.#ended.signal.aborted) return;

    this.offersTour = this.#queue[0] === allControls && !recall('tour');
    if (this.offersTour) remember('tour', 'offered');
    leaveEntry(this.#entry, this.#link);
    this.#end();
  }

  #end() {
    this.#projector.stop();
    this.#setWaiting(false);
    showSimulator();
    this.#ended.abort();
  }
}
