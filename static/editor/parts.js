// Small elements that the editor's cards share.
import { button, element, flatten } from '../site/elements.js';

/**
 * @param {string} symbol
 * @param {string} name
 * @param {(button: HTMLButtonElement) => unknown} press
 */
export const iconButton = (symbol, name, press) =>
  button(symbol, press, { className: 'icon', ariaLabel: name, title: name });

/** @param {string} text */
export const oneLine = text => text.trim().replace(/\s+/g, ' ');

/**
 * Makes a text area as tall as its text.
 * @param {HTMLTextAreaElement} area
 */
export function fit(area) {
  area.style.height = 'auto';
  if (area.scrollHeight) area.style.height = area.scrollHeight + area.offsetHeight - area.clientHeight + 'px';
}

/**
 * @param {string} name
 * @param {(text: string) => unknown} changed
 */
export function textArea(name, changed) {
  const area = element('textarea', { rows: 1, ariaLabel: name, placeholder: name });
  area.addEventListener('input', () => {
    fit(area);
    changed(area.value);
  });
  return area;
}

/**
 * Makes Enter do something other than begin a line.
 * @param {HTMLElement} field
 * @param {() => unknown} act
 */
export function onEnter(field, act) {
  field.addEventListener('keydown', event => {
    if (event.key !== 'Enter' || event.shiftKey || event.isComposing) return;
    event.preventDefault();
    act();
  });
}

/**
 * Shows the script's text in a field. The script has no stray spaces, but the author may have just typed one.
 * @param {HTMLInputElement | HTMLTextAreaElement} field
 * @param {string} text
 */
export function showText(field, text) {
  if (oneLine(field.value) !== oneLine(text)) field.value = text;
  if (field instanceof HTMLTextAreaElement) fit(field);
}

/** @type {WeakMap<Element, string>} */
const shown = new WeakMap();

/**
 * Builds an element's children again, but only if their data has changed, so that they keep the focus.
 * @param {Element} parent
 * @param {unknown} data
 * @param {() => (Node | string | false | undefined)[]} build
 */
export function rebuild(parent, data, build) {
  const signature = JSON.stringify(data);
  if (shown.get(parent) === signature) return;
  shown.set(parent, signature);

  const hadFocus = parent.contains(document.activeElement);
  parent.replaceChildren(...flatten(build()));
  if (hadFocus) parent.closest('li')?.focus({ preventScroll: true });
}
