// The element after a block, which holds its Run button and later its output. Until then it takes up no room.
import { element } from '../site/elements.js';

const css = `
:host { all: initial !important; display: block !important; margin-top: var(--shift, 0) !important;
  grid-column: 1 / -1 !important; min-width: 0 !important; direction: ltr }
:host([hidden]) { display: none !important }
.bar { position: relative; top: calc(-1 * var(--gap)); left: var(--left); width: var(--width); z-index: 3 }
.buttons { position: absolute; top: -10px; right: 10px; display: flex; gap: 6px }
.buttons button { position: relative; display: flex; gap: 6px; align-items: center; height: 26px; margin: 0;
  padding: 0 10px; border: 1px solid #8a94a3; border-radius: 7px; background: #fff; color: #14181f;
  font: 500 13px system-ui, sans-serif; white-space: nowrap; cursor: pointer }
.dark .buttons button { border-color: #66717f; background: #1d242d; color: #e8edf4 }
.buttons .edit { padding: 0 6px }
.bar .buttons .run[data-state=ready] { border-color: transparent; background: var(--etcd-accent, #0b66b8);
  color: var(--etcd-on-accent, #fff) }
.buttons button:hover { filter: brightness(.93) }
.buttons button:focus-visible { outline: 2px solid #0b66b8; outline-offset: 1px; box-shadow: 0 0 0 5px #fff }
.buttons svg { width: 13px; height: 13px; fill: currentColor }
.run:not([data-state=ready]) svg { display: none }
.asking .buttons { visibility: hidden }
.run[data-state=loading] { cursor: progress }
.output { position: relative; top: calc(4px - var(--gap)); left: var(--left); width: var(--width) }
.output:not(:empty) { padding-bottom: max(16px - var(--gap), 0px) }
.failure { margin: 0; padding: 16px 14px 12px; border: 1px solid #c0341d; border-radius: 8px; background: #fdebe7;
  color: #14181f; font: 14px/1.5 system-ui, sans-serif; white-space: pre-line; overflow-wrap: anywhere }
@media (pointer: coarse) { .buttons button::before { content: ""; position: absolute; inset: -9px -3px } }
@media print { :host { display: none !important } }`;

/** @type {CSSStyleSheet | undefined} */
let sheet;

function ownSheet() {
  if (!sheet) {
    sheet = new CSSStyleSheet();
    sheet.replaceSync(css);
  }
  return sheet;
}

const icons = {
  run: 'M2 1l11 6-11 6z',
  edit: 'M0 14l1-4 7-7 3 3-7 7zM9 2l2-2 3 3-2 2z',
};

/** @param {keyof typeof icons} name */
function button(name) {
  const namespace = 'http://www.w3.org/2000/svg';
  const svg = document.createElementNS(namespace, 'svg');
  svg.setAttribute('viewBox', '0 0 14 14');
  svg.setAttribute('aria-hidden', 'true');
  svg.appendChild(document.createElementNS(namespace, 'path')).setAttribute('d', icons[name]);
  return element('button', { className: name }, svg);
}

/**
 * Returns the distance from an element's bottom to whatever follows it.
 * @param {Element} frame
 * @param {Element | null} next
 */
function distanceBelow(frame, next) {
  const following = next?.getClientRects()[0]?.top ?? frame.parentElement?.getBoundingClientRect().bottom ?? 0;
  return following - frame.getBoundingClientRect().bottom;
}

/** @type {WeakMap<Element, Slot>} by their frames */
const slots = new WeakMap();
const sizes = new ResizeObserver(list => Slot.align(list.flatMap(entry => slots.get(entry.target) ?? [])));

export class Slot {
  host = document.createElement('etcd-run');
  root = this.host.attachShadow({ mode: 'open' });
  run = button('run');
  edit = button('edit');
  output = element('div', { className: 'output' });
  #bar = element('div', { className: 'bar' }, element('div', { className: 'buttons' }, this.edit, this.run));
  #label = this.run.appendChild(document.createTextNode(''));
  frame = this.host;
  /** @type {(() => void) | undefined} */
  #restoreFrame;

