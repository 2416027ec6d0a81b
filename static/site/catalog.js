// Reads gettext PO catalogs, for the text that scripts show. Go translates its own text, in web/internal/narrate/tr.
import { fetchText } from './files.js';
import { format } from './texts.js';

/** @type {Record<string, string>} */
const escapes = { n: '\n', r: '\r', t: '\t' };
const rightToLeft = /^(ar|fa|he|ur)\b/;

/**
 * Returns the value of an entry's field, which may be several quoted lines.
 * @param {string} entry
 * @param {'msgid' | 'msgstr'} name
 */
function field(entry, name) {
  const lines = new RegExp(`^${name}(?:\\[0\\])? ((?:".*"\\s*)+)`, 'm').exec(entry)?.[1] ?? '';
  return [...lines.matchAll(/"(.*)"/g)].map(line => line[1].replace(/\\(.)/g, (_, c) => escapes[c] ?? c)).join('');
}

export class Catalog {
  /**
   * The translations by their English, without fuzzy entries. Only Go uses plural forms, so this keeps the first.
   * @type {Map<string, string>}
   */
  entries = new Map();

  /** @param {string} source the text of a PO file */
  constructor(source) {
    for (const entry of source.split(/\r?\n(?:[ \t]*\r?\n)+/)) {
      const translation = field(entry, 'msgstr');
      if (translation && !/^#,.*\bfuzzy\b/m.test(entry)) this.entries.set(field(entry, 'msgid'), translation);
    }
    const language = /^Language: *(\S+)/m.exec(this.entries.get('') ?? '')?.[1];
    if (!language) throw new Error('the catalog has no Language header');
    this.entries.delete('');
    this.source = source;
    this.language = language.replace('_', '-');
    this.direction = rightToLeft.test(this.language) ? 'rtl' : 'ltr';
  }
}

/**
 * Resolves to a language's catalog. English has none.
 * @param {string} language
 */
export async function fetchCatalog(language) {
  return language === 'en' ? undefined : new Catalog(await fetchText(language + '.po'));
}

/**
 * Returns a function that translates messages. Name it t and pass it a literal, so that `make messages` finds them.
 * @param {() => Catalog | undefined} current
 * @returns {import('./texts.js').Translate}
 */
export function translator(current) {
  return (template, ...args) => format(current()?.entries.get(template) ?? template, ...args);
}
