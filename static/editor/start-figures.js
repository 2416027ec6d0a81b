// The start screen's list of the guide's figures, by chapter.
import { element, find, findField } from '../site/elements.js';
import { fetchText } from '../site/files.js';
import { language } from '../site/settings.js';
import { whyLoadingFailed } from '../tools/binary.js';
import { t } from '../tools/language.js';

/** @typedef {{chapter: string, page: string, title: string, fragment: string}} Figure */

/** @type {Figure[]} */
let figures = [];
let shownLanguage = '';

export async function showFigures() {
  const wanted = language();
  if (wanted === shownLanguage) return;
  try {
    const file = await fetchText(`editor/figures-${wanted}.json`);
    if (wanted !== language()) return;
    figures = JSON.parse(file);
  } catch (error) {
    find('start-found').textContent = await whyLoadingFailed(/** @type {Error} */ (error).message);
    return;
  }
  shownLanguage = wanted;
  find('start-search').oninput = showMatches;
  showMatches();
}

/** @param {string} text */
const folded = text => text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('đ', 'd');

function showMatches() {
  const words = folded(findField('start-search').value).split(' ').filter(Boolean);
  const matches = figures.filter(({ page, title }) => words.every(word => folded(`${page} ${title}`).includes(word)));
  const chapters = [...new Set(matches.map(figure => figure.chapter))];
  const groups = chapters.map(chapter => group(matches.filter(figure => figure.chapter === chapter), words.length > 0));
  find('start-figures').replaceChildren(...groups);
  find('start-found').textContent = matches.length > 0 ? '' : t('No figure matches. Try fewer words.');
}

/**
 * @param {Figure[]} members of one chapter
 * @param {boolean} open
 */
function group(members, open) {
  const name = members[0].chapter || t('Error messages');
  const links = members.map(({ title, fragment }) => element('li', {}, element('a', { href: fragment }, title)));
  return element('details', { open },
    element('summary', {}, name, ' ', element('small', {}, String(members.length))),
    element('ul', {}, ...links));
}
