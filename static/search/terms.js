// Turns text into the terms that search compares.

export const wordPattern = /[\p{L}\p{M}\p{N}]+/gu;

const stopWords = new Set(`a an and are can do does for how i in is it much my of on our own s should the to too
  use uses we what when which why without`.split(/\s+/));

/** Other words for what the site calls by one name, without their endings. */
const synonyms = new Map(Object.entries({
  cert: 'certificat', cours: 'teach', datacenter: 'zone', db: 'databas', defrag: 'defragment',
  defragmentation: 'defragment', lectur: 'teach', node: 'member', ram: 'memory', ssl: 'tl', train: 'teach',
  workshop: 'teach',
}));

/** @param {string} text */
export const words = text => text.match(wordPattern) ?? [];

/**
 * Returns text in lower case and without diacritics.
 * @param {string} text
 */
export const fold = text => text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('đ', 'd');

/**
 * Returns a word without its English ending, so that "expired" finds "expires", or null if it is too common to help.
 * @param {string} word
 */
export function toTerm(word) {
  if (stopWords.has(word.toLowerCase())) return null;
  const stem = fold(word).replace(/^(.{2,}[^s])s$/, '$1').replace(/^(.{4,})(?:ing|ed|e)$/, '$1');
  return synonyms.get(stem) ?? stem;
}
