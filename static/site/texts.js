// Fills in messages, and translates static markup in place.

/** @typedef {(template: string, ...args: unknown[]) => string} Translate */
/** @typedef {{node: Node, english: string, shown: string}} MarkupText */

/**
 * Fills in a template as Go's fmt does, so that one catalog serves both: %s, %d, %v, %q, %[2]s and %%.
 * @type {Translate}
 */
export function format(template, ...args) {
  let next = 0;
  return template.replace(/%(?:\[(\d)\])?([sdvq%])/g, (_, index, verb) => {
    if (verb === '%') return '%';
    if (index) next = index - 1;
    const arg = args[next++];
    return verb === 'q' ? JSON.stringify(arg) : String(arg);
  });
}

/**
 * Lists an element's text nodes and attributes. Call it before any user's text is added, so that none is looked up.
 * internal/publish/catalog/markup.go extracts the same texts.
 * @param {Element} element
 * @param {string} except a selector for the parts that are translated elsewhere
 * @returns {MarkupText[]}
 */
export function textsOf(element, except) {
  if (element.matches(`script, style, noscript, svg, code, kbd, pre, [translate=no], ${except}`)) return [];

  const attributes = ['title', 'aria-label', 'placeholder'].map(name => element.getAttributeNode(name));
  const textNodes = [...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE);
  const own = [...attributes, ...textNodes].flatMap(node => (
    node?.nodeValue?.trim() ? [{ node, english: node.nodeValue, shown: node.nodeValue }] : []));
  return [...own, ...[...element.children].flatMap(child => textsOf(child, except))];
}

/**
 * @param {MarkupText[]} texts
 * @param {Map<string, string> | undefined} translations without any, the texts return to English
 */
export function translateTexts(texts, translations) {
  for (const text of texts) {
    if (text.node.nodeValue !== text.shown) continue; // The page has put its own text there.
    const translation = translations?.get(text.english.trim().replace(/\s+/g, ' '));
    text.shown = text.english.replace(/\S(.*\S)?/s, english => translation ?? english);
    if (text.node.nodeValue !== text.shown) text.node.nodeValue = text.shown;
  }
}
