// Moves a step by dragging its grip, or with the arrow keys on it.
import { button, find } from '../site/elements.js';
import { t } from '../tools/language.js';
import { draft, edit } from './draft.js';

const list = find('steps');
const scrollMargin = 24;

/**
 * @param {number} from
 * @param {number} to
 */
async function move(from, to) {
  if (to === from || to < 1 || to >= list.children.length) return;
  await edit({ verb: 'move', step: from, index: to });
  /** @type {HTMLElement | null} */ (list.children[draft.step].querySelector('.grip'))?.focus();
}

/**
 * @param {number} from
 * @param {PointerEvent} down
 */
function drag(from, down) {
  const items = /** @type {HTMLElement[]} */ ([...list.children]);
  const others = items.filter((_, number) => number !== from);
  const panel = find('steps-panel');
  const grabbed = down.clientY - list.getBoundingClientRect().top;
  let to = from;

  const dragging = new AbortController();
  const { signal } = dragging;
  signal.addEventListener('abort', () => {
    items[from].style.translate = '';
    for (const item of items) item.classList.remove('dragged', 'drop-below');
  });
  addEventListener('pointermove', ({ clientY }) => {
    const { top, bottom } = panel.getBoundingClientRect();
    if (clientY < top + scrollMargin) panel.scrollBy(0, -scrollMargin);
    if (clientY > bottom - scrollMargin && to < others.length) panel.scrollBy(0, scrollMargin);

    const above = others.filter(item => item.getBoundingClientRect().top + item.offsetHeight / 2 < clientY);
    to = Math.max(above.length, 1);
    items[from].classList.add('dragged');
    items[from].style.translate = `0 ${clientY - list.getBoundingClientRect().top - grabbed}px`;
    others.forEach((item, i) => item.classList.toggle('drop-below', i === to - 1 && to !== from));
  }, { signal });
  addEventListener('pointercancel', () => dragging.abort(), { signal });
  addEventListener('pointerup', () => {
    dragging.abort();
    move(from, to);
  }, { signal });
}

/** @param {number} number */
export function grip(number) {
  const name = t('Step %d. To move it, drag it or press the arrow keys.', number);
  const made = button(String(number), () => {}, { className: 'grip', ariaLabel: name, title: name });
  made.addEventListener('pointerdown', event => event.button === 0 && drag(number, event));
  made.addEventListener('keydown', event => {
    const by = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (!by) return;
    event.preventDefault();
    move(number, number + by);
  });
  return made;
}
