// The guide's search. guide.js loads it, and it loads the index, when a reader first opens the dialog.

/**
 * An entry of the index that internal/publish/guide writes.
 * @typedef {{url: string, page: string, heading?: string, message?: string, text: string}} Section
 * @typedef {{section: Section, title: string, text: string, message: string}} Entry its strings are folded
 */

const maxResults = 12;
const excerptLength = 150;

/**
 * Returns text in lower case and without diacritics. Text in composed form keeps its length.
 * @param {string} text
 */
const fold = text => text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('đ', 'd');

/**
 * Returns how well an entry matches, or 0. Every word must occur, unless the query contains the page's error message.
 * @param {Entry} entry
 * @param {string} query
 * @param {string[]} words
 */
function score({ section, title, text, message }, query, words) {
  if (message && query.includes(message)) return 1000 + message.length;
  let points = section.heading ? 0 : 1;
  for (const word of words) {
    const inText = Math.min(text.split(word).length - 1, 3);
    if (!inText && !title.includes(word)) return 0;
    points += inText + (title.includes(word) ? 5 : 0);
  }
  return points + (fold(section.heading ?? section.page).includes(query) ? 20 : 0) + (text.includes(query) ? 12 : 0);
}

/**
 * Returns the text around the best match, with the match marked.
 * @param {Entry} entry
 * @param {string[]} terms the best first
 */
function excerpt({ section: { text }, text: folded }, terms) {
  const term = terms.find(term => folded.includes(term)) ?? '';
  const at = folded.indexOf(term), end = at + term.length;
  const from = at < 60 ? 0 : Math.min(at, text.indexOf(' ', at - 50) + 1), to = Math.max(end, from + excerptLength);
  const mark = Object.assign(document.createElement('mark'), { textContent: text.slice(at, end) });
  return [(from ? '…' : '') + text.slice(from, at), mark, text.slice(end, to) + (to < text.length ? '…' : '')];
}

/**
 * Loads the index and makes the dialog search it.
 * @param {HTMLDialogElement} dialog
 */
export async function attach(dialog) {
  const response = await fetch(dialog.dataset.index ?? '');
  const base = new URL(dialog.dataset.index ?? '', location.href);
  const entries = /** @type {Section[]} */ (await response.json()).map(section => ({
    section,
    title: fold(`${section.page} ${section.heading ?? ''}`),
    text: fold(section.text),
    message: fold(section.message ?? ''),
  }));
  const input = /** @type {HTMLInputElement} */ (dialog.querySelector('input'));
  const status = /** @type {HTMLElement} */ (dialog.querySelector('[role=status]'));
  const list = /** @type {HTMLElement} */ (dialog.querySelector('ol'));

  function search() {
    const query = fold(input.value).trim().replace(/\s+/g, ' ');
    const words = query.match(/[\p{L}\p{N}_]+/gu) ?? [];
    const found = entries.map(entry => ({ entry, points: words.length && score(entry, query, words) }))
      .filter(({ points }) => points).sort((a, b) => b.points - a.points).slice(0, maxResults);
    list.replaceChildren(...found.map(({ entry }) => {
      const { url, page, heading } = entry.section;
      const item = document.createElement('li'), link = item.appendChild(document.createElement('a'));
      link.href = new URL(url, base).href;
      link.appendChild(document.createElement('b')).textContent = heading ? `${page} › ${heading}` : page;
      link.append(...excerpt(entry, [query, ...words]));
      return item;
    }));
    const summary = found.length ? dialog.dataset.found?.replace('%d', String(found.length)) : dialog.dataset.nothing;
    status.textContent = query && (summary ?? '');
  }

  input.addEventListener('input', search);
  dialog.addEventListener('keydown', event => {
    const stops = [input, ...list.querySelectorAll('a')];
    const at = stops.findIndex(stop => stop === event.target);
    if (event.key === 'ArrowDown') stops[at + 1]?.focus();
    else if (event.key === 'ArrowUp') stops[at - 1]?.focus();
    else if (event.key === 'Enter' && at === 0) stops[1]?.click();
    else if (event.key === 'Escape') dialog.close(); // A search field would only clear itself.
    else return;
    event.preventDefault();
  });
  dialog.addEventListener('click', ({ target, clientX: x, clientY: y }) => {
    const box = dialog.getBoundingClientRect();
    const outside = target === dialog && (x < box.left || x > box.right || y < box.top || y > box.bottom);
    if (outside || target instanceof Element && target.closest('a')) dialog.close();
  });
  search();
}
