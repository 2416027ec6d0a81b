// Shows the scenes of an experiment one after another, each for as long as it takes to read.
import { morph } from './morph.js';

// A scene lasts long enough to look at the picture and then read the caption. All times are in ms.
const timeToLook = 900;
const timePerCharacter = 45;
/** How long a message takes to reach its receiver at the end of a scene. network.css has the same. */
const timeToArrive = 400;
/** How long the end of an interrupted experiment is shown. */
const timeToGlance = 1200;

export class Projector {
  /** @type {string[]} */
  #scenes = [];
  #at = 0;
  #timer = 0;
  /** The last scene has been shown, even if a replay has gone back since. */
  #hasEnded = true;
  #element;
  #onRead;

  /**
   * @param {HTMLElement} element
   * @param {() => void} onRead is called when there has been time to read the last scene
   */
  constructor(element, onRead) {
    this.#element = element;
    this.#onRead = onRead;
  }

  /** @param {string[]} scenes */
  start(scenes) {
    this.#scenes = scenes;
    this.#at = 0;
    this.#hasEnded = false;
    this.play();
  }

  /**
   * Shows scenes that the visitor has seen before: at the same step if there is one, and otherwise at their end.
   * @param {string[]} scenes
   */
  restore(scenes) {
    if (scenes.length !== this.#scenes.length) this.#at = scenes.length - 1;
    this.#scenes = scenes;
    this.#show();
  }

  get isAtFirstScene() {
    return this.#at === 0;
  }

  play() {
    this.#element.toggleAttribute('data-playing', true);
    this.#show();
  }

  pause() {
    this.#element.toggleAttribute('data-playing', false);
    this.#show();
  }

  /** Goes back to the first scene, and leaves the pace to the visitor. */
  replay() {
    this.#at = 0;
    this.pause();
  }

  /** @param {1 | -1} by */
  step(by) {
    this.#at = Math.min(Math.max(this.#at + by, 0), this.#scenes.length - 1);
    if (by < 0) this.pause();
    else this.#show();
  }

  /**
   * Briefly shows the end of an experiment that the visitor is interrupting. Whatever comes next begins there, and
   * would otherwise seem to begin here: a write that no disk has yet would seem to survive its leader's crash.
   */
  async finish() {
    if (this.#hasEnded) return;
    const pressed = [...this.#element.querySelectorAll('[aria-busy]')];
    this.#at = this.#scenes.length - 1;
    this.#show();
    pressed.forEach(button => button.setAttribute('aria-busy', 'true'));
    this.#element.toggleAttribute('data-finishing', true);
    await new Promise(resolve => window.setTimeout(resolve, timeToGlance));
    this.#element.removeAttribute('data-finishing');
  }

  stop() {
    clearTimeout(this.#timer);
  }

  #show() {
    const element = this.#element;
    this.stop();
    if (this.#scenes.length === 0) return;
    element.removeAttribute('data-arriving');
    morph(element, this.#scenes[this.#at]);

    const caption = element.querySelector('.fs-caption')?.textContent ?? '';
    const time = timeToLook + timePerCharacter * caption.length;
    if (this.#at === this.#scenes.length - 1) {
      this.#hasEnded = true;
      this.#timer = window.setTimeout(this.#onRead, time);
    } else if (element.hasAttribute('data-playing')) {
      this.#timer = window.setTimeout(() => this.#moveOn(), time - timeToArrive);
    }
  }

  #moveOn() {
    if (document.hidden) return this.#show(); // The visitor is in another tab, and would miss the rest.
    this.#element.toggleAttribute('data-arriving', true);
    this.#timer = window.setTimeout(() => this.step(1), timeToArrive);
  }
}
