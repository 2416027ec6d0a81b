// Lets a clicker take the steps of a figure that has a page to itself. An embed leaves these keys to its page.

const next = '[data-step]:not([aria-disabled])';
const back = '[data-id=back]:not([aria-disabled])';
const buttons = new Map([['PageDown', next], ['ArrowRight', next], ['PageUp', back], ['ArrowLeft', back]]);

/** @param {KeyboardEvent} event */
function hasOtherUse(event) {
  if (event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return true;
  if (document.querySelector('dialog[open]')) return true;
  const [target] = /** @type {Element[]} */ (event.composedPath());
  return event.key.startsWith('Arrow') && target.matches('input, [role=slider]') || target.matches('textarea, select');
}

/** @param {string} selector finds the figure's host */
export function followClicker(selector) {
  // It captures, because a figure keeps the keys that are pressed on its sliders.
  addEventListener('keydown', event => {
    const button = buttons.get(event.key);
    const figure = document.querySelector(selector)?.shadowRoot;
    if (!button || !figure?.querySelector('[data-step]') || hasOtherUse(event)) return;
    event.preventDefault();
    /** @type {HTMLElement | null} */ (figure.querySelector(button))?.click();
  }, true);
}
