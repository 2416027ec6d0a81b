// The part of a result's text that shows why it was found.

import { element } from '../site/elements.js';
import { toTerm, wordPattern, words } from './terms.js';

const length = 160;
const lead = 40; // characters before the first match

/**
 * Returns the passage that has the most of the terms, with each of them marked. If the title has them all, the
 * start of the text says more.
 * @param {string} title
 * @param {string} text
 * @param {string[]} terms
 * @returns {(string | Node)[]}
 */
export function excerpt(title, text, terms) {
  const matches = [...text.matchAll(wordPattern)].filter(([word]) => terms.includes(toTerm(word) ?? ''));
  const within = (/** @type {number} */ start) => matches.filter(m => m.index >= start && m.index < start + length);
  const variety = (/** @type {number} */ start) => new Set(within(start).map(([word]) => toTerm(word))).size;
  const titleSuffices = terms.every(term => words(title).map(toTerm).includes(term));
  const starts = titleSuffices ? [] : matches.map(({ index }) => text.lastIndexOf(' ', index - lead) + 1);
  const from = starts.reduce((best, start) => variety(start) > variety(best) ? start : best, 0);

  /** @type {(string | Node)[]} */
  const parts = [from > 0 ? '…' : ''];
  let at = from;
  for (const { 0: word, index } of within(from)) {
    parts.push(text.slice(at, index), element('mark', {}, word));
    at = index + word.length;
  }

  const to = text.indexOf(' ', from + length);
  return [...parts, to < 0 ? text.slice(at) : `${text.slice(at, to)}…`];
}
