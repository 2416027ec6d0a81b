// Lets a clicker take a figure's steps. Before the first step and after the last, its keys belong to the page, so a
// slide deck goes on to its next slide.

const next = '[data-step]:not([aria-disabled])';
const back = '[data-id=back]:not([aria-disabled])';
const buttons = new Map([['PageDown', next], ['ArrowRight', next], [' ', next], ['PageUp', back], ['ArrowLeft', back]]);

/** @param {KeyboardEvent} event */
function hasOtherUse(event) {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || event.shiftKey) return true;
  if (document.querySelector('dialog[open]')) return true;

  const [target] = event.composedPath();
  if (!(target instanceof HTMLElement)) return false;
  if (target.isContentEditable || target.matches('textarea, select')) return true;
  if (event.key === ' ') return target.matches('input, summary, button:not([aria-disabled])');
  return event.key.startsWith('Arrow') && target.matches('input, [role=slider]');
}

/**
 * A deck keeps the slides beside the current one laid out, and marks them as hidden.
 * @param {Element} host
 */
function isShown(host) {
  const { top, bottom, left, right } = host.getBoundingClientRect();
  const isInWindow = bottom > 0 && top < innerHeight && right > 0 && left < innerWidth;
  return isInWindow && !host.closest('[hidden], [inert], [aria-hidden=true]');
}

/** @param {() => Iterable<Element>} hosts of the page's figures */
export function followClicker(hosts) {
  // It captures, to come before the page, and because a figure keeps the keys that are pressed on its sliders.
  addEventListener('keydown', event => {
    const selector = buttons.get(event.key);
    if (!selector || hasOtherUse(event)) return;

    for (const host of hosts()) {
      const button = host.hasAttribute('clicker') && isShown(host) && host.shadowRoot?.querySelector(selector);
      if (!(button instanceof HTMLElement)) continue;
      event.preventDefault();
      event.stopImmediatePropagation();
      button.click();
      return;
    }
  }, true);
}
