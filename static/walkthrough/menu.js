// The menus of the editor and of /play/, and the small forms that some of their items open.
import { button, element, find } from '../site/elements.js';
import { t } from '../tools/language.js';

/**
 * See Item in web/internal/present/editor.
 * @typedef {object} Item
 * @property {string} label
 * @property {string} [name]
 * @property {string} [group]
 * @property {string} [detail]
 * @property {string} [verb]
 * @property {string} [text]
 * @property {number} [index]
 * @property {{label: string, value: string}[]} [fields]
 * @property {string} [menu]
 * @property {boolean} [checked]
 */

const margin = 8;
/** Items with labels of at most this length share a row. */
const shortLabel = 10;

/**
 * Shows a dialog beside an element, and resolves to its result or, if it is dismissed, to undefined.
 * @template T
 * @param {Element} anchor
 * @param {(finish: (result: T) => void) => Node[]} build
 * @returns {Promise<T | undefined>}
 */
function popUp(anchor, build) {
  const dialog = element('dialog', { className: 'popup-menu', ariaLabel: anchor.ariaLabel ?? anchor.textContent });
  return new Promise(resolve => {
    /** @param {T} [result] */
    const finish = result => {
      dialog.close();
      dialog.remove();
      resolve(result);
    };
    dialog.append(element('div', {}, ...build(finish)));
    dialog.addEventListener('close', () => finish());
    let pressedOutside = false; // Selecting a field's text may end outside, too.
    dialog.addEventListener('pointerdown', event => { pressedOutside = event.target === dialog; });
    dialog.addEventListener('click', () => pressedOutside && finish());
    // The second half of a double click would choose whatever has appeared under the pointer.
    dialog.addEventListener('click', event => event.detail > 1 && event.stopImmediatePropagation(), { capture: true });
    dialog.addEventListener('keydown', event => moveFocus(dialog, event));

    find('content').append(dialog);
    dialog.showModal();
    place(dialog, anchor.getBoundingClientRect());
  });
}

/**
 * @param {HTMLElement} dialog
 * @param {DOMRect} anchor
 */
function place(dialog, anchor) {
  const { offsetWidth: width, offsetHeight: height } = dialog;
  const fitsBelow = anchor.bottom + height + 2 * margin <= innerHeight;
  const top = fitsBelow ? anchor.bottom + margin / 2 : anchor.top - margin / 2 - height;
  dialog.style.top = Math.max(top, margin) + 'px';
  dialog.style.left = Math.max(Math.min(anchor.left, innerWidth - width - margin), margin) + 'px';
}

/**
 * @param {HTMLElement} dialog
 * @param {KeyboardEvent} event
 */
function moveFocus(dialog, event) {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (!by) return;
  event.preventDefault();
  const controls = [.../** @type {NodeListOf<HTMLElement>} */ (dialog.querySelectorAll('button, input'))];
  const current = controls.findIndex(control => control === document.activeElement);
  controls.at((current + by) % controls.length)?.focus();
}

/**
 * @template {Item} T
 * @param {Element} anchor
 * @param {T[]} items
 * @param {'' | 'stacked'} [layout] stacked puts each detail below its label
 * @returns {Promise<T | undefined>}
 */
export function chooseFrom(anchor, items, layout = '') {
  const titles = [...new Set(items.map(item => item.group ?? ''))];
  return popUp(anchor, finish => titles.map(title => {
    const members = items.filter(item => (item.group ?? '') === title);
    const isRow = title && members.every(item => item.label.length <= shortLabel && !item.detail);
    const group = element('div', { role: 'group', ariaLabel: title, className: isRow ? 'short' : layout });
    if (title) group.append(element('p', { ariaHidden: 'true' }, title));

    for (const item of members) {
      const choice = button(item.label, () => finish(item), { ariaPressed: item.checked ? 'true' : null });
      if (item.name) choice.name = item.name;
      if (item.detail) choice.append(element('small', {}, item.detail));
      group.append(choice);
    }
    return group;
  }));
}

/**
 * Resolves to the values of some fields.
 * @param {Element} anchor
 * @param {NonNullable<Item['fields']>} fields
 * @returns {Promise<string[] | undefined>}
 */
export function askFor(anchor, fields) {
  return popUp(anchor, finish => {
    const inputs = fields.map(({ value }) =>
      element('input', { type: 'text', value, required: true, autocapitalize: 'off', spellcheck: false }));
    const labels = fields.map(({ label }, i) => element('label', { className: 'field' }, label, inputs[i]));
    const form = element('form', {}, ...labels, element('button', { className: 'primary' }, t('Add to the step')));
    for (const input of inputs) input.addEventListener('focus', () => input.select());
    form.addEventListener('submit', event => {
      event.preventDefault();
      finish(inputs.map(input => input.value));
    });
    return [form];
  });
}
