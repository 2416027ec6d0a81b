// What a script adds to the guide: copying commands, and a faster first layout. Pages are complete without it.

const root = document.documentElement;

/** @param {HTMLElement} button */
async function copySnippet(button) {
  const code = button.parentElement?.querySelector('code');
  if (!code) return;
  getSelection()?.selectAllChildren(code);
  try {
    await navigator.clipboard.writeText(code.textContent ?? '');
  } catch {
    return; // Plain HTTP has no clipboard. The snippet is selected, ready for Ctrl+C.
  }
  const label = button.dataset.label ??= button.textContent ?? '';
  button.textContent = button.dataset.done ?? '';
  const restore = () => { button.textContent = label; };
  button.addEventListener('blur', restore, { once: true });
}

/**
 * Stands in for popovers where a browser has none.
 * @param {Element} clicked
 */
function togglePopovers(clicked) {
  if ('popover' in HTMLElement.prototype) return;
  const toggled = clicked.closest('[popovertarget]')?.getAttribute('popovertarget');
  for (const popover of document.querySelectorAll('[popover]')) {
    if (popover.id === toggled) popover.classList.toggle('g-open');
    else if (!popover.contains(clicked)) popover.classList.remove('g-open');
  }
}

document.addEventListener('click', ({ target }) => {
  if (!(target instanceof Element)) return;
  if (target.closest('a')) root.classList.remove('g-arriving');
  togglePopovers(target);
  if (target instanceof HTMLElement && target.matches('.g-copy')) copySnippet(target);
});

document.addEventListener('keydown', event => {
  if (event.key === 'Escape') togglePopovers(root);
});

// Laying out a whole chapter at once would block a phone, so what is out of sight follows a few blocks per frame.
// Scrolling to an anchor or to an earlier position needs every block's real height from the start.
const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
root.classList.toggle('g-arriving', !location.hash && visit?.type === 'navigate');

// The root keeps its class afterward, because removing it would restyle the whole page.
async function layOutTheRest() {
  const blocks = [...document.querySelectorAll('.g-arriving .g-text > *')];
  while (blocks.length > 0) {
    await new Promise(requestAnimationFrame);
    for (const block of blocks.splice(0, 2)) block.classList.add('g-arrived');
  }
}

// A URL such as recipes.html#restore stands for that recipe's own page.
function forward() {
  const link = document.getElementById(location.hash.slice(1));
  if (link instanceof HTMLAnchorElement && link.matches('.g-forward')) location.replace(link.href);
}

addEventListener('hashchange', forward);

document.addEventListener('DOMContentLoaded', () => {
  forward();
  layOutTheRest();
});