  /**
   * @param {string} text the block's, which tells a screen reader's user one button from another
   * @param {string[]} labels of Run and of Edit
   */
  constructor(text, [run, edit]) {
    this.root.append(this.#bar, this.output);
    this.readyLabel = run;
    this.subject = text.trim().replace(/^\$ /, '').split('\n')[0].slice(0, 60);
    this.edit.title = edit;
    this.edit.setAttribute('aria-label', `${edit}: ${this.subject}`);
    this.show('ready');
  }

  /**
   * @param {string} state "ready", "loading", "busy" or "done"
   * @param {string} [label]
   */
  show(state, label) {
    this.run.dataset.state = state;
    this.#label.data = label || this.readyLabel;
    this.run.setAttribute('aria-label', `${this.#label.data}: ${this.subject}`);
  }

  /** A form has buttons of its own. Safari does not notice when :has() stops matching here, so this sets a class. */
  followForm() { this.#bar.classList.toggle('asking', Boolean(this.output.querySelector('form'))); }

  /** @param {boolean} dark */
  setTheme(dark) {
    this.#bar.classList.toggle('dark', dark);
    this.output.dataset.figureScheme = dark ? 'dark' : 'light';
  }

  /** @param {string} text */
  fail(text) {
    const note = element('p', { className: 'failure', role: 'alert' }, text);
    this.clearFailure();
    this.output.prepend(note);
    this.show('ready');
  }

  clearFailure() { this.root.querySelector('.failure')?.remove(); }

  remove() {
    sizes.unobserve(this.frame);
    this.host.remove();
    this.#restoreFrame?.();
    this.#restoreFrame = undefined;
  }

  /** @param {number} length by which to move up whatever follows */
  #giveBack(length) {
    const { style, parentElement } = this.frame;
    if (!length || !parentElement || this.output.firstChild) return;
    if (!getComputedStyle(parentElement).display.includes('grid')) {
      this.host.style.setProperty('--shift', -length + 'px');
      return;
    }
    // A grid's row cannot be less than empty, so the frame's own row has to shrink.
    const name = 'margin-bottom', original = style.getPropertyValue(name);
    style.setProperty(name, parseFloat(getComputedStyle(this.frame).getPropertyValue(name)) - length + 'px');
    this.#restoreFrame = () => style.setProperty(name, original);
  }

  /**
   * Puts slots after their frames. A page's rules for :last-child, siblings or gaps may then move what follows, so
   * that is measured and made up for.
   * @param {{slot: Slot, frame: HTMLElement}[]} list
   */
  static place(list) {
    list.forEach(({ slot }) => slot.remove());
    const before = list.map(({ frame }) => distanceBelow(frame, frame.nextElementSibling));
    for (const { slot, frame } of list) {
      slot.frame = frame;
      slot.host.style.removeProperty('--shift');
      frame.after(slot.host);
      // Safari applies a sheet late if it was adopted outside the document, and the measurements would be wrong.
      slot.root.adoptedStyleSheets = [ownSheet(), ...slot.root.adoptedStyleSheets.slice(1)];
      slots.set(frame, slot);
    }
    const after = list.map(({ slot, frame }) => distanceBelow(frame, slot.host.nextElementSibling));
    list.forEach(({ slot, frame }, i) => {
      slot.#giveBack(after[i] - before[i]);
      sizes.observe(frame);
    });
    Slot.align(list.map(({ slot }) => slot));
  }

  /**
   * Lines slots up with their frames, and hides those whose frame is hidden, as in a tab.
   * @param {Slot[]} list
   */
  static align(list) {
    const shown = list.map(slot => slot.frame.getClientRects().length > 0);
    list.forEach((slot, i) => slot.host.toggleAttribute('hidden', !shown[i]));
    const boxes = list.map(slot => [slot.frame.getBoundingClientRect(), slot.host.getBoundingClientRect()]);
    list.forEach((slot, i) => {
      const [frame, own] = boxes[i];
      const lengths = { gap: own.top - frame.bottom, left: frame.left - own.left, width: frame.width };
      for (const [name, length] of Object.entries(lengths)) slot.host.style.setProperty('--' + name, length + 'px');
    });
  }
}
