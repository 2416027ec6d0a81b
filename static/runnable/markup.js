// Reads a code block out of the markup that a highlighter has made of it.

const decoration = 'button, style, script, [aria-hidden=true], .ln, .lnt, .linenos, .lineno, .line-number, ' +
  '.line-numbers-rows, .linenumber, .gutter, .hljs-ln-numbers, .md-annotation, .md-code__nav, .giallo-ln, .boring';

/**
 * Chroma's inline styles leave its line numbers without a class.
 * @param {HTMLElement} element
 */
function isDecoration(element) {
  return element.matches(decoration) ||
    /^\s*\d+\s*$/.test(element.textContent ?? '') && /user-select/.test(element.getAttribute('style') ?? '');
}

/**
 * @param {Element} element
 * @returns {string} its text, with a newline wherever a line ends
 */
export function codeOf(element) {
  let text = '';
  for (const node of element.childNodes) {
    if (node instanceof Text) text += node.data;
    if (!(node instanceof HTMLElement) || isDecoration(node)) continue;

    const code = node.localName === 'br' ? '\n' : codeOf(node);
    const isLine = node.matches('div, p, li, tr') || node.matches('.line') && node.nextSibling instanceof Element;
    text += isLine && !code.endsWith('\n') ? code + '\n' : code;
  }
  return text;
}

/**
 * Reports whether an element only holds the line numbers of the block beside it.
 * @param {Element} pre
 */
export function isGutter(pre) {
  return Boolean(pre.closest('td')?.nextElementSibling) && /^[\d\s]+$/.test(pre.textContent ?? '');
}

/**
 * Returns the outermost element that a highlighter has put around a block, for its title, numbers or Copy button.
 * @param {HTMLElement} pre
 */
export function frameOf(pre) {
  let frame = pre;
  const wrappers = 'div, figure, table, tbody, tr, td';
  for (let outer = pre.parentElement; outer?.matches(wrappers); outer = outer.parentElement) {
    const blocks = [...outer.querySelectorAll('pre')].filter(other => !isGutter(other));
    if (blocks.length > 1 || outer.querySelector('p, h1, h2, h3, h4, ul')) break;
    const isFrame = /highlight|code|language-|chroma|hljs|commands/i.test(outer.className);
    if (isFrame && outer.matches('div, figure, table')) frame = outer;
  }
  return frame;
}
