// Gives an empty root the markup of index.html, which embed.html holds in a template.
import { fetchText } from '../site/files.js';

const templateID = 'simulator-markup';

/**
 * Returns the ID that an element of index.html has in a root.
 * @param {HTMLElement} root
 * @param {string} id
 */
export const idOf = (root, id) => root.dataset.name ? `${root.dataset.name}-${id}` : id;

async function findTemplate() {
  const template = document.getElementById(templateID) ??
    new DOMParser().parseFromString(await fetchText('embed.html'), 'text/html').getElementById(templateID);
  if (!(template instanceof HTMLTemplateElement)) throw new Error('embed.html is not that of etcdscope');
  return template;
}

/**
 * @param {HTMLElement} root
 * @param {Element} element
 */
function prefixIDs(root, element) {
  for (const name of ['id', 'for', 'aria-labelledby', 'aria-controls']) {
    const id = element.getAttribute(name);
    if (id) element.setAttribute(name, idOf(root, id));
  }
  const href = element.localName === 'a' ? element.getAttribute('href') : '';
  if (href?.startsWith('#')) element.setAttribute('href', '#' + idOf(root, href.slice(1)));
}

/**
 * @param {HTMLElement} root
 * @param {AbortSignal} removed
 */
export async function fillMarkup(root, removed) {
  const template = await findTemplate().catch(error => {
    root.textContent = error.message + '.';
    throw error;
  });
  removed.throwIfAborted();

  const markup = document.importNode(template.content, true);
  const icons = /** @type {Element} */ (markup.querySelector('.sprite')); // All roots share them.
  icons.remove();
  if (!document.querySelector('.sprite')) document.body.prepend(icons);

  for (const element of markup.querySelectorAll('*')) prefixIDs(root, element);
  root.append(markup);
}
