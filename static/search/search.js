// The contents of the search dialog. dialog.js loads this module, and it loads the index, when the dialog first opens.

import { element } from '../site/elements.js';
import { pageURL } from '../site/files.js';
import { language } from '../site/settings.js';
import { excerpt } from './excerpt.js';
import { Index } from './ranking.js';
import { text } from './texts.js';

const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('search'));
const input = /** @type {HTMLInputElement} */ (dialog.querySelector('input'));
const status = /** @type {HTMLElement} */ (dialog.querySelector('[role=status]'));
const list = /** @type {HTMLElement} */ (dialog.querySelector('ol'));

/** @type {Map<string, Index>} by URL */
const indexes = new Map();

const indexURL = () => pageURL(language() === 'en' ? 'guide/search.json' : `guide/${language()}/search.json`);

/** @param {import('./ranking.js').Entry} entry */
function titleOf({ kind, page, heading }) {
  if (!heading) return page;
  const kindNamesPage = ['term', 'message'].includes(kind);
  return kindNamesPage ? heading : `${page} › ${heading}`;
}

/** @param {import('./ranking.js').Result} result */
function listItem({ entry, terms }) {
  const link = element('a', { href: new URL(entry.url, indexURL()).href },
    element('b', {}, titleOf(entry)),
    element('small', {}, text(entry.kind)),
    element('span', {}, excerpt(titleOf(entry), entry.text, terms)));
  return element('li', {}, link);
}

function showResults() {
  const index = indexes.get(indexURL());
  if (!index) return;
  const query = input.value.trim();
  const results = index.search(query);
  const summary = results.length > 0 ? text('found').replace('%d', String(results.length)) : text('nothing');
  list.replaceChildren(...results.map(listItem));
  status.textContent = query && summary;
}

/** @param {KeyboardEvent} event */
function moveFocus(event) {
  if (event.isComposing) return; // The key belongs to an input method, such as Telex.
  const stops = [input, ...list.querySelectorAll('a')];
  const at = stops.findIndex(stop => stop === event.target);
  if (event.key === 'ArrowDown') stops[at + 1]?.focus();
  else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
  else if (event.key === 'Enter' && at === 0) stops[1]?.click();
  else if (event.key === 'Escape') dialog.close(); // A search field would only clear itself.
  else return;
  event.preventDefault();
}

/** @param {MouseEvent} event */
function closeAfterClick({ target, clientX: x, clientY: y, ctrlKey, metaKey }) {
  const box = dialog.getBoundingClientRect();
  const outside = target === dialog && (x < box.left || x > box.right || y < box.top || y > box.bottom);
  const leaves = target instanceof Element && target.closest('a') && !ctrlKey && !metaKey;
  if (outside || leaves) dialog.close();
}

/** Loads the index of the page's language, unless it is there, and shows the results for what has been typed. */
export async function refresh() {
  const url = indexURL();
  if (!indexes.has(url)) {
    list.replaceChildren();
    const response = await fetch(url);
    if (!response.ok) throw new Error(`${url}: the server responded with ${response.status}`);
    indexes.set(url, await Index.of(await response.json()));
  }
  showResults();
}

input.addEventListener('input', showResults);
dialog.addEventListener('keydown', moveFocus);
dialog.addEventListener('click', closeAfterClick);
