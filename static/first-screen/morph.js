// Changes the page into another scene's markup. Elements stay where they can, and so keep the focus and their
// transitions. paint.js does this for the simulator, but needs the engine to find the differences.
import { pageURL } from '../site/files.js';

/**
 * @param {Node} shown
 * @param {Node} wanted
 */
function isSameThing(shown, wanted) {
  if (shown.nodeName !== wanted.nodeName) return false;
  if (!(shown instanceof Element && wanted instanceof Element)) return true;
  return ['data-key', 'data-do'].every(name => shown.getAttribute(name) === wanted.getAttribute(name));
}

/**
 * @param {Element} shown
 * @param {Element} wanted
 */
function copyAttributes(shown, wanted) {
  for (const name of shown.getAttributeNames()) {
    if (!wanted.hasAttribute(name) && name !== 'open') shown.removeAttribute(name); // The visitor opens a menu.
  }
  for (const { name, value } of wanted.attributes) {
    if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
  }
}

/**
 * Gives an element the children of another, which it may take away.
 * @param {Element} parent
 * @param {Element | DocumentFragment} source
 */
function morphChildren(parent, source) {
  const children = [...source.childNodes];
  for (const extra of [...parent.childNodes].slice(children.length)) extra.remove();

  children.forEach((wanted, i) => {
    const shown = parent.childNodes[i];
    if (!shown) {
      parent.append(wanted);
    } else if (!isSameThing(shown, wanted)) {
      shown.replaceWith(wanted);
    } else if (shown instanceof Element && wanted instanceof Element) {
      copyAttributes(shown, wanted);
      morphChildren(shown, wanted);
    } else if (shown.nodeValue !== wanted.nodeValue) {
      shown.nodeValue = wanted.nodeValue;
    }
  });
}

/**
 * @param {Element} element
 * @param {string} markup of our own making
 */
export function morph(element, markup) {
  const template = document.createElement('template');
  template.innerHTML = markup;
  for (const link of template.content.querySelectorAll('a')) { // The single file has addresses of its own.
    link.href = pageURL(link.getAttribute('href')?.replace('./', '') ?? '');
  }
  morphChildren(element, template.content);
}
