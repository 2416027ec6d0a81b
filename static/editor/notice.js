// A message at the bottom of the window. It stays until the author does something else.
import { find } from '../site/elements.js';

const notice = find('notice');

/** @param {...(Node | string)} content */
export function notify(...content) {
  notice.replaceChildren(...content);
}

/** @param {Error} error */
export function report(error) {
  notify(error.message);
}

addEventListener('pointerdown', event => {
  if (!notice.contains(/** @type {Node} */ (event.target))) notify();
});
addEventListener('keydown', event => {
  const isInside = notice.contains(/** @type {Node} */ (event.target));
  const outdatesButton = notice.querySelector('button') && !['Tab', 'Shift'].includes(event.key);
  if (event.key === 'Escape' || !isInside && (event.key === 'Enter' || outdatesButton)) notify();
});
